package community.cloudy.services.graphs.snmp;

import community.cloudy.services.graphs.model.Device;
import community.cloudy.services.graphs.model.Port;
import community.cloudy.services.graphs.model.Sample;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.VariableBinding;

/**
 * Counts the errors and discards of a device's ports. Nearly all ports have none, and asking for
 * them each time would double the cost of a visit: ports are asked seldom, and each time for a day
 * after they have lost a packet. Only then there are samples. Used by the polling thread.
 */
final class FaultMeter {
  private static final List<OID> COLUMNS =
      List.of(Oids.IF_IN_ERRORS, Oids.IF_OUT_ERRORS, Oids.IF_IN_DISCARDS, Oids.IF_OUT_DISCARDS);

  /** In how many visits a port that loses nothing is asked once. */
  static final int SELDOM = 12;

  /** From this visit on all are asked twice, so that who adds a device sees its bad cable. */
  private static final int SOON = 4;

  private static final Duration CLOSELY = Duration.ofDays(1);

  /** By the numbers of ports. */
  private final Map<Integer, Count> counts = new HashMap<>();

  /**
   * What a port's counters said.
   *
   * @param moved when they were last seen to move, in the last day
   */
  private record Count(
      Instant at, int index, long errors, long discards, Optional<Instant> moved) {}

  /** Forgets all ports but these. */
  void retain(Set<Integer> numbers) {
    counts.keySet().retainAll(numbers);
  }

  /** Forgets what a port said: its counters may be those of another start, or another device. */
  void forget(Port port) {
    counts.remove(port.number());
  }

  /** Tells whether a port is asked each time, and what it says is kept. */
  boolean isWatched(Port port) {
    Count count = counts.get(port.number());
    return count != null && count.moved().isPresent();
  }

  /** Asks the ports that are due; returns what they lost, by their numbers. Never fails. */
  CompletableFuture<Map<Integer, Sample.Faults>> read(
      Asker asker, Machine machine, InstantSource clock) {
    boolean all =
        machine.visits == SOON
            || machine.visits == SOON + 1
            || Math.floorMod(machine.visits + machine.device.id().hashCode(), SELDOM) == 0;
    List<Port> due =
        machine.ports.stream()
            .filter(port -> port.index().isPresent())
            .filter(port -> isWatched(port) || (all && !isIdle(machine.port(port))))
            .toList();
    Map<Integer, Sample.Faults> lost = new HashMap<>();
    CompletableFuture<Boolean> answers = CompletableFuture.completedFuture(true);
    int atOnce = Math.max(1, machine.chunk * Visit.PER_PORT / COLUMNS.size());
    for (int i = 0; i < due.size(); i += atOnce) {
      List<Port> some = due.subList(i, Math.min(due.size(), i + atOnce));
      answers =
          answers.thenCompose(
              still ->
                  still
                      ? asker
                          .ask(machine.device, question(some))
                          .thenApply(it -> take(it, machine.device, some, clock.instant(), lost))
                      : CompletableFuture.completedFuture(false));
    }
    return answers.thenApply(any -> lost);
  }

  private static boolean isIdle(PortState port) {
    return port.traffic().filter(last -> last.in() == 0 && last.out() == 0).isPresent();
  }

  private static Question question(List<Port> ports) {
    List<OID> oids = new ArrayList<>();
    for (Port port : ports) {
      COLUMNS.forEach(column -> oids.add(Oids.at(column, port.index().orElseThrow())));
    }
    return Question.get(oids);
  }

  /** Returns whether it was answered. */
  private boolean take(
      Answer answer, Device device, List<Port> ports, Instant at, Map<Integer, Sample.Faults> to) {
    if (!(answer instanceof Answer.Values values)) {
      return false;
    }
    for (int i = 0; i < ports.size(); i++) {
      Port port = ports.get(i);
      List<VariableBinding> own =
          values.all().subList(i * COLUMNS.size(), (i + 1) * COLUMNS.size());
      if (Interface.isNumber(own.get(0).getVariable())) {
        Count now =
            new Count(at, port.index().orElseThrow(), sum(own, 0), sum(own, 2), Optional.empty());
        take(device, port, now).ifPresent(lost -> to.put(port.number(), lost));
      }
    }
    return true;
  }

  private static long sum(List<VariableBinding> values, int from) {
    return Interface.number(values.get(from).getVariable())
        + Interface.number(values.get(from + 1).getVariable());
  }

  private Optional<Sample.Faults> take(Device device, Port port, Count now) {
    Count before = counts.put(port.number(), now);
    if (before == null || before.index() != now.index() || !before.at().isBefore(now.at())) {
      return Optional.empty();
    }
    long errors = now.errors() - before.errors();
    long discards = now.discards() - before.discards();
    if (errors < 0 || discards < 0) {
      return Optional.empty(); // Somebody cleared them.
    }
    Optional<Instant> moved =
        errors + discards > 0
            ? Optional.of(now.at())
            : before.moved().filter(now.at().minus(CLOSELY)::isBefore);
    counts.put(
        port.number(), new Count(now.at(), now.index(), now.errors(), now.discards(), moved));
    double seconds = Duration.between(before.at(), now.at()).toNanos() / 1e9;
    return Optional.of(
        new Sample.Faults(
            device.id(), port.number(), now.at(), errors / seconds, discards / seconds));
  }
}
