package community.cloudy.containers.stacks;

import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.policy.Yaml;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What else there is on this node that has a port or a name which a new stack would have. */
final class Neighbours {
  private final List<Container> containers;
  private final TakenPorts listeners;

  private Neighbours(List<Container> containers, TakenPorts listeners) {
    this.containers = containers;
    this.listeners = listeners;
  }

  static Neighbours now(Engine engine) {
    List<Container> containers;
    try {
      containers = engine.containers().list(Map.of());
    } catch (EngineException e) {
      // Files can be judged without an engine.
      containers = List.of();
    }
    return new Neighbours(containers, TakenPorts.now());
  }

  /** Returns where the ports go that somebody else has, by what {@code run} says. */
  Map<String, String> moved(Yaml.Fields run) {
    return CopiedStack.ports(run, this::isFree);
  }

  private boolean isFree(String address, int port) {
    // Where the engine forwards ports without a program, nothing listens.
    boolean published =
        containers.stream()
            .flatMap(container -> container.ports().stream())
            .anyMatch(
                taken ->
                    taken.port() == port
                        && (taken.isOnAllAddresses() || taken.address().equals(address)));
    return !published && listeners.isFree(address, port);
  }

  /** Says so to a person. */
  static List<String> told(Map<String, String> moved) {
    return moved.entrySet().stream()
        .map(port -> "Port " + port.getKey() + " is taken: it is " + port.getValue() + " here.")
        .toList();
  }

  /** Returns what is noted of a new stack that cannot have all that its files say. */
  Optional<Journal> beside(Journal journal, Yaml.Fields run) {
    Map<String, String> moved = moved(run);
    List<String> names = CopiedStack.names(run);
    boolean named = containers.stream().anyMatch(container -> names.contains(container.name()));
    return moved.isEmpty() && !named ? Optional.empty() : Optional.of(journal.copied(moved));
  }
}
