package community.cloudy.containers;

import community.cloudy.base.Message;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Adds the megabytes and the time left to the steps of one transfer, which counts bytes. The words
 * come after ten seconds, and change no more often. Thread-safe.
 */
public final class TransferMeter implements CodedProgress {
  private static final long EVERY = TimeUnit.SECONDS.toNanos(10);
  private static final long MEGABYTE = 1_000_000;

  /** How much of the rate so far counts at the next measurement. */
  private static final double KEPT = 0.9;

  private final Progress shown;
  private final LongSupplier nanoTime;
  private long measuredAt;
  private long measured;
  private double bytes;
  private double nanos;
  private Message words = Message.EMPTY;

  /** Makes one that reports to {@code shown}. */
  public TransferMeter(Progress shown) {
    this(shown, System::nanoTime);
  }

  TransferMeter(Progress shown, LongSupplier nanoTime) {
    this.shown = shown;
    this.nanoTime = nanoTime;
  }

  @Override
  public synchronized void report(Message step, long done, long total) {
    long now = nanoTime.getAsLong();
    if (measured == 0 || done < measured || done == total) {
      measuredAt = now;
      measured = done;
      words = Message.EMPTY;
    } else if (now - measuredAt >= EVERY) {
      bytes = bytes * KEPT + (done - measured);
      nanos = nanos * KEPT + (now - measuredAt);
      measuredAt = now;
      measured = done;
      words = describe(done, total);
    }
    // A total may be an estimate.
    shown.report(
        words.isEmpty() ? step : Message.of("part-separated", step, ": ", words),
        done,
        done > total ? UNKNOWN : total);
  }

  private Message describe(long done, long total) {
    if (done > total || bytes < 1) {
      return Message.of("part-transferred", done / MEGABYTE);
    }
    long minutes = (long) Math.ceil((total - done) / bytes * nanos / TimeUnit.MINUTES.toNanos(1));
    String left = (minutes < 60 ? "" : minutes / 60 + " h ") + minutes % 60 + " min";
    return Message.of(
        "part-transferred-of", done / MEGABYTE, (total + MEGABYTE - 1) / MEGABYTE, left);
  }
}
