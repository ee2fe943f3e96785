package community.cloudy.base;

import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The one moment by which all steps of something on the network must be done. */
public final class Deadline {
  private static final int LONGEST_STEP = 20_000;

  private final LongSupplier nanoTime;
  private final long start;
  private final Duration whole;

  private Deadline(LongSupplier nanoTime, Duration whole) {
    this.nanoTime = nanoTime;
    this.whole = whole;
    start = nanoTime.getAsLong();
  }

  /** Returns one that is so long from now. */
  public static Deadline after(Duration whole) {
    return new Deadline(System::nanoTime, whole);
  }

  /** Returns the same by that clock. */
  public static Deadline after(Duration whole, InstantSource clock) {
    return new Deadline(() -> TimeUnit.MILLISECONDS.toNanos(clock.millis()), whole);
  }

  /**
   * Returns the milliseconds left, at least 1, for a socket's timeout.
   *
   * @throws SocketTimeoutException if none are left
   */
  public int leftMillis() throws SocketTimeoutException {
    long left = whole.toNanos() - (nanoTime.getAsLong() - start);
    if (left <= 0) {
      throw new SocketTimeoutException("it took longer than " + text(whole));
    }
    return (int) (left / 1_000_000 + 1);
  }

  /** Returns the same for one of many steps, of which none may take over 20 seconds. */
  public int patience() throws SocketTimeoutException {
    return Math.min(leftMillis(), LONGEST_STEP);
  }

  /** Returns how much time has gone, for people. */
  public String spent() {
    return text(Duration.ofNanos(nanoTime.getAsLong() - start));
  }

  /** Returns {@code 12 ms}, {@code 5 s}, {@code 1.5 s} or {@code 2 minutes}. */
  public static String text(Duration duration) {
    long millis = duration.toMillis();
    if (millis < 1000) {
      return millis + " ms";
    } else if (duration.toMinutes() > 1 && millis % 60_000 == 0) {
      return duration.toMinutes() + " minutes";
    }
    long tenths = millis / 100;
    return tenths / 10 + (tenths % 10 == 0 ? "" : "." + tenths % 10) + " s";
  }
}
