package community.cloudy.services.spi.workload;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * How patient the loop is.
 *
 * @param look from one look at something that works to the next
 * @param soon from one look to the next when it has just stopped working, or is awaited
 * @param firstWait before something that ended is started again; doubled each time
 * @param lastWait the longest such wait, and how long something must run for the next to be short;
 *     also from one check for replaced programs to the next
 */
public record Times(Duration look, Duration soon, Duration firstWait, Duration lastWait) {
  /** What nodes use. */
  public static final Times USUAL =
      new Times(
          Duration.ofSeconds(10),
          Duration.ofMillis(250),
          Duration.ofSeconds(1),
          Duration.ofMinutes(5));

  /**
   * Returns how long to wait before the next start.
   *
   * @param restarts how often it has ended since it last ran well, from 1
   */
  Duration wait(int restarts) {
    Duration wait = firstWait.multipliedBy(1L << Math.min(restarts - 1, 30));
    return wait.compareTo(lastWait) < 0 ? wait : lastWait;
  }

  /** Returns the longest pause between two checks. */
  Duration seldom() {
    return look.multipliedBy(6);
  }

  /**
   * Returns the pause until the next check.
   *
   * @param lasting for how long it has worked, or has not
   * @param isAnnounced whether an announcement depends on the result
   */
  Duration pause(boolean works, Duration lasting, boolean isAnnounced) {
    if (works) {
      return isAnnounced || lasting.compareTo(seldom()) < 0 ? look : seldom();
    }
    // A recovery is noticed within a twentieth of the outage.
    Duration share = lasting.dividedBy(20);
    return share.compareTo(soon) < 0 ? soon : Collections.min(List.of(share, look));
  }
}
