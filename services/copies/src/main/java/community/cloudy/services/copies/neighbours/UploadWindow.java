package community.cloudy.services.copies.neighbours;

import java.io.InterruptedIOException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * How many files are sent at once. Several fill a link that loses packets, but a broken connection
 * loses all that are unfinished. So after a failure one goes alone, and each that arrives allows
 * one more. On a narrow link more than two only overflow its queue. Thread-safe.
 */
final class UploadWindow {
  /** Restic's own default. */
  static final int MOST = 5;

  private static final long PERIOD = TimeUnit.SECONDS.toNanos(20);

  /** What each running upload must send in a period before a third or later one begins. */
  private static final long LEAST_EACH = 420_000;

  private final LongSupplier nanoTime;
  private int allowed = MOST;
  private int running;
  private long periodBegan;
  private long sent;
  private long sentBefore;

  UploadWindow(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    periodBegan = nanoTime.getAsLong();
  }

  synchronized void moved(long bytes) {
    long now = nanoTime.getAsLong();
    if (now - periodBegan >= PERIOD) {
      periodBegan = now;
      sentBefore = sent;
      sent = 0;
    }
    sent += bytes;
    if (hasRoom()) {
      notifyAll();
    }
  }

  private boolean hasRoom() {
    return running < allowed && (running < 2 || Math.max(sent, sentBefore) >= running * LEAST_EACH);
  }

  /** Waits until another file may be sent. */
  synchronized void enter() throws InterruptedIOException {
    try {
      while (!hasRoom()) {
        wait();
      }
      running++;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }

  synchronized void leave(boolean hasArrived) {
    running--;
    allowed = hasArrived ? Math.min(MOST, allowed + 1) : 1;
    notifyAll();
  }

  synchronized void narrow() {
    allowed = 1;
  }
}
