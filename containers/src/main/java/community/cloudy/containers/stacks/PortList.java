package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.access.Openings;
import community.cloudy.containers.access.StackAccess;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.policy.Port;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.stacks.StackPort.State;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The ports of one stack, judged by its rules.
 *
 * @param written the model as its files have it
 * @param made the model that its containers were made of, which tells of those that are stopped
 * @param containers what they really publish outranks both models
 */
record PortList(
    String stack,
    StackAccess access,
    Yaml.Fields written,
    Yaml.Fields made,
    List<Container> containers) {
  private static final Port ALL = new Port("", StackPort.HOST, StackPort.HOST, "tcp");

  List<StackPort> ports() {
    Set<String> mayOpen = SitePorts.open(written);
    Map<String, StackPort> stopped = new TreeMap<>();
    SitePorts.of(made)
        .forEach((service, ports) -> ports.forEach(it -> add(stopped, service, it, mayOpen)));
    Map<String, StackPort> seen = new TreeMap<>();
    for (Container container : containers) {
      container.ports().forEach(it -> add(seen, container.service(), SitePorts.of(it), mayOpen));
      if (container.state().isUp() && container.networks().contains("host")) {
        add(seen, container.service(), ALL, mayOpen);
      }
    }
    Set<String> running = seen.values().stream().map(StackPort::key).collect(Collectors.toSet());
    stopped.values().removeIf(it -> running.contains(it.key()));
    seen.putAll(stopped);
    return seen.values().stream()
        .sorted(
            Comparator.comparing((StackPort it) -> it.port().length())
                .thenComparing(StackPort::label))
        .toList();
  }

  /** A port may be published on several addresses: then the open one counts. */
  private void add(Map<String, StackPort> all, String service, Port port, Set<String> mayOpen) {
    String key = SitePorts.key(service, port);
    State state;
    if (SitePorts.isOnLoopback(port)) {
      state = mayOpen.contains(key) ? State.CLOSED : State.LOOPBACK;
    } else if (access.isPrivate()) {
      state = access.openings().ports().contains(key) ? State.EXCEPTION : State.EXPOSED;
    } else {
      state = State.OPEN;
    }
    all.merge(
        key + " " + port.published(),
        new StackPort(service, port.published(), port.target(), port.protocol(), state),
        (old, other) -> SitePorts.isOnLoopback(port) ? old : other);
  }

  /** Returns the stack's exceptions after an admin has closed some ports, and then opened some. */
  Openings changed(List<String> open, List<String> close) {
    if (!access.isPrivate()) {
      throw new StackException(Code.CONFLICT, Message.of("stack-not-private", stack));
    }
    List<StackPort> ports = ports();
    List<StackPort> closed = meant(ports, close);
    Set<String> next = new TreeSet<>(access.openings().ports());
    closed.forEach(it -> next.remove(it.key()));
    for (String choice : open) {
      List<StackPort> chosen =
          meant(ports, List.of(choice)).stream()
              .filter(it -> it.state() != State.LOOPBACK)
              .toList();
      if (chosen.isEmpty()) {
        throw new StackException(Code.CONFLICT, Message.of("stack-port-loopback", stack, choice));
      }
      chosen.forEach(it -> next.add(it.key()));
    }
    List<StackPort> undecided =
        ports.stream()
            .filter(it -> access.openings().undecided() && it.state() == State.EXPOSED)
            .filter(it -> !closed.contains(it) && !next.contains(it.key()))
            .toList();
    if (!undecided.isEmpty() && !closed.isEmpty()) {
      throw new StackException(
          Code.CONFLICT, Message.of("stack-ports-undecided", stack, StackPorts.labels(undecided)));
    }
    return access.openings().withPorts(next, !undecided.isEmpty());
  }

  private List<StackPort> meant(List<StackPort> ports, List<String> choices) {
    for (String choice : choices) {
      if (!choice.strip().equalsIgnoreCase("all")
          && ports.stream().noneMatch(it -> it.isMeantBy(choice))) {
        throw new StackException(
            Code.NOT_FOUND, Message.of("stack-port-unknown", stack, choice, stack));
      }
    }
    return ports.stream().filter(it -> choices.stream().anyMatch(it::isMeantBy)).toList();
  }
}
