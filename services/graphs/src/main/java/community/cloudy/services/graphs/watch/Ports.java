package community.cloudy.services.graphs.watch;

import com.fasterxml.jackson.core.type.TypeReference;
import community.cloudy.base.Mappers;
import community.cloudy.base.state.StateFile;
import community.cloudy.base.state.StateFormat;
import community.cloudy.services.graphs.model.Device;
import community.cloudy.services.graphs.model.Port;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Which number each interface of each device has, for good: files are called by it, so that they go
 * on when a device numbers its interfaces anew. Safe for many threads.
 */
final class Ports {
  private static final int MAX_FILE = 64 << 20;
  private static final int MAX_NAMES = 4096;
  // A container gets another such name at each start.
  private static final Pattern OF_CONTAINER = Pattern.compile("veth[0-9a-f]{6,}");

  private final Path file;
  private final Path markFile;

  /** The names of interfaces by number, of each device by id. */
  private final Map<String, SortedMap<Integer, String>> names;

  /** What stays of them when they are renamed; empty where it is not known. */
  private final Map<String, SortedMap<Integer, String>> marks;

  /** The ports of devices as they were found last. */
  private final Map<String, List<Port>> found = new HashMap<>();

  private boolean changed;

  /**
   * Reads what is known.
   *
   * @throws IOException if the file is there but cannot be read
   */
  Ports(Path file) throws IOException {
    this.file = file;
    markFile = file.resolveSibling("marks-of-" + file.getFileName());
    names = read(file);
    marks = read(markFile);
  }

  private static Map<String, SortedMap<Integer, String>> read(Path file) throws IOException {
    return stored(file).read();
  }

  private static StateFile<Map<String, SortedMap<Integer, String>>> stored(Path file) {
    return new StateFile<>(
        file,
        StateFormat.json(
            Mappers.STRICT, new TypeReference<Map<String, SortedMap<Integer, String>>>() {}),
        new TreeMap<>(),
        MAX_FILE);
  }

  /** Keeps what is new. */
  void keep() throws IOException {
    Map<String, SortedMap<Integer, String>> content = new LinkedHashMap<>();
    Map<String, SortedMap<Integer, String>> known = new LinkedHashMap<>();
    synchronized (this) {
      if (!changed) {
        return;
      }
      changed = false;
      names.forEach((device, ports) -> content.put(device, new TreeMap<>(ports)));
      marks.forEach((device, ports) -> known.put(device, new TreeMap<>(ports)));
    }
    try {
      stored(markFile).write(known);
      stored(file).write(content);
    } catch (IOException e) {
      synchronized (this) {
        changed = true;
      }
      throw e;
    }
  }

  /** Returns the ports of a device that its source names by their names alone. */
  synchronized List<Port> named(String device, List<String> wanted) {
    SortedMap<Integer, String> known = names.computeIfAbsent(device, any -> new TreeMap<>());
    return wanted.stream()
        .distinct()
        .map(
            name ->
                new Port(
                    number(known, name, wanted.indexOf(name)),
                    Optional.of(name),
                    OptionalInt.empty(),
                    ""))
        .toList();
  }

  /** Returns a device with its ports as they were found last. */
  synchronized Device with(Device device) {
    List<Port> ports = found.get(device.id());
    return ports == null ? device : with(device, ports);
  }

  private static Device with(Device device, List<Port> ports) {
    return new Device(
        device.id(),
        device.title(),
        device.node(),
        device.address(),
        device.credential(),
        ports,
        device.allPorts(),
        device.clients());
  }

  /**
   * Returns the ports to measure of those found; one that its source names and that was not found
   * is there without an index.
   *
   * @param device as its source names it
   */
  synchronized List<Port> numbered(Device device, List<Found> listedThere) {
    SortedMap<Integer, String> known = names.computeIfAbsent(device.id(), any -> new TreeMap<>());
    List<Found> interfaces = withoutLeftovers(listedThere, Set.copyOf(known.values()));
    Map<String, Found> byName =
        interfaces.stream()
            .collect(
                Collectors.toMap(
                    Found::name, Function.identity(), (a, b) -> a, LinkedHashMap::new));
    if (known.size() > MAX_NAMES) {
      known.values().retainAll(byName.keySet()); // Sessions that come and go under new names.
    }
    Map<Integer, Port> ports = new LinkedHashMap<>();
    for (Port listed : device.ports()) {
      Optional<Found> here = here(device.id(), listed, known, interfaces);
      here.ifPresent(one -> remember(device.id(), known, listed.number(), one));
      Port gone = new Port(listed.number(), listed.name(), OptionalInt.empty(), listed.title());
      ports.put(listed.number(), here.map(one -> port(listed, one)).orElse(gone));
    }
    if (device.allPorts()) {
      for (Found one : byName.values()) {
        boolean isIn =
            ports.values().stream().anyMatch(port -> port.name().equals(Optional.of(one.name())));
        boolean isBrief =
            OF_CONTAINER.matcher(one.name()).matches() && !known.containsValue(one.name());
        if (!isIn && !isBrief && ports.size() < Device.MAX_PORTS) {
          int number = number(device.id(), known, byName, one);
          ports.put(
              number,
              new Port(number, Optional.of(one.name()), OptionalInt.of(one.index()), one.title()));
        }
      }
    }
    List<Port> all = List.copyOf(ports.values());
    found.put(device.id(), all);
    return all;
  }

  /**
   * A tunnel that reconnects is listed twice for a while. Where a name that one had alone is now
   * that of several, of which one is up, that one goes on under it.
   */
  private static List<Found> withoutLeftovers(List<Found> all, Set<String> known) {
    Map<String, List<Found>> namesakes = all.stream().collect(Collectors.groupingBy(Found::said));
    Set<String> reconnected = new HashSet<>();
    namesakes.forEach(
        (said, same) -> {
          if (known.contains(said)
              && same.stream().map(Found::name).noneMatch(known::contains)
              && same.stream().filter(Found::up).count() == 1) {
            reconnected.add(said);
          }
        });
    return all.stream()
        .filter(one -> one.up() || !reconnected.contains(one.said()))
        .map(
            one ->
                reconnected.contains(one.said())
                    ? new Found(one.index(), one.said(), one.title(), one.said(), one.mark())
                    : one)
        .toList();
  }

  /** Finds one by the name it has, or had when it was first seen; else by its index. */
  private Optional<Found> here(
      String device, Port listed, Map<Integer, String> known, List<Found> interfaces) {
    return listed
        .name()
        .or(() -> Optional.ofNullable(known.get(listed.number())))
        .flatMap(name -> called(name, interfaces))
        .or(
            () ->
                interfaces.stream()
                    .filter(one -> listed.index().equals(OptionalInt.of(one.index())))
                    .filter(one -> maybe(device, listed.number(), one))
                    .findFirst());
  }

  /** A person may write a name as the device says it, or with its index where some have it. */
  private static Optional<Found> called(String name, List<Found> interfaces) {
    return interfaces.stream()
        .filter(one -> one.name().equals(name))
        .findFirst()
        .or(
            () ->
                interfaces.stream()
                    .filter(
                        one ->
                            one.said().equals(name)
                                || (one.said() + "." + one.index()).equals(name))
                    .findFirst());
  }

  /** Tells whether one may be the interface that had a number under another name. */
  private boolean maybe(String device, int number, Found one) {
    String before =
        Optional.ofNullable(marks.get(device)).map(known -> known.get(number)).orElse("");
    return before.isEmpty() || before.equals(one.mark());
  }

  private static Port port(Port listed, Found here) {
    return new Port(
        listed.number(),
        Optional.of(here.name()),
        OptionalInt.of(here.index()),
        listed.title().isEmpty() ? here.title() : listed.title());
  }

  /** An unknown name at the index of one that is gone may be the same interface, renamed. */
  private int number(
      String device, Map<Integer, String> known, Map<String, Found> byName, Found one) {
    String there = known.get(one.index());
    boolean renamed =
        there != null
            && !known.containsValue(one.name())
            && !byName.containsKey(there)
            && maybe(device, one.index(), one);
    int number = renamed ? one.index() : number(known, one.name(), one.index());
    remember(device, known, number, one);
    return number;
  }

  private int number(Map<Integer, String> known, String name, int wanted) {
    for (Map.Entry<Integer, String> entry : known.entrySet()) {
      if (entry.getValue().equals(name)) {
        return entry.getKey();
      }
    }
    int number =
        known.containsKey(wanted)
            ? IntStream.iterate(1, i -> i + 1)
                .filter(i -> !known.containsKey(i))
                .findFirst()
                .orElse(wanted)
            : wanted;
    changed |= !name.equals(known.put(number, name));
    return number;
  }

  private void remember(String device, Map<Integer, String> known, int number, Found one) {
    changed |= !one.name().equals(known.put(number, one.name()));
    if (!one.mark().isEmpty()) {
      String before = marks.computeIfAbsent(device, any -> new TreeMap<>()).put(number, one.mark());
      changed |= !one.mark().equals(before);
    }
  }
}
