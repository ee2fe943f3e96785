package community.cloudy.agent.containers;

import community.cloudy.agent.timing.Recurring;
import community.cloudy.gossip.discovery.Health;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Finds containers that crash again and again, although Docker mostly shows them running.
 * Thread-safe.
 */
final class CrashLoops {
  private static final int CRASHES = 3;

  /** After a boot, an app may crash until its database is ready. */
  private static final long LASTING = Recurring.paced(Duration.ofMinutes(3)).toNanos();

  private static final long LEAST_QUIET = Recurring.paced(Duration.ofMinutes(2)).toNanos();

  /** Crashes that are further apart have nothing to do with each other. */
  private static final long LONGEST_GAP = Duration.ofMinutes(10).toNanos();

  private final LongSupplier nanos;
  private final Map<String, Series> byContainer = new HashMap<>();

  private record Series(int count, long first, long last, long longestGap) {
    Series then(long now) {
      return new Series(count + 1, first, now, Math.max(longestGap, now - last));
    }
  }

  CrashLoops(LongSupplier nanos) {
    this.nanos = nanos;
  }

  synchronized void add(String container) {
    long now = nanos.getAsLong();
    byContainer.values().removeIf(it -> now - it.last() > LONGEST_GAP);
    byContainer.merge(container, new Series(1, now, now, 0), (before, any) -> before.then(now));
  }

  /** After a crash, a container is ok once it has run twice as long as it did between crashes. */
  synchronized Health.State of(String container) {
    Series series = byContainer.get(container);
    if (series == null
        || nanos.getAsLong() - series.last() > Math.max(LEAST_QUIET, 2 * series.longestGap())) {
      return Health.State.OK;
    }
    return series.count() >= CRASHES && series.last() - series.first() >= LASTING
        ? Health.State.FAILING
        : Health.State.UNKNOWN;
  }
}
