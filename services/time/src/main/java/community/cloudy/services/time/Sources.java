package community.cloudy.services.time;

import community.cloudy.gossip.discovery.Availability;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.settings.Hosts;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Chooses the neighbours that are asked for the time. */
final class Sources {
  /** What a time server is announced as. */
  static final String TYPE = "ntp";

  /** Of five, two may be wrong or lie. */
  private static final int MOST = 5;

  private Sources() {}

  /** A neighbour's time server. */
  record Source(String node, String host, int port) {}

  /**
   * Returns the nearest. Each change costs a start, so those of {@code now} stay while they can.
   */
  static List<Source> choose(List<Service> services, List<Source> now) {
    List<Source> all =
        Availability.offered(services.stream().filter(Sources::fits).toList()).stream()
            .flatMap(service -> source(service).stream())
            .toList();
    Set<String> nodes = new HashSet<>();
    // One voice for a node, however many servers it announces.
    return Stream.concat(now.stream().filter(all::contains), all.stream())
        .filter(source -> nodes.add(source.node()))
        .limit(MOST)
        .toList();
  }

  private static boolean fits(Service service) {
    return service.offer().type().equals(TYPE)
        && !service.elsewhere()
        && (service.trust() == Service.Trust.VERIFIED || service.trust() == Service.Trust.PINNED);
  }

  private static Optional<Source> source(Service service) {
    ServiceEndpoint at = service.offer().endpoints().get(0);
    try {
      return Optional.of(
          new Source(service.node(), Hosts.address(at.host()).getHostAddress(), at.port()));
    } catch (
        IllegalArgumentException e) { // A name would be looked up wherever its announcer wants.
      return Optional.empty();
    }
  }
}
