package community.cloudy.services.spi;

import community.cloudy.gossip.discovery.Availability;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.discovery.Service;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the community offers, as this node knows it. */
public interface Catalogue {
  /** Returns the node's own services and all that are not hidden, the nearest first. */
  List<Service> services();

  /** Returns those of some types, given in lower case. Far cheaper in a large community. */
  default List<Service> ofTypes(String... types) {
    Set<String> wanted = Set.copyOf(List.of(types));
    return services().stream().filter(it -> it.hasType(wanted)).toList();
  }

  /**
   * Returns the services of a type that are {@link Availability offered}, of the nearest 16 nodes
   * at least. Unlike {@link #ofTypes}, it holds no more memory in a large community.
   */
  default List<Service> nearest(String type) {
    return Availability.offered(ofTypes(type));
  }

  /** Returns those of a type that have an attribute, and holds no memory for the others. */
  default List<Service> withAttribute(String type, String attribute) {
    return ofTypes(type).stream()
        .filter(it -> it.offer().attributes().containsKey(attribute))
        .toList();
  }

  /**
   * Returns those of one node; as cheap. One that is {@link #distant} is asked, for up to 1.5 s.
   */
  default List<Service> of(String node) {
    return services().stream().filter(it -> it.node().equals(node)).toList();
  }

  /** Returns the estimated round trip to a node; empty if nobody knows. */
  Optional<Duration> distance(String node);

  /** Returns where a node that is alive gossips; empty if there is none of that name. */
  default Optional<InetAddress> address(String node) {
    return Optional.empty();
  }

  /**
   * Returns the key that a node's name belongs to, also of one that is gone; empty if none does.
   */
  default Optional<NodeKey> key(String node) {
    return Optional.empty();
  }

  /**
   * Returns the revoked node keys, each with the name that it had here or an empty one. Their
   * services are not listed; a module that keeps agreements with nodes must stop honouring theirs.
   */
  default Map<NodeKey, String> revoked() {
    return Map.of();
  }

  /**
   * Returns what the nodes that are alive say by a tag of gossip, by node. Anybody can say anything
   * there, signed by nobody; old services are found by it.
   */
  Map<String, String> tags(String key);

  /**
   * Calls {@code listener} after services have changed, on a thread it must not hold up.
   *
   * @return ends it
   */
  ModuleContext.Cancellable onChange(Runnable listener);

  /**
   * Calls {@code listener} with each node whose services or membership have changed, or with
   * nothing if any may have. It must return at once and call nothing here.
   */
  default ModuleContext.Cancellable onNodeChange(Consumer<Optional<String>> listener) {
    return onChange(() -> listener.accept(Optional.empty()));
  }

  /** Returns the names of all nodes that may have services. */
  default Set<String> nodes() {
    return services().stream().map(Service::node).collect(Collectors.toSet());
  }

  /** Returns what {@link #of} does, but never asks a distant node. */
  default List<Service> stored(String node) {
    return of(node);
  }

  /**
   * Returns those of the nodes whose services a full catalogue leaves out until {@link #of} asks.
   */
  default Set<String> distant(Set<String> nodes) {
    return Set.of();
  }

  /** Returns what {@link #services} does in no order, one by one, which takes far less memory. */
  default Stream<Service> each() {
    return services().stream();
  }
}
