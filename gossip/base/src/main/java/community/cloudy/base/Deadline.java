package community.cloudy.base;

import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The moment by which something on the network must be done, or a transfer must have moved on. */
public final class Deadline {
  /**
   * How long a transfer may make no progress. After an outage, TCP may wait as long again before it
   * resends.
   */
  public static final Duration STALL = Duration.ofMinutes(2);

  /** Fewer bytes than these in that time are no progress. */
  private static final int LEAST_BYTES = 8 * 1024;

  private static final int LONGEST_STEP = 20_000;

  private final LongSupplier nanoTime;
  private final Duration whole;
  private final boolean isTransfer;
  private long start;
  private long moved;

  private Deadline(LongSupplier nanoTime, Duration whole, boolean isTransfer) {
    this.nanoTime = nanoTime;
    this.whole = whole;
    this.isTransfer = isTransfer;
    start = nanoTime.getAsLong();
  }

  /** Returns one that is so long from now. */
  public static Deadline after(Duration whole) {
    return new Deadline(System::nanoTime, whole, false);
  }

  /** Returns the same by that clock. */
  public static Deadline after(Duration whole, InstantSource clock) {
    return new Deadline(() -> TimeUnit.MILLISECONDS.toNanos(clock.millis()), whole, false);
  }

  /** Returns one for a transfer on one thread, which is {@link #STALL} after its last progress. */
  public static Deadline ofTransfer(InstantSource clock) {
    return new Deadline(() -> TimeUnit.MILLISECONDS.toNanos(clock.millis()), STALL, true);
  }

  /** Counts bytes, which postpone only a transfer's deadline. */
  public void moved(int bytes) {
    if (isTransfer && bytes > 0) {
      moved += bytes;
      if (moved >= LEAST_BYTES) {
        moved = 0;
        start = nanoTime.getAsLong();
      }
    }
  }

  /** Returns the milliseconds that the next read may take. */
  public int readMillis() throws SocketTimeoutException {
    return isTransfer ? leftMillis() : patience();
  }

  /**
   * Returns the milliseconds left, at least 1, for a socket's timeout.
   *
   * @throws SocketTimeoutException if none are left
   */
  public int leftMillis() throws SocketTimeoutException {
    long left = whole.toNanos() - (nanoTime.getAsLong() - start);
    if (left <= 0) {
      throw new SocketTimeoutException(
          isTransfer
              ? Message.of("transfer-stalled", whole.toMinutes()).toString()
              : "it took longer than " + text(whole));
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
