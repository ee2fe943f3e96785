package community.cloudy.auth;

import community.cloudy.base.Hmac;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Slows down who guesses passwords: after some failed attempts each further one must wait twice as
 * long as the one before, for the account and for the address (IPv6: for the /64, since one host
 * has as many addresses there as it likes). An attempt counts as failed until it succeeds, so a
 * thousand at once get no further than one after the other. An hour without failures forgets.
 *
 * <p>A wrong password that an address repeats is no new guess: it has a wait of its own, so that a
 * device with an old password holds nobody else back. Thread-safe.
 */
public final class Throttle {
  private static final Duration FORGOTTEN = Duration.ofHours(1);
  private static final Duration FIRST_WAIT = Duration.ofSeconds(1);
  private static final Duration LISTED = Duration.ofMinutes(5);
  private static final int MAX_KEYS = 4096;

  // An account's longest wait is short, as anybody can make its owner wait; an address's is long.
  private final Counters<String> accounts = new Counters<>(5, Duration.ofMinutes(1));
  private final Counters<String> addresses = new Counters<>(20, Duration.ofMinutes(15));
  private final Counters<Guess> repeated = new Counters<>(5, Duration.ofMinutes(15));
  private final byte[] secret = Opaque.key(new SecureRandom());
  private final InstantSource clock;

  /** What has to wait. */
  public enum Scope {
    /** One wrong password of an account, which an address keeps sending. */
    PASSWORD,
    /** Every login to an account. */
    ACCOUNT,
    /** Every login from an address. */
    ADDRESS
  }

  /**
   * A wait after wrong passwords.
   *
   * @param login as it was typed, so it may be a password; empty for an address
   * @param from empty for an account, and for the unix socket
   * @param left zero if it has just ended
   */
  public record Delay(Scope scope, String login, String from, int failures, Duration left) {}

  record Guess(String account, String from, Secret mac) {}

  /** One try of a password, which may go ahead if {@code delay} is zero. */
  record Attempt(Guess guess, Optional<InetAddress> from, boolean isRepeated, Duration delay) {}

  /** Starts without any failures; {@code clock} should be one that nobody sets. */
  public Throttle(InstantSource clock) {
    this.clock = clock;
  }

  /** Returns zero and counts an attempt, or returns how long to wait before one and counts none. */
  synchronized Duration admit(String account, Optional<InetAddress> from) {
    Instant now = clock.instant();
    Duration wait = left(account, from, now);
    if (wait.isZero()) {
      accounts.count(account, now);
      from.ifPresent(address -> addresses.count(key(address), now));
    }
    return wait;
  }

  /** Admits in the same way, but counts a password that is known to be wrong by itself. */
  synchronized Attempt begin(
      String account, Optional<InetAddress> from, String typed, Secret password) {
    Instant now = clock.instant();
    // Two spellings of one account may be two entries of the directory.
    Secret mac = new Secret(Hmac.sha256(Opaque.mac(secret, typed), password.reveal()));
    Guess guess = new Guess(account, from.map(Throttle::key).orElse(""), mac);
    // Who must wait anyway must not learn which passwords others have tried.
    if (!repeated.has(guess, now) || !left(account, from, now).isZero()) {
      return new Attempt(guess, from, false, admit(account, from));
    }
    Duration wait = repeated.wait(guess, now);
    if (wait.isZero()) {
      repeated.count(guess, now);
    }
    return new Attempt(guess, from, true, wait);
  }

  private Duration left(String account, Optional<InetAddress> from, Instant now) {
    Duration wait = accounts.wait(account, now);
    Duration other = from.map(address -> addresses.wait(key(address), now)).orElse(Duration.ZERO);
    return other.compareTo(wait) > 0 ? other : wait;
  }

  /** Remembers a wrong password. Of several that were sent at once, only the first is a guess. */
  synchronized void failed(Attempt attempt) {
    if (!attempt.isRepeated()) {
      Instant now = clock.instant();
      if (repeated.has(attempt.guess(), now)) {
        forgive(attempt);
      }
      repeated.count(attempt.guess(), now);
    }
  }

  synchronized void succeeded(Attempt attempt) {
    repeated.forget(attempt.guess());
    succeeded(attempt.guess().account(), attempt.from().filter(any -> !attempt.isRepeated()));
  }

  /** Takes back an attempt that turned out right, and the account's failures before it. */
  synchronized void succeeded(String account, Optional<InetAddress> from) {
    accounts.forget(account);
    from.ifPresent(address -> addresses.takeBack(key(address)));
  }

  /** Takes back an attempt that nobody could judge. */
  synchronized void forgive(String account, Optional<InetAddress> from) {
    accounts.takeBack(account);
    from.ifPresent(address -> addresses.takeBack(key(address)));
  }

  synchronized void forgive(Attempt attempt) {
    if (attempt.isRepeated()) {
      repeated.takeBack(attempt.guess());
    } else {
      forgive(attempt.guess().account(), attempt.from());
    }
  }

  /** Returns the waits that go on, or have ended within five minutes. */
  synchronized List<Delay> delays() {
    Instant now = clock.instant();
    return Stream.of(
            repeated.delays(Scope.PASSWORD, Guess::account, Guess::from, now),
            accounts.delays(Scope.ACCOUNT, login -> login, any -> "", now),
            addresses.delays(Scope.ADDRESS, any -> "", from -> from, now))
        .flatMap(it -> it)
        .toList();
  }

  private static String key(InetAddress address) {
    String text = address.getHostAddress();
    return address instanceof Inet6Address ? text.replaceFirst("^((\\w+:){4}).*", "$1:/64") : text;
  }

  /**
   * Attempts of one account or address.
   *
   * @param attempts not taken back
   * @param last when the last one began
   * @param before when the one before it began
   */
  private record Count(int attempts, Instant last, Instant before) {}

  private static final class Counters<K> {
    private final int free;
    private final Duration longest;
    private final Map<K, Count> counts =
        new LinkedHashMap<>() {
          @Override
          protected boolean removeEldestEntry(Map.Entry<K, Count> eldest) {
            return size() > MAX_KEYS;
          }
        };

    Counters(int free, Duration longest) {
      this.free = free;
      this.longest = longest;
    }

    Duration wait(K key, Instant now) {
      Count count = current(key, now);
      Duration left = delay(count.attempts()).minus(Duration.between(count.last(), now));
      return left.isNegative() ? Duration.ZERO : left;
    }

    void count(K key, Instant now) {
      Count old = current(key, now);
      counts.remove(key);
      counts.put(key, new Count(old.attempts() + 1, now, old.last()));
    }

    void takeBack(K key) {
      counts.computeIfPresent(
          key,
          (k, count) ->
              new Count(Math.max(0, count.attempts() - 1), count.before(), count.before()));
    }

    boolean has(K key, Instant now) {
      return current(key, now).attempts() > 0;
    }

    Stream<Delay> delays(
        Scope scope, Function<K, String> login, Function<K, String> from, Instant now) {
      return counts.keySet().stream()
          .filter(
              key -> current(key, now).attempts() >= free && !wait(key, now.minus(LISTED)).isZero())
          .map(
              key ->
                  new Delay(
                      scope,
                      login.apply(key),
                      from.apply(key),
                      current(key, now).attempts(),
                      wait(key, now)));
    }

    void forget(K key) {
      counts.remove(key);
    }

    private Count current(K key, Instant now) {
      Count count = counts.getOrDefault(key, new Count(0, now, now));
      boolean old = Duration.between(count.last(), now).compareTo(FORGOTTEN) > 0;
      return old ? new Count(0, now, now) : count;
    }

    private Duration delay(int attempts) {
      if (attempts < free) {
        return Duration.ZERO;
      }
      Duration delay = FIRST_WAIT.multipliedBy(1L << Math.min(attempts - free, 20));
      return delay.compareTo(longest) > 0 ? longest : delay;
    }
  }
}
