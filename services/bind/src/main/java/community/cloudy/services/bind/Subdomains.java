package community.cloudy.services.bind;

import community.cloudy.base.Message;
import community.cloudy.services.bind.Configuration.InUse;
import community.cloudy.services.bind.named.Dns;
import community.cloudy.services.bind.settings.Server;
import community.cloudy.services.bind.zone.Zone;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ProbeResults;
import community.cloudy.services.spi.Subject;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Type;

/** Finds delegated and forwarded zones whose names do not resolve. Thread-safe. */
final class Subdomains {
  static final Duration PERIOD = Duration.ofSeconds(30);

  /** Each silent server costs a time-out, so a long list is checked in turns. */
  private static final int AT_ONCE = 4;

  private static final int MAX_TURNS = 10;

  /** The owner cannot repair those that come from guifi.net. */
  private static final Set<String> OWN = Set.of("settings", "file");

  private final ProbeResults results;
  private int next;

  Subdomains(ModuleContext context) {
    results = context.probeResults(Subject.Kind.ZONE, PERIOD.multipliedBy(MAX_TURNS), 2);
  }

  ProbeResults results() {
    return results;
  }

  /** Takes the subjects from the settings, and returns them. */
  List<Name> expect(InUse used) {
    List<Name> zones = used.settings().recursion() ? of(used) : List.of();
    results.expect(zones.stream().map(it -> it.toString(true)).toList());
    return zones;
  }

  synchronized void check(InUse used, Dns dns, Instant now, boolean all) {
    List<Name> zones = expect(used);
    int most = all ? zones.size() : Math.max(AT_ONCE, zones.size() / MAX_TURNS + 1);
    for (int i = 0; i < Math.min(most, zones.size()); i++) {
      next = (next + 1) % zones.size();
      Name zone = zones.get(next);
      String name = zone.toString(true);
      if (resolves(zone, servers(used, zone), dns, now)) {
        results.ok(name, Message.of("dns-subdomain-resolves"));
      } else {
        results.failed(
            name,
            Issue.warning("zone " + name, Message.of("dns-subdomain-dead", name), now)
                .withFix(Message.of("dns-subdomain-fix")));
      }
    }
  }

  private static List<Name> of(InUse used) {
    Set<Name> served =
        used.plan().zones().stream()
            .filter(it -> !(it instanceof Zone.Forward))
            .map(Zone::name)
            .collect(Collectors.toSet());
    return used.plan().zones().stream()
        .filter(it -> OWN.contains(it.origin()))
        .flatMap(Zone::delegations)
        .filter(it -> !served.contains(it))
        .distinct()
        .toList();
  }

  private static List<Server> servers(InUse used, Name zone) {
    return used.plan().zones().stream()
        .filter(it -> it.name().equals(zone))
        .flatMap(
            it -> it instanceof Zone.Forward forward ? forward.servers().stream() : Stream.empty())
        .toList();
  }

  /**
   * Asks for a new name, which no cache has. An authoritative answer is of a zone above that does
   * not delegate.
   */
  private static boolean resolves(Name zone, List<Server> forwarders, Dns dns, Instant now) {
    try {
      Name name = Name.fromString("check-" + Long.toString(now.toEpochMilli(), 36), zone);
      var answer = dns.ask(name, Type.A);
      return !answer.getHeader().getFlag(Flags.AA)
          && (answer.getRcode() == Rcode.NOERROR
              || answer.getRcode() == Rcode.NXDOMAIN
              || forwarders.stream().anyMatch(it -> refuses(it, name)));
    } catch (IOException e) {
      return false;
    }
  }

  /** A router's dnsmasq without the Internet refuses each name that it does not know. */
  private static boolean refuses(Server server, Name name) {
    try {
      return Dns.askAt(new InetSocketAddress(server.address(), server.port()), name).getRcode()
          == Rcode.REFUSED;
    } catch (IOException e) {
      return false;
    }
  }
}
