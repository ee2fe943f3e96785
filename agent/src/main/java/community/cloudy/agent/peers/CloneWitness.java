package community.cloudy.agent.peers;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Notices two agents that call with one node key. Each start of an agent has a random id. After a
 * restart the former id never calls again; those of two boxes take turns. Thread-safe.
 */
final class CloneWitness {
  /** Lets one call be missed. */
  static final Duration MEMORY = CloneCheck.PERIOD.multipliedBy(5).dividedBy(2);

  private static final int MOST_RUNS = 8;

  private final LongSupplier nanos;
  private final Map<String, Map<String, Run>> runsByKey = new HashMap<>();

  private record Run(long first, long last, String address) {}

  CloneWitness(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** Notes a member's call, and returns the address of another box that runs with its key. */
  synchronized Optional<String> called(String key, String id, String address) {
    long now = nanos.getAsLong();
    runsByKey
        .values()
        .forEach(runs -> runs.values().removeIf(it -> now - it.last() > MEMORY.toNanos()));
    runsByKey.values().removeIf(Map::isEmpty);
    Map<String, Run> others = runsByKey.computeIfAbsent(key, any -> new HashMap<>());
    long first = Optional.ofNullable(others.remove(id)).map(Run::first).orElse(now);
    Optional<String> clone =
        others.values().stream().filter(it -> it.last() - first > 0).map(Run::address).findFirst();
    if (others.size() < MOST_RUNS) {
      others.put(id, new Run(first, now, address));
    }
    return clone;
  }
}
