package community.cloudy.services.spi.web;

import community.cloudy.gossip.serf.DaemonThreads;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * An answer that may take as long as it takes, and ends when its reader takes no more. Java's
 * server has only a limit on whole answers, which holds for all its servers at once.
 */
final class WriteTimeout extends OutputStream {
  private static final int PIECE = 16 * 1024;
  private static final ScheduledThreadPoolExecutor TIMER =
      new ScheduledThreadPoolExecutor(1, new DaemonThreads("write-timeout"));

  static {
    TIMER.setRemoveOnCancelPolicy(true);
    TIMER.setKeepAliveTime(30, TimeUnit.SECONDS);
    TIMER.allowCoreThreadTimeOut(true);
  }

  private final OutputStream out;
  private final Duration limit;

  private interface Write {
    void run() throws IOException;
  }

  /** Watches the stream of a channel, which an interrupt closes. */
  WriteTimeout(OutputStream out, Duration limit) {
    this.out = out;
    this.limit = limit;
  }

  private void within(Write write) throws IOException {
    Future<?> alarm =
        TIMER.schedule(Thread.currentThread()::interrupt, limit.toMillis(), TimeUnit.MILLISECONDS);
    try {
      write.run();
    } finally {
      alarm.cancel(false);
    }
  }

  @Override
  public void write(int one) throws IOException {
    within(() -> out.write(one));
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    for (int done = 0; done < length; done += PIECE) {
      int at = done;
      within(() -> out.write(bytes, from + at, Math.min(PIECE, length - at)));
    }
  }

  @Override
  public void flush() throws IOException {
    within(out::flush);
  }

  @Override
  public void close() throws IOException {
    within(out::close);
  }
}
