package community.cloudy.base;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends background work and waits for it. A worker that does not end in time is logged and left
 * running. Do not call these methods while holding a lock that the worker needs.
 *
 * <p>A caller that was interrupted earlier still waits, and keeps its interrupt.
 */
public final class Workers {
  private static final Logger log = LoggerFactory.getLogger(Workers.class);

  /** systemd kills the agent after 30 seconds, and the state has to be saved before that. */
  private static final Duration WHOLE_STOP = Duration.ofSeconds(20);

  /** One worker that ignores its interrupt must leave time for the others. */
  private static final Duration AFTER_INTERRUPT = Duration.ofSeconds(3);

  /** By thread, because a stop passes through {@code close()} methods, which take no argument. */
  private static final ThreadLocal<Long> DEADLINE = new ThreadLocal<>();

  private Workers() {}

  /** A timed wait, such as {@link ExecutorService#awaitTermination}. */
  @FunctionalInterface
  public interface Termination {
    /** Returns whether the work ended in time. */
    boolean await(long timeout, TimeUnit unit) throws InterruptedException;
  }

  /** Runs a stop whose waits all end within 20 seconds from now, or with an enclosing stop's. */
  public static void underOneDeadline(Runnable stop) {
    underOneDeadline(WHOLE_STOP, stop);
  }

  static void underOneDeadline(Duration limit, Runnable stop) {
    if (DEADLINE.get() != null) {
      stop.run();
      return;
    }
    DEADLINE.set(System.nanoTime() + limit.toNanos());
    try {
      stop.run();
    } finally {
      DEADLINE.remove();
    }
  }

  /**
   * Cancels the tasks that have not begun, interrupts the others, and waits up to three seconds.
   * Called by one of these tasks, it does not wait.
   */
  public static void close(ExecutorService workers) {
    close(workers, () -> {});
  }

  /**
   * As {@link #close(ExecutorService)}, for tasks that an interrupt alone does not end.
   *
   * @param unblock runs between the interrupt and the wait, to close their sockets or programs
   */
  public static void close(ExecutorService workers, Runnable unblock) {
    close(workers, unblock, AFTER_INTERRUPT);
  }

  /** As {@link #close(ExecutorService, Runnable)}, for tasks that need longer to clean up. */
  public static void close(ExecutorService workers, Runnable unblock, Duration limit) {
    boolean wasInterrupted = Thread.interrupted();
    for (Runnable dropped : workers.shutdownNow()) {
      if (dropped instanceof Future<?> future) {
        future.cancel(false);
      }
    }
    // An executor does not name its threads, but it has just interrupted them all.
    boolean isOwnThread = Thread.currentThread().isInterrupted();
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
    unblock.run();
    if (!isOwnThread) {
      await(workers, workers::awaitTermination, limit);
    }
  }

  /** Interrupts a thread and waits up to three seconds, unless it is the caller's. */
  public static void close(Thread worker) {
    worker.interrupt();
    join(worker, AFTER_INTERRUPT);
  }

  /** Takes no more tasks and waits for those that are due, without an interrupt. */
  public static void drain(ExecutorService workers) {
    workers.shutdown();
    await(workers, workers::awaitTermination, WHOLE_STOP);
  }

  /** Waits for a thread that has been told to end, unless it is the caller's. */
  public static void join(Thread worker, Duration limit) {
    if (!worker.equals(Thread.currentThread())) {
      await(
          worker.getName(),
          (timeout, unit) -> {
            unit.timedJoin(worker, timeout);
            return !worker.isAlive();
          },
          limit);
    }
  }

  /** Waits up to three seconds for other work that has been told to end. */
  public static void await(String name, Termination termination) {
    await(name, termination, AFTER_INTERRUPT);
  }

  private static void await(Object worker, Termination termination, Duration limit) {
    Long deadline = DEADLINE.get();
    long left = deadline == null ? Long.MAX_VALUE : Math.max(0, deadline - System.nanoTime());
    boolean interrupted = Thread.interrupted();
    try {
      if (!termination.await(Math.min(left, limit.toNanos()), TimeUnit.NANOSECONDS)) {
        log.warn("A worker did not end in time worker={} owner={}", worker, caller());
      }
    } catch (InterruptedException e) {
      interrupted = true;
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** A plain executor has no name to log. */
  private static String caller() {
    return StackWalker.getInstance()
        .walk(
            frames ->
                frames
                    .map(StackWalker.StackFrame::getClassName)
                    .filter(name -> !name.startsWith(Workers.class.getPackageName()))
                    .findFirst())
        .orElse("");
  }
}
