package community.cloudy.agent.timing;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs work that follows the node's state: often while anything changes, and seldom on an idle
 * node. The seldom runs catch what changes without a signal. Thread-safe.
 */
public final class Activity {
  /** The pause on an idle node, and how long nothing must change before it is idle. */
  public static final Duration IDLE = Recurring.paced(Duration.ofSeconds(30));

  private static final Logger log = LoggerFactory.getLogger(Activity.class);

  private final LongSupplier nanos;
  private final Set<Follower> sleeping = ConcurrentHashMap.newKeySet();
  private volatile long changedAt;

  /** Takes a count that nobody sets, as {@link System#nanoTime}. */
  public Activity(LongSupplier nanos) {
    this.nanos = nanos;
    changedAt = nanos.getAsLong();
  }

  /** Says that something has changed, and wakes the work that sleeps; returns at once. */
  public void changed() {
    changedAt = nanos.getAsLong();
    sleeping.forEach(Follower::wake);
  }

  /**
   * Begins work, which never runs twice at once. What fails is logged, and done again.
   *
   * @param pause between two runs while the node is not idle
   * @param work returns whether it has nothing left to wait for; only then may it sleep
   * @param what names it in the log
   * @return ends it
   */
  public Runnable follow(
      ScheduledExecutorService timer,
      Duration first,
      Duration pause,
      BooleanSupplier work,
      String what) {
    Follower follower = new Follower(timer, pause.toNanos(), work, what);
    follower.schedule(first.toNanos());
    return follower::end;
  }

  private final class Follower {
    private final ScheduledExecutorService timer;
    private final long pause;
    private final BooleanSupplier work;
    private final String what;
    private @Nullable Future<?> next;
    private long turn;
    private long ranAt;
    private boolean hasEnded;

    Follower(ScheduledExecutorService timer, long pause, BooleanSupplier work, String what) {
      this.timer = timer;
      this.pause = pause;
      this.work = work;
      this.what = what;
    }

    private void run(long planned) {
      if (!begin(planned)) {
        return;
      }
      boolean isSettled = false;
      try {
        isSettled = work.getAsBoolean();
      } catch (RuntimeException | Error e) {
        if (!timer.isShutdown()) {
          log.warn("Could not {}", what, e);
        }
      }
      plan(isSettled);
    }

    /** A run that has been replaced may have left the timer's queue already. */
    private synchronized boolean begin(long planned) {
      if (planned != turn || hasEnded) {
        return false;
      }
      sleeping.remove(this);
      return true;
    }

    private synchronized void plan(boolean isSettled) {
      ranAt = nanos.getAsLong();
      // Listed first, so that a change from now on is either seen below or wakes it.
      sleeping.add(this);
      if (isSettled && !hasEnded && ranAt - changedAt >= IDLE.toNanos()) {
        schedule(Math.max(pause, IDLE.toNanos()));
      } else {
        wake();
      }
    }

    synchronized void wake() {
      if (sleeping.remove(this) && !hasEnded) {
        schedule(ranAt + pause - nanos.getAsLong());
      }
    }

    synchronized void schedule(long delay) {
      cancel();
      long planned = ++turn;
      try {
        next = timer.schedule(() -> run(planned), delay, TimeUnit.NANOSECONDS);
      } catch (RejectedExecutionException e) {
        end(); // Its timer has been shut down.
      }
    }

    synchronized void end() {
      hasEnded = true;
      sleeping.remove(this);
      cancel();
    }

    private void cancel() {
      if (next != null) {
        next.cancel(false);
      }
    }
  }
}
