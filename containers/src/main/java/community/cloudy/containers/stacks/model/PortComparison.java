package community.cloudy.containers.stacks.model;

import community.cloudy.base.Message;
import community.cloudy.containers.engine.PublishedPort;
import community.cloudy.containers.policy.Port;
import community.cloudy.containers.policy.Yaml;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares the ports of a service, as the policy wrote them, with those of its container.
 *
 * @param node the node's address
 */
record PortComparison(String name, Yaml.Fields service, List<PublishedPort> made, String node) {
  /** A port of the node is 0 if the engine chooses it. */
  private record Binding(String address, int published, int target, String protocol) {
    boolean isOnAllAddresses() {
      return PublishedPort.meansAll(address);
    }

    @Override
    public String toString() {
      return (published == 0 ? "" : published + ":") + target + "/" + protocol;
    }
  }

  /** Returns the ports that only one side has, or on another address. Of a range, the ends. */
  Stream<Message> differences() {
    List<Binding> inFiles = written();
    List<Binding> inEngine = running();
    Map<String, List<Binding>> written = byNumbers(inFiles);
    Map<String, List<Binding>> running = byNumbers(inEngine);
    List<Binding> differing =
        Stream.concat(
                inEngine.stream().filter(it -> same(written, it).noneMatch(w -> becomes(it, w))),
                inFiles.stream().filter(it -> same(running, it).noneMatch(r -> becomes(r, it))))
            .toList();
    Set<Integer> targets = differing.stream().map(Binding::target).collect(Collectors.toSet());
    return differing.stream()
        .filter(it -> !targets.contains(it.target - 1) || !targets.contains(it.target + 1))
        .map(it -> Message.of("adopt-port-differs", name, it.toString()));
  }

  /** Returns where ports go that listen on all addresses now. */
  Stream<Message> notes() {
    Map<String, List<Binding>> running = byNumbers(running());
    return written().stream()
        .filter(it -> !it.isOnAllAddresses())
        .filter(it -> same(running, it).anyMatch(r -> r.isOnAllAddresses() && becomes(r, it)))
        .map(it -> Message.of("adopt-ports-move", name, it.address));
  }

  /** The policy moves a port from all addresses to the node's own. */
  private boolean becomes(Binding running, Binding written) {
    return running.address.equals(written.address)
        || (running.isOnAllAddresses()
            && (written.isOnAllAddresses() || written.address.equals(node)));
  }

  private static Map<String, List<Binding>> byNumbers(List<Binding> ports) {
    return ports.stream().collect(Collectors.groupingBy(Binding::toString));
  }

  private static Stream<Binding> same(Map<String, List<Binding>> byNumbers, Binding port) {
    return byNumbers.getOrDefault(port.toString(), List.of()).stream();
  }

  private List<Binding> running() {
    return made.stream()
        .map(
            it ->
                new Binding(
                    it.address(),
                    it.port(),
                    it.containerPort(),
                    it.protocol().name().toLowerCase(Locale.ROOT)))
        .toList();
  }

  private List<Binding> written() {
    return service.items("ports").stream()
        .flatMap(it -> Port.of(it).stream())
        .flatMap(PortComparison::single)
        .toList();
  }

  private static Stream<Binding> single(Port range) {
    int first = first(range.target());
    int last = Integer.parseInt(range.target().substring(range.target().indexOf('-') + 1));
    // From a range for one port of the container, the engine chooses.
    boolean chosen =
        range.published().isEmpty() || (range.published().contains("-") && first == last);
    return IntStream.rangeClosed(first, last)
        .mapToObj(
            target ->
                new Binding(
                    range.address(),
                    chosen ? 0 : first(range.published()) + target - first,
                    target,
                    range.protocol()));
  }

  private static int first(String range) {
    return Integer.parseInt(range.split("-", 2)[0]);
  }
}
