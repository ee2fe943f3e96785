package community.cloudy.services.graphs.snmp;

import community.cloudy.services.graphs.model.Device;
import community.cloudy.services.graphs.model.Neighbour;
import community.cloudy.services.graphs.model.Port;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What is known of a device from one visit to the next. Used by the polling thread alone. */
final class Machine {
  /** How many cycles a device that does not answer is left alone at most. */
  private static final int MAX_REST = 8;

  private static final Duration LOOK_AGAIN = Duration.ofHours(24);

  /** Each how many failures it is waited for in full. */
  private static final int PATIENT = 4;

  private static final double LEAST_SECONDS = 10;
  private static final double IN_TIME = 0.8;

  Device device;
  Optional<Layout> layout = Optional.empty();
  List<Port> ports = List.of();

  /** By the numbers of ports. */
  final Map<Integer, Meter> meters = new HashMap<>();

  /** The same. */
  final Map<Integer, PortState> measured = new HashMap<>();

  final FaultMeter faults = new FaultMeter();
  final StationMeter stations = new StationMeter();

  int visits;
  int chunk;
  boolean busy;
  private Instant discovered = Instant.MIN;
  private DeviceState.Condition condition = DeviceState.Condition.UNKNOWN;
  private Instant since;
  private String why = "";
  private Optional<Instant> answered = Optional.empty();
  private int failures;
  private Instant next;
  private Instant hurry = Instant.MAX;
  private boolean seen;
  private volatile DeviceState state;

  /**
   * What was found on the device.
   *
   * @param interfaces by ifIndex
   * @param name what it calls itself
   * @param count its ifNumber
   * @param radios where it tells of its radios
   * @param neighbours of whom it has heard
   */
  record Layout(
      Map<Integer, Interface> interfaces,
      String name,
      long count,
      List<RadioTable> radios,
      List<Neighbour> neighbours) {}

  Machine(Device device, int chunk, Instant now) {
    this.device = device;
    this.chunk = chunk;
    since = now;
    next = now;
    state = made();
  }

  DeviceState state() {
    return state;
  }

  boolean isDue(Instant cycle) {
    return !busy && !next.isAfter(cycle);
  }

  boolean mustLook(Instant now) {
    return layout.isEmpty() || Duration.between(discovered, now).compareTo(LOOK_AGAIN) > 0;
  }

  /** Takes in what was found. */
  void look(Layout found, List<Port> numbered, Instant now) {
    layout = Optional.of(found);
    ports = numbered;
    discovered = now;
    Set<Integer> numbers = new HashSet<>();
    numbered.forEach(port -> numbers.add(port.number()));
    meters.keySet().retainAll(numbers);
    measured.keySet().retainAll(numbers);
    faults.retain(numbers);
    stations.retain(numbers);
  }

  /** Returns how a port is counted. */
  Meter meter(Port port) {
    return meters.computeIfAbsent(port.number(), any -> new Meter());
  }

  /** Returns how a port is. */
  PortState port(Port port) {
    return Optional.ofNullable(measured.get(port.number())).orElse(PortState.NEW);
  }

  boolean isSilent() {
    return condition == DeviceState.Condition.SILENT;
  }

  /**
   * Whether it is asked only once: it was silent the last time. Now and then it is waited for in
   * full, for it may only be slow.
   */
  boolean isDoubtful() {
    return isSilent() && !seen && failures % PATIENT != 0;
  }

  /** Whether a counter would wrap twice if it waited for the next cycle. */
  boolean isHasty(Instant now) {
    return !busy && !hurry.isAfter(now);
  }

  /** Sets when its counters must be read again, which may be before the next cycle. */
  boolean hurry(Instant now, Duration interval) {
    double seconds =
        meters.entrySet().stream()
            .mapToDouble(
                entry ->
                    entry
                        .getValue()
                        .patience(
                            Optional.ofNullable(measured.get(entry.getKey()))
                                .map(PortState::speed)
                                .orElse(0.0)))
            .min()
            .orElse(Double.POSITIVE_INFINITY);
    boolean hastens = seconds < interval.toSeconds();
    hurry =
        hastens
            ? now.plusMillis((long) (1000 * Math.max(LEAST_SECONDS, seconds * IN_TIME)))
            : Instant.MAX;
    return hastens;
  }

  void answered(Instant now, Instant cycle, Duration interval) {
    answered = Optional.of(now);
    failures = 0;
    seen = false;
    next = cycle.plus(interval);
    become(DeviceState.Condition.ANSWERS, "", now);
  }

  /** It rests for one cycle, then two, four and so on. */
  void failed(boolean silent, String reason, Instant now, Instant cycle, Duration interval) {
    int rest = Math.min(MAX_REST, 1 << Math.min(failures, 10));
    failures++;
    next = cycle.plus(interval.multipliedBy(rest));
    hurry = Instant.MAX;
    seen = false;
    measured.clear();
    become(silent ? DeviceState.Condition.SILENT : DeviceState.Condition.REFUSED, reason, now);
  }

  /** Lets it be visited in the next cycle; {@code answers} if it is there by other means. */
  void wake(Instant now, boolean answers) {
    next = now;
    seen = answers;
    state = made();
  }

  private void become(DeviceState.Condition now, String reason, Instant at) {
    if (condition != now) {
      since = at;
    }
    condition = now;
    why = reason;
    state = made();
  }

  private DeviceState made() {
    return new DeviceState(
        device.id(),
        condition,
        since,
        why,
        answered,
        layout.map(Layout::name).orElse(""),
        ports,
        layout.map(found -> found.interfaces().size()).orElse(0),
        measured,
        failures,
        next,
        layout.map(Layout::neighbours).orElse(List.of()));
  }
}
