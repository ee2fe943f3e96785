package community.cloudy.agent.community;

import community.cloudy.gossip.discovery.Discovery;
import community.cloudy.gossip.discovery.DistantServices;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.discovery.NodeRecord;
import community.cloudy.gossip.discovery.PortExposure;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.gossip.discovery.health.Report;
import community.cloudy.gossip.discovery.witness.History;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What the agent asks of discovery. Every method may be called from any thread but the gossip loop;
 * refusals are {@link community.cloudy.gossip.discovery.DiscoveryException}.
 */
public interface Services {
  /** Returns every service known, hidden ones too, in no order. */
  List<Service> all();

  /** Returns the same one by one: all at once may fill a small box's heap. */
  Stream<Service> each();

  /** Returns those of some types, given in lower case. */
  default Stream<Service> ofTypes(Set<String> types) {
    return each().filter(it -> it.hasType(types));
  }

  /** Returns a filter for the services that are offered, for one pass on one thread. */
  default Predicate<Service> offered() {
    Map<String, Boolean> hasLive = new HashMap<>();
    Function<String, Boolean> search =
        type -> ofTypes(Set.of(type)).anyMatch(it -> it.availability().isLive());
    return it ->
        it.availability()
            .isOffered(
                () -> hasLive.computeIfAbsent(it.offer().type().toLowerCase(Locale.ROOT), search));
  }

  /** Returns those of one node. */
  default Stream<Service> of(String node) {
    return each().filter(it -> it.node().equals(node));
  }

  /** Returns the service that {@code node} calls {@code id}, hidden or not. */
  Optional<Service> one(String node, String id);

  /** Returns what this node announces. */
  List<ServiceSpec> own();

  /** Returns what checks of an own service have found, if there was one. */
  Optional<Report> report(String id);

  /** Returns whether others have reached an own service in the last 30 days, if anybody looked. */
  Optional<History.Past> past(String id);

  /** Returns the ids of own services that legacy nodes are not told of, for want of room. */
  List<String> unseenByLegacyNodes();

  /** Announces a service for good; {@code replace} allows to change one of the same id. */
  void announce(ServiceSpec spec, boolean replace);

  /** Withdraws an own service. */
  void withdraw(String id);

  /** Takes what somebody has found of an own service. */
  void push(String id, Health health);

  /**
   * Tells the community how this node's programs run, until the next start; no lines take it back.
   */
  void tellRuns(Map<String, String> lines);

  /** Returns what each other node tells so. */
  List<Map<String, String>> runs();

  /** Returns whose key each known name belongs to. */
  List<Discovery.Pin> pins();

  /** Gives a name to the key with {@code fingerprint}, which claims it. */
  void accept(String node, String fingerprint);

  /** Returns how many refused announcements came from each address. */
  Map<String, Long> refusedSources();

  /** Returns counters and gauges by Prometheus-style name without prefix. */
  Map<String, Long> metrics();

  /** Returns a member, in whatever state, if a key is pinned for its name. */
  default Optional<NodeRecord> node(String name) {
    return Optional.empty();
  }

  /** Tells the community where this node's peer port is, and how its other ports are reached. */
  default void tellPorts(Map<String, String> lines, PortExposure ports) {}

  /**
   * Returns those of one node that are stored here; unlike {@link #of}, it never asks that node.
   */
  default Stream<Service> stored(String node) {
    return of(node);
  }

  /** Returns the same of several nodes, for some types given in lower case. */
  default Stream<Service> stored(Set<String> nodes, Set<String> types) {
    return ofTypes(types).filter(it -> nodes.contains(it.node()));
  }

  /** Returns what a full catalogue leaves out; empty if this one has no bound. */
  default Optional<DistantServices> distant() {
    return Optional.empty();
  }

  /** Returns the key that a name is pinned to, also of a node that is gone. */
  default Optional<NodeKey> pinned(String node) {
    return pins().stream()
        .filter(pin -> pin.node().equals(node))
        .findFirst()
        .map(Discovery.Pin::key);
  }

  /**
   * Returns the nodes whose services are listed as before the restart, although they are no members
   * now.
   */
  default Set<String> remembered() {
    return Set.of();
  }

  /** Returns those that other networks list. Their changes are not signalled. */
  default Stream<Service> imported() {
    return Stream.empty();
  }
}
