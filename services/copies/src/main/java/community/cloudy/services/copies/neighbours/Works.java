package community.cloudy.services.copies.neighbours;

import community.cloudy.base.Message;
import community.cloudy.base.Workers;
import community.cloudy.containers.CodedProgress;
import community.cloudy.containers.Progress;
import community.cloudy.containers.TransferMeter;
import community.cloudy.gossip.serf.DaemonThreads;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What is done for copies, one thing after the other, and what happened. Thread-safe. */
final class Works {
  private static final Logger LOG = LoggerFactory.getLogger(Works.class);
  private static final int MOST_WAITING = 20;
  private static final int MOST_LINES = 500;
  private static final int CLOSE_SECONDS = 10;

  private final ThreadPoolExecutor thread;
  private final InstantSource clock;
  private final Runnable changed;
  private final Deque<String> log = new ArrayDeque<>();
  private volatile Message doing = Message.EMPTY;
  private LongConsumer meter = bytes -> {};
  private volatile long reportedAt;
  private volatile Progress heard = Progress.NONE;

  /** Makes one; {@code changed} is called when other work is done than before. */
  Works(InstantSource clock, Runnable changed) {
    this.clock = clock;
    this.changed = changed;
    thread =
        new ThreadPoolExecutor(
            1,
            1,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(MOST_WAITING),
            new DaemonThreads("copies"));
    thread.allowCoreThreadTimeOut(true);
  }

  /**
   * Does something when all before it is done, and waits for it.
   *
   * @param progress hears what is being done
   * @param stop ends what waits for a program; called when this thread is interrupted meanwhile
   */
  Outcome run(Progress progress, Runnable stop, Callable<Outcome> task)
      throws InterruptedException {
    AtomicBoolean begun = new AtomicBoolean();
    Future<Outcome> outcome =
        begin(
            () -> {
              begun.set(true);
              heard = progress;
              try {
                return task.call();
              } finally {
                heard = Progress.NONE;
              }
            });
    try {
      return outcome.get();
    } catch (ExecutionException e) {
      throw reason(e);
    } catch (CancellationException e) {
      throw new ServiceException(Code.CONFLICT, Message.of("ended-while-queued"), e);
    } catch (InterruptedException e) {
      if (outcome.cancel(true) && begun.get()) {
        stop.run();
      }
      throw e;
    }
  }

  private static RuntimeException reason(ExecutionException e) {
    Throwable cause = e.getCause();
    if (cause instanceof IOException failure) {
      return new ServiceException(Code.FAILED, Message.from(failure), failure);
    }
    return cause instanceof RuntimeException failure ? failure : new IllegalStateException(cause);
  }

  /** Begins something, when all before it is done. */
  Future<Outcome> begin(Callable<Outcome> task) {
    try {
      return thread.submit(
          () -> {
            try {
              return task.call();
            } finally {
              doing(Message.EMPTY);
            }
          });
    } catch (RejectedExecutionException e) {
      throw new ServiceException(Code.CONFLICT, Message.of("copies-queue-full"), e);
    }
  }

  /** Tells whether nothing is done, and nothing waits. */
  boolean isIdle() {
    return thread.getActiveCount() == 0 && thread.getQueue().isEmpty();
  }

  /** Writes down what happened, for the module's log and the agent's. */
  void tell(String line) {
    LOG.info("{}", line);
    synchronized (log) {
      log.addLast(clock.instant().truncatedTo(ChronoUnit.SECONDS) + " " + line);
      if (log.size() > MOST_LINES) {
        log.removeFirst();
      }
    }
  }

  /** Returns the last lines that were written down. */
  List<String> log(int lines) {
    synchronized (log) {
      return log.stream().skip(Math.max(0, log.size() - lines)).toList();
    }
  }

  /** Notes what is being done, for people. */
  void doing(Message what) {
    doing(what, Progress.UNKNOWN);
  }

  /** Notes a step that transfers about so many bytes. */
  synchronized void doing(Message what, long total) {
    Progress measured = new TransferMeter((CodedProgress) this::show);
    AtomicLong done = new AtomicLong();
    meter =
        what.isEmpty() ? bytes -> {} : bytes -> measured.report(what, done.addAndGet(bytes), total);
    show(what, 0, total);
  }

  /** Counts bytes of the present step. */
  synchronized void moved(long bytes) {
    meter.accept(bytes);
  }

  private void show(Message step, long done, long total) {
    boolean isNew = !step.equals(doing);
    if (isNew) {
      doing = step;
      changed.run();
    }
    if (isNew || System.nanoTime() - reportedAt > TimeUnit.SECONDS.toNanos(2)) {
      reportedAt = System.nanoTime();
      heard.report(step, done, total);
    }
  }

  /** Returns what is being done; empty if nothing. */
  Message doing() {
    return doing;
  }

  /**
   * Ends all work, and waits for that: it would otherwise still write the state file, over that of
   * the module's next start.
   *
   * @param stop ends what waits for a program
   */
  void close(Runnable stop) {
    Workers.close(thread, stop, Duration.ofSeconds(CLOSE_SECONDS));
  }
}
