package community.cloudy.services.graphs.incident;

import community.cloudy.services.graphs.model.Device;
import community.cloudy.services.graphs.model.Inventory;
import community.cloudy.services.graphs.model.Neighbour;
import community.cloudy.services.graphs.model.Port;
import community.cloudy.services.graphs.model.Station;
import community.cloudy.services.graphs.snmp.DeviceState;
import community.cloudy.services.graphs.snmp.DeviceState.Condition;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Which watched devices are next to each other, by what they tell of neighbours and stations and
 * what their lists tell of clients. It outlasts the devices' silence and a restart, since that is
 * when it is needed. May be used from any thread.
 */
public final class Topology {
  /** The port of an edge where that is not measured, or not known. */
  private static final int NO_PORT = -1;

  private final Journal<Edge> file;
  private List<Edge> edges;
  private Map<String, Set<String>> adjacent = Map.of();
  private Map<String, List<Edge>> byDevice = Map.of();

  /** That a device has another at a port. */
  record Edge(String device, int port, String other) {}

  /** Begins with what was known before. */
  public Topology(Path file) {
    this.file = new Journal<>(file, Edge.class);
    edges = this.file.read();
    index();
  }

  /**
   * Takes in what devices tell now.
   *
   * @param answers of a device that does not, all is kept: its neighbours soon forget it
   */
  public synchronized void learn(
      Inventory inventory,
      Function<String, Optional<DeviceState>> snmp,
      Predicate<String> answers) {
    Map<InetAddress, Device> watched = inventory.byAddress();
    Set<Edge> now = new LinkedHashSet<>();
    Set<String> told = new HashSet<>();
    for (Device device : inventory.all()) {
      device.clients().forEach(client -> now.add(new Edge(device.id(), NO_PORT, client)));
      Optional<DeviceState> state = snmp.apply(device.id());
      if (state.isEmpty() || state.get().condition() == Condition.ANSWERS) {
        state.ifPresent(it -> heard(it, watched, now));
        told.add(device.id());
      }
    }
    edges.stream()
        .filter(edge -> !told.contains(edge.device()) || !answers.test(edge.other()))
        .forEach(now::add);
    now.removeIf(
        edge ->
            edge.device().equals(edge.other())
                || inventory.device(edge.device()).isEmpty()
                || inventory.device(edge.other()).isEmpty());
    if (!now.equals(new HashSet<>(edges))) {
      edges = List.copyOf(now);
      index();
      file.write(edges);
    }
  }

  private static void heard(DeviceState state, Map<InetAddress, Device> watched, Set<Edge> to) {
    for (Neighbour neighbour : state.neighbours()) {
      int port = state.portAt(neighbour.index()).map(Port::number).orElse(NO_PORT);
      Optional.ofNullable(watched.get(neighbour.address()))
          .map(Device::id)
          .ifPresent(other -> to.add(new Edge(state.device(), port, other)));
    }
    state
        .measured()
        .forEach(
            (port, measured) -> {
              for (Station station : measured.stations()) {
                station
                    .address()
                    .map(watched::get)
                    .map(Device::id)
                    .ifPresent(other -> to.add(new Edge(state.device(), port, other)));
              }
            });
  }

  private void index() {
    Map<String, Set<String>> all = new HashMap<>();
    for (Edge edge : edges) {
      all.computeIfAbsent(edge.device(), any -> new TreeSet<>()).add(edge.other());
      all.computeIfAbsent(edge.other(), any -> new TreeSet<>()).add(edge.device());
    }
    adjacent = all;
    byDevice = edges.stream().collect(Collectors.groupingBy(Edge::device));
  }

  /** Returns the ids of the devices that are next to one. */
  synchronized Set<String> around(String device) {
    return adjacent.getOrDefault(device, Set.of());
  }

  /** Returns the ids of the devices that a port leads to. */
  public synchronized List<String> beyond(String device, int port) {
    return byDevice.getOrDefault(device, List.of()).stream()
        .filter(edge -> edge.port() == port)
        .map(Edge::other)
        .toList();
  }
}
