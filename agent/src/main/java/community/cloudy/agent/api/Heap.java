package community.cloudy.agent.api;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/**
 * The agent's memory: where it is short, requests are refused before the agent ends for want of it.
 */
final class Heap {
  private static final Duration AGAIN = Duration.ofSeconds(5);

  private final InstantSource clock;
  private final LongSupplier left;
  private final Runnable collect;
  private final long enough;

  /** When a collection last freed too little to be worth another soon. */
  private Instant triedAt = Instant.MIN;

  /**
   * Watches what {@code left} tells.
   *
   * @param left bytes that are free, or not yet taken
   * @param collect frees what nobody needs
   * @param enough bytes for all that goes on at a time
   */
  Heap(InstantSource clock, LongSupplier left, Runnable collect, long enough) {
    this.clock = clock;
    this.left = left;
    this.collect = collect;
    this.enough = enough;
  }

  /** Returns that of this program. */
  static Heap own(InstantSource clock) {
    Runtime runtime = Runtime.getRuntime();
    return new Heap(
        clock,
        () -> runtime.maxMemory() - runtime.totalMemory() + runtime.freeMemory(),
        System::gc,
        runtime.maxMemory() / 8);
  }

  /** Tells whether too little is left, even of what could be freed, which is tried now and then. */
  boolean isShort() {
    if (left.getAsLong() >= enough) {
      return false;
    }
    synchronized (this) {
      Instant now = clock.instant();
      boolean isDue =
          triedAt.equals(Instant.MIN) || Duration.between(triedAt, now).abs().compareTo(AGAIN) >= 0;
      if (isDue && left.getAsLong() < enough) {
        collect.run();
        triedAt = left.getAsLong() < 2 * enough ? now : Instant.MIN;
      }
      return left.getAsLong() < enough;
    }
  }
}
