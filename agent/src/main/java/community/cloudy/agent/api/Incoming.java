package community.cloudy.agent.api;

import community.cloudy.agent.api.call.Body;
import community.cloudy.agent.api.call.Caller;
import community.cloudy.auth.Person;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The request bodies that are in memory: all together have their share of it, however slowly they
 * are sent and however long their jobs wait. Thread-safe.
 */
final class Incoming {
  /** Up to this many bytes always pass, so that a login or a stop never waits for uploads. */
  private static final int SHORT = 2 * 1024;

  /** A body is held as it came, as texts of up to two bytes a character, and as files. */
  private static final int COPIES = 4;

  private static final int SHORTEST_VALUE = "{},".length();
  private static final int BYTES_A_VALUE = 128;

  private final long share;
  private final Map<String, Long> byLogin = new HashMap<>();
  private long held;

  /** Lets bodies take {@code share} bytes; each tenant, and all strangers together, a third. */
  Incoming(long share) {
    this.share = share;
  }

  /**
   * Counts a body of {@code length} bytes at the most that it may take once it is parsed.
   *
   * @return what to run, once, when it is no longer needed; empty if there is no room for it
   */
  Optional<Runnable> admit(Caller caller, long length) {
    if (length <= SHORT) {
      return Optional.of(() -> {});
    }
    long cost =
        COPIES * length + BYTES_A_VALUE * Math.min(length / SHORTEST_VALUE, Body.MAX_VALUES);
    String login = caller.person().map(Person::login).orElse("");
    long most = caller.isTenant() || caller.person().isEmpty() ? share / 3 : share;
    synchronized (this) {
      long own = byLogin.getOrDefault(login, 0L);
      if ((held > 0 && held + cost > share) || (own > 0 && own + cost > most)) {
        return Optional.empty();
      }
      count(login, cost);
    }
    return Optional.of(() -> count(login, -cost));
  }

  private synchronized void count(String login, long bytes) {
    held += bytes;
    if (byLogin.merge(login, bytes, Long::sum) == 0) {
      byLogin.remove(login);
    }
  }
}
