package community.cloudy.containers.stacks;

import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.Progress;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Lets one thread at a time change a stack; what that thread begins meanwhile is part of it. */
final class Locks {
  private static final long ASK_AGAIN = Duration.ofSeconds(5).toMillis();

  private final Map<String, Thread> taken = new HashMap<>();
  private final Set<String> endable = new HashSet<>();
  private final Set<String> watching = new HashSet<>();
  private final Set<String> saving = new HashSet<>();
  private final Set<String> backedUp = new HashSet<>();
  private final long patience;

  Locks() {
    this(Duration.ofMinutes(1));
  }

  /** Waits for {@code patience} until work that was asked to end has done so. */
  Locks(Duration patience) {
    this.patience = patience.toMillis();
  }

  /** Does {@code work}, unless another thread is at this stack. */
  void run(String name, Runnable work) {
    call(
        name,
        () -> {
          work.run();
          return true;
        });
  }

  /** Returns what {@code work} does, unless another thread is at this stack. */
  <T> T call(String name, Supplier<T> work) {
    end(name, watching);
    return locked(name, false, false, work);
  }

  /** Does work like {@link #run} that {@link #take} may end: it leaves the stack as it can be. */
  void runEndable(String name, Runnable work) {
    end(name, watching);
    runBesides(name, true, work);
  }

  /** Does what nobody asked for, unless another thread is at this stack, if only to watch it. */
  void runBesides(String name, boolean ends, Runnable work) {
    Supplier<Boolean> all =
        () -> {
          work.run();
          return true;
        };
    boolean unused = locked(name, ends, false, all);
  }

  /** Does what nobody asked for, once no other thread is at this stack. It may be ended. */
  void runAfterOthers(String name, Runnable work) {
    Supplier<Boolean> all =
        () -> {
          work.run();
          return true;
        };
    boolean unused = locked(name, true, true, all);
  }

  private <T> T locked(String name, boolean ends, boolean waits, Supplier<T> work) {
    boolean mine;
    synchronized (this) {
      if (waits) {
        awaitOthers(name);
      }
      Thread holder = taken.putIfAbsent(name, Thread.currentThread());
      if (holder != null && holder != Thread.currentThread()) {
        throw busy(name);
      }
      mine = holder == null;
      if (mine && ends) {
        endable.add(name);
      }
    }
    try {
      return work.get();
    } finally {
      if (mine) {
        release(name);
      }
    }
  }

  private synchronized void release(String name) {
    taken.remove(name);
    watching.remove(name);
    saving.remove(name);
    backedUp.remove(name);
    if (endable.remove(name)) {
      // An interrupt that came late must not reach what this thread does next.
      boolean unused = Thread.interrupted();
    }
    notifyAll();
  }

  /**
   * Is called by work that may be ended when it has done what it should, and only watches whether
   * that holds: from now on whoever comes next need not wait.
   */
  synchronized void watches(String name) {
    if (endable.contains(name) && taken.get(name) == Thread.currentThread()) {
      watching.add(name);
      notifyAll();
    }
  }

  /**
   * Is called by work that has a stack stand still to save it. That holds as long as the work: what
   * does not run after it has failed.
   */
  synchronized void saves(String name) {
    if (taken.get(name) == Thread.currentThread()) {
      saving.add(name);
    }
  }

  synchronized boolean isSaved(String name) {
    return saving.contains(name);
  }

  /** Is called by work that backs a stack up and does nothing else. */
  synchronized void backsUp(String name) {
    if (taken.get(name) == Thread.currentThread()) {
      backedUp.add(name);
    }
  }

  synchronized boolean isBackedUp(String name) {
    return backedUp.contains(name);
  }

  /**
   * Waits until a stack is not being backed up.
   *
   * @throws StackException BUSY if it still is after {@code most}
   */
  synchronized void awaitBackup(String name, Duration most) {
    long last = System.nanoTime() + most.toNanos();
    try {
      for (long left = most.toMillis(); backedUp.contains(name); left = millisUntil(last)) {
        if (left <= 0) {
          throw new StackException(
              Code.STACK_BUSY,
              "The stack %s is still being backed up after %d minutes. Try again later."
                  .formatted(name, most.toMinutes()));
        }
        wait(left);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw busy(name);
    }
  }

  private static long millisUntil(long nanos) {
    return (nanos - System.nanoTime()) / 1_000_000;
  }

  /** Is called where there is more to do than to watch: from now on nobody ends this. */
  private synchronized void worksOn(String name) {
    if (taken.get(name) == Thread.currentThread()) {
      watching.remove(name);
    }
  }

  /** Returns {@code progress}, which lets others at a stack while that is only watched. */
  Progress yielding(String name, Progress progress) {
    return new Progress() {
      @Override
      public void report(String step, long done, long total) {
        worksOn(name);
        progress.report(step, done, total);
      }

      @Override
      public void note(String sentence) {
        progress.note(sentence);
      }

      @Override
      public void ready() {
        watches(name);
        progress.ready();
      }
    };
  }

  /** Does {@code work}, and first ends what another thread does, if that may be ended. */
  void take(String name, Runnable work) {
    synchronized (this) {
      end(name, endable);
    }
    run(name, work);
  }

  /** Has another thread end its work on a stack, if that is one of {@code these}. */
  private synchronized void end(String name, Set<String> these) {
    long last = System.nanoTime() / 1_000_000 + patience;
    while (these.contains(name)
        && taken.get(name) != Thread.currentThread()
        && System.nanoTime() / 1_000_000 < last) {
      Thread holder = taken.get(name);
      if (holder != null) {
        holder.interrupt();
      }
      try {
        wait(Math.min(ASK_AGAIN, patience));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw busy(name);
      }
    }
  }

  private synchronized void awaitOthers(String name) {
    try {
      while (taken.getOrDefault(name, Thread.currentThread()) != Thread.currentThread()) {
        wait();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw busy(name);
    }
  }

  private static StackException busy(String name) {
    return new StackException(
        Code.STACK_BUSY, "Something is being done to the stack " + name + ". Wait for its end.");
  }
}
