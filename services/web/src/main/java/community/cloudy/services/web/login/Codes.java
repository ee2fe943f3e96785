package community.cloudy.services.web.login;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Codes that lead a browser from one origin to another: each good once, and for a minute. */
final class Codes {
  private static final Duration LIFE = Duration.ofMinutes(1);
  private static final int MOST = 1000;

  private final InstantSource clock;
  private final RandomGenerator random;
  private final Map<String, Ticket> tickets =
      new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Ticket> eldest) {
          return size() > MOST;
        }
      };

  /**
   * What a code is good for.
   *
   * @param host the only name
   * @param way hash of what the browser has that began there, or the device's address
   */
  private record Ticket(String session, String host, String way, Instant until) {}

  Codes(InstantSource clock, RandomGenerator random) {
    this.clock = clock;
    this.random = random;
  }

  synchronized String make(String session, String host, String way) {
    String code = Opaque.next(random);
    tickets.put(code, new Ticket(session, host, way, clock.instant().plus(LIFE)));
    return code;
  }

  /** Spends a code, and returns its session if it was made for that host and browser. */
  synchronized Optional<String> take(String code, String host, String way) {
    return Optional.ofNullable(tickets.remove(code))
        .filter(
            it ->
                clock.instant().isBefore(it.until())
                    && it.host().equals(host)
                    && Opaque.same(it.way(), way))
        .map(Ticket::session);
  }
}
