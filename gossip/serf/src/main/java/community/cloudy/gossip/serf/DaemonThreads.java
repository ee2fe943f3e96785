package community.cloudy.gossip.serf;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * Makes threads that do not keep the program from ending.
 *
 * @param name what each of them is called
 */
public record DaemonThreads(String name) implements ThreadFactory {
  @Override
  public Thread newThread(Runnable task) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    return thread;
  }

  /** Runs {@code task} on a thread of its own. */
  public static void start(String name, Runnable task) {
    new DaemonThreads(name).newThread(task).start();
  }

  /**
   * Waits for threads that were shut down. An interrupt ends the wait, and stays set.
   *
   * @param late is run if the time passes before they have ended
   */
  public static void awaitEnd(ExecutorService threads, long seconds, Runnable late) {
    try {
      if (!threads.awaitTermination(seconds, TimeUnit.SECONDS)) {
        late.run();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
