package community.cloudy.agent.timing;

import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/**
 * Work that is done every few seconds or hours. With {@code -Dcloudy.pace=60} an hour of it takes a
 * minute: so the village scenario lives a year in a night.
 */
public final class Recurring {
  private static final long PACE = Math.max(1, Long.getLong("cloudy.pace", 1));

  private Recurring() {}

  /** Returns a pause at the pace of this process. */
  public static Duration paced(Duration pause) {
    return pause.dividedBy(PACE);
  }

  /**
   * Begins it. What fails is logged, and done again at its next time.
   *
   * @param first after how long it is done first
   * @param pause between the end of one and the begin of the next
   * @param what names it in {@code log}
   */
  public static ScheduledFuture<?> begin(
      ScheduledExecutorService timer,
      Duration first,
      Duration pause,
      Runnable work,
      Logger log,
      String what) {
    Runnable safe =
        () -> {
          try {
            work.run();
          } catch (RuntimeException | Error e) {
            // The timer would keep an Error to itself, and never run the work again.
            log.warn("Could not {}", what, e);
          }
        };
    return timer.scheduleWithFixedDelay(
        safe, first.toMillis() / PACE, Math.max(1, pause.toMillis() / PACE), TimeUnit.MILLISECONDS);
  }
}
