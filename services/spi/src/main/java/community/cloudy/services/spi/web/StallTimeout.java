package community.cloudy.services.spi.web;

import community.cloudy.base.TaskQueue;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Ends a transfer that makes no progress, where a socket has no timeout: for writing, and on a
 * channel. The limit holds for each read, and for each 16 KiB that are written.
 */
public final class StallTimeout {
  private static final int PIECE = 16 * 1024;
  private static final TaskQueue TIMER = TaskQueue.serial("stall-timeout");

  private final Supplier<Duration> limit;
  private final Abort abort;

  /** Unblocks a thread, without blocking. It is called again each time that the limit passes. */
  @FunctionalInterface
  public interface Abort {
    /** Closes what the thread waits for, or interrupts it. */
    void unblock(Thread blocked) throws IOException;
  }

  /** A call that may block. */
  @FunctionalInterface
  public interface Step<T> {
    /** Makes the call. */
    T run() throws IOException;
  }

  private interface Write {
    void run() throws IOException;
  }

  /** Makes one that asks for its limit at each step; zero is no limit, as for a socket. */
  public StallTimeout(Supplier<Duration> limit, Abort abort) {
    this.limit = limit;
    this.abort = abort;
  }

  /** Runs one step within the limit. */
  public <T> T within(Step<T> step) throws IOException {
    long millis = limit.get().toMillis();
    if (millis == 0) {
      return step.run();
    }
    Thread thread = Thread.currentThread();
    Future<?> alarm =
        TIMER.scheduleWithFixedDelay(() -> unblock(thread), millis, millis, TimeUnit.MILLISECONDS);
    try {
      return step.run();
    } finally {
      alarm.cancel(false);
    }
  }

  private void unblock(Thread thread) {
    try {
      abort.unblock(thread);
    } catch (IOException e) {
      // It is closed already.
    }
  }

  private void writing(Write write) throws IOException {
    within(
        () -> {
          write.run();
          return true;
        });
  }

  /** Returns the stream with the limit. */
  public InputStream input(InputStream stream) {
    return new FilterInputStream(stream) {
      @Override
      public int read() throws IOException {
        return within(stream::read);
      }

      @Override
      public int read(byte[] bytes, int from, int length) throws IOException {
        return within(() -> stream.read(bytes, from, length));
      }
    };
  }

  /** Returns the stream with the limit. */
  public OutputStream output(OutputStream stream) {
    return new OutputStream() {
      @Override
      public void write(int one) throws IOException {
        writing(() -> stream.write(one));
      }

      @Override
      public void write(byte[] bytes, int from, int length) throws IOException {
        for (int done = 0; done < length; done += PIECE) {
          int at = done;
          writing(() -> stream.write(bytes, from + at, Math.min(PIECE, length - at)));
        }
      }

      @Override
      public void flush() throws IOException {
        writing(stream::flush);
      }

      @Override
      public void close() throws IOException {
        writing(stream::close);
      }
    };
  }
}
