package community.cloudy.services.web.acme;

import community.cloudy.base.Message;
import community.cloudy.containers.network.HostNetwork;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.peer.PeerClient;
import community.cloudy.services.spi.peer.PeerRequest;
import community.cloudy.services.spi.peer.PeerResponse;
import community.cloudy.services.spi.peer.Peers;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.ResolverConfig;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/**
 * The community's DNS servers that serve a public zone, and what this node's resolver makes of it.
 * Blocks.
 */
record ZoneServers(ModuleContext context, String label, String zone) {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final int MAX_SERVERS = 16;

  /** Has the form of a challenge. */
  private static final String PROBE = "cloudy-checks-the-delegation-of-this-zone-0";

  static Stream<Service> all(ModuleContext context) {
    return context.catalogue().ofTypes("dnsservice").stream()
        .filter(it -> it.trust() != Service.Trust.UNVERIFIED && !it.elsewhere())
        .filter(it -> zoneOf(it).matches("[a-z0-9.-]{1,120}"));
  }

  static String zoneOf(Service server) {
    return server.offer().attributes().getOrDefault(PublicCertificate.ATTRIBUTE, "");
  }

  String name() {
    return label + "." + zone;
  }

  /**
   * Gives a challenge to every server, since the issuer may ask any. Returns why, if none took it:
   * one that is down must not stop renewals.
   */
  Optional<Message> publish(String value) {
    Message problem = Message.of("public-zone-not-served", zone);
    boolean taken = false;
    for (String node :
        all(context)
            .filter(it -> zoneOf(it).equals(zone))
            .map(Service::node)
            .distinct()
            .limit(MAX_SERVERS)
            .toList()) {
      try (PeerClient client = new PeerClient(Peers.of(context), "bind", TIMEOUT);
          PeerResponse response =
              client.call(
                  node,
                  PeerRequest.of("PUT", "/acme-challenge/" + value)
                      .within(TIMEOUT.multipliedBy(2)))) {
        if (response.status() == 409) {
          problem = Message.of("public-name-refused", node, name());
        } else {
          response.requireOk();
          taken = true;
        }
      } catch (IOException e) {
        problem = Message.of("public-zone-unreachable", node, e);
      }
    }
    return taken ? Optional.empty() : Optional.of(problem);
  }

  /** Returns why no server would take a challenge. */
  Optional<Message> probe() {
    return publish(PROBE);
  }

  /** Returns the system's DNS server, which in a home is the router that phones ask too. */
  static InetSocketAddress resolver() {
    ResolverConfig.refresh();
    return ResolverConfig.getCurrentConfig().server();
  }

  /**
   * Returns why that server does not lead people to this node. Rebind protection drops private
   * addresses, but lets text through.
   */
  Optional<Message> resolutionProblem() {
    InetSocketAddress resolver = resolver();
    if (addresses(resolver).stream().anyMatch(this::isOwn)) {
      return Optional.empty();
    }
    return probe()
        .or(
            () -> {
              boolean delegated =
                  ask(resolver, "_acme-challenge", Type.TXT)
                      .anyMatch(it -> it.rdataToString().contains(PROBE));
              List<InetAddress> found = addresses(resolver);
              Message problem =
                  delegated && found.isEmpty()
                      ? Message.of("public-name-rebind", resolver.getHostString(), name(), zone)
                      : Message.of(
                          "public-name-unresolved", resolver.getHostString(), name(), zone);
              return Optional.of(problem).filter(any -> found.stream().noneMatch(this::isOwn));
            });
  }

  /** Asks for a new name each time, which no cache has. */
  private List<InetAddress> addresses(InetSocketAddress resolver) {
    int type = context.address() instanceof Inet4Address ? Type.A : Type.AAAA;
    return ask(resolver, "check-" + Long.toHexString(context.random().nextLong()), type)
        .map(it -> it instanceof ARecord four ? four.getAddress() : ((AAAARecord) it).getAddress())
        .toList();
  }

  private boolean isOwn(InetAddress address) {
    return address.equals(context.address())
        || (!address.isLoopbackAddress() && HostNetwork.current().isOwn(address));
  }

  private Stream<Record> ask(InetSocketAddress server, String host, int type) {
    SimpleResolver resolver = new SimpleResolver(server);
    resolver.setTimeout(TIMEOUT);
    try {
      Record question =
          Record.newRecord(Name.fromString(host + "." + name() + "."), type, DClass.IN);
      return resolver
          .send(org.xbill.DNS.Message.newQuery(question))
          .getSection(Section.ANSWER)
          .stream()
          .filter(it -> it.getType() == type);
    } catch (IOException e) {
      return Stream.empty();
    }
  }
}
