package community.cloudy.containers.backup.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * When a scheduled backup that failed is tried again: a few times only, because each try may pause
 * the app. Thread-safe.
 */
public final class Retries {
  private static final List<Duration> PAUSES =
      List.of(Duration.ofMinutes(1), Duration.ofMinutes(15), Duration.ofHours(2));

  private final Map<String, Integer> made = new ConcurrentHashMap<>();

  /** Tells whether to repeat a run that began at {@code begun}. */
  public boolean isDue(String stack, Instant begun, Instant now) {
    int count = made.getOrDefault(stack, 0);
    return count < PAUSES.size() && !now.isBefore(begun.plus(PAUSES.get(count)));
  }

  /** Counts a run that has ended; one at its scheduled time begins a new count. */
  public void count(String stack, boolean wasScheduled) {
    made.put(stack, wasScheduled ? 0 : made.getOrDefault(stack, 0) + 1);
  }
}
