package community.cloudy.auth;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Counts how often each account has lost access, for proxies, whose open connections show no
 * credential again. Thread-safe.
 */
public final class Withdrawals {
  private static final long FOLLOWED_NANOS = Duration.ofMinutes(3).toNanos();

  private final Map<String, Long> counts = new ConcurrentHashMap<>();
  private final Map<String, Long> asked = new ConcurrentHashMap<>();

  Withdrawals() {}

  /** Returns the count, and has the account rechecked for some minutes. */
  public long of(String login) {
    asked.put(login, System.nanoTime());
    return counts.getOrDefault(login, 0L);
  }

  void add(String login) {
    counts.merge(login, 1L, Long::sum);
  }

  /** Returns the logins that may have a connection open. */
  Set<String> followed() {
    long now = System.nanoTime();
    asked.values().removeIf(time -> now - time > FOLLOWED_NANOS);
    return Set.copyOf(asked.keySet());
  }
}
