package community.cloudy.agent.containers;

import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.engine.Protocol;
import community.cloudy.containers.engine.PublishedPort;
import community.cloudy.containers.network.HostNetwork;
import community.cloudy.gossip.serf.HostAddress;
import community.cloudy.settings.Hosts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the ports that containers publish at the community address to a home network beside it. A
 * second binding in Docker would recreate every app when that address changes, and keep it from
 * starting while the cable is out. Thread-safe.
 */
final class HouseholdPorts implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(HouseholdPorts.class);

  private static final int MOST_PORTS = 64;

  private final Engine engine;
  private final Map<Mapping, PortForwarder> open = new HashMap<>();
  private final Set<Mapping> failed = new HashSet<>();
  private final Semaphore sessions = new Semaphore(128);
  private boolean closed;

  private record Mapping(HostAddress lan, InetSocketAddress to, Protocol protocol) {}

  HouseholdPorts(Engine engine) {
    this.engine = engine;
  }

  /** Follows the containers and the interfaces; asks Docker only if there is such a network. */
  void follow(InetAddress own) {
    try {
      keep(
          HostNetwork.current().homesBeside(own).stream()
              .flatMap(
                  lan ->
                      published(own)
                          .map(
                              it ->
                                  new Mapping(
                                      lan, new InetSocketAddress(own, it.port()), it.protocol())))
              .limit(MOST_PORTS)
              .toList());
    } catch (EngineException e) {
      log.debug("Could not list the ports for the home network reason={}", e.getMessage());
    }
  }

  /** TCP comes first, so that a range of UDP ports does not displace it. */
  private Stream<PublishedPort> published(InetAddress own) {
    return engine.containers().list(Map.of()).stream()
        .flatMap(it -> it.ports().stream())
        .filter(
            it ->
                it.port() > 0 && !it.isOnAllAddresses() && Hosts.address(it.address()).equals(own))
        .filter(it -> it.protocol() == Protocol.TCP || it.protocol() == Protocol.UDP)
        .sorted(Comparator.comparing(PublishedPort::protocol).thenComparing(PublishedPort::port));
  }

  private synchronized void keep(List<Mapping> wanted) {
    open.forEach(
        (mapping, forwarder) -> {
          if (!wanted.contains(mapping)) {
            forwarder.close();
          }
        });
    open.keySet().retainAll(wanted);
    failed.retainAll(wanted);
    for (Mapping one : wanted) {
      try {
        if (!closed && !open.containsKey(one)) {
          PortForwarder forwarder = new PortForwarder(one.lan(), one.to(), sessions);
          open.put(one, one.protocol() == Protocol.TCP ? forwarder.tcp() : forwarder.udp());
        }
      } catch (IOException e) {
        if (failed.add(one)) {
          log.warn(
              "Could not open a port to the home network port={} reason={}",
              one.to().getPort(),
              e.getMessage());
        }
      }
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    keep(List.of());
  }
}
