package community.cloudy.agent.cli;

import java.io.IOException;
import java.nio.channels.Channel;
import java.util.Timer;
import java.util.TimerTask;

/** Closes a channel on which one waits for too long: sockets in the file system know no timeout. */
final class Watchdog implements AutoCloseable {
  static final long MILLIS = 60_000;

  private final Timer timer = new Timer("api-timeout", true);
  private final Channel channel;
  private TimerTask task;

  /** Begins to wait. */
  Watchdog(Channel channel) {
    this.channel = channel;
    task = scheduled(MILLIS);
  }

  /** Begins to wait anew. */
  void extend() {
    extend(MILLIS);
  }

  /** Begins to wait anew, for so long. */
  void extend(long millis) {
    task.cancel();
    task = scheduled(millis);
  }

  private TimerTask scheduled(long millis) {
    TimerTask closing =
        new TimerTask() {
          @Override
          public void run() {
            try {
              channel.close();
            } catch (IOException e) {
              // Closing is all that was wanted.
              return;
            }
          }
        };
    timer.schedule(closing, millis);
    return closing;
  }

  @Override
  public void close() {
    timer.cancel();
  }
}
