package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.CodedProgress;
import community.cloudy.containers.Progress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Gives one thread at a time its turn at a stack, in order of arrival. What that thread begins
 * meanwhile is part of its turn. Thread-safe.
 */
final class StackQueue {
  private static final long INTERRUPT_AGAIN_MILLIS = 5000;
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /** What a turn is for, which decides who waits for it and who interrupts it. */
  enum Turn {
    /** A request that runs to its end. */
    EXCLUSIVE,
    /** A request that TAKE_DOWN may cancel. */
    CHANGE,
    /** A request to take the stack down or remove it. */
    TAKE_DOWN,
    BACKUP,
    /** The controller's own work. Requests wait for it. */
    RECONCILE,
    /** The controller starts the stack. A change need not wait for that: it may be the fix. */
    STARTING,
    /** A change is done, and only watches that the stack stays healthy. */
    WATCHING
  }

  private final String name;
  private final Deque<Thread> line = new ArrayDeque<>();
  private @Nullable Thread owner;
  private Turn current = Turn.EXCLUSIVE;
  private boolean interrupted;

  StackQueue(String name) {
    this.name = name;
  }

  /**
   * Takes a turn.
   *
   * @return false if this thread has one already; otherwise it must {@link #leave}
   * @throws StackException STACK_BUSY if another request has its turn
   */
  synchronized boolean enter(Turn turn) {
    Thread self = Thread.currentThread();
    if (isMine()) {
      return false;
    }
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    boolean waits = false;
    line.add(self);
    try {
      while (owner != null || line.peek() != self) {
        waits |= interruptFor(turn) || owner == null || is(Turn.RECONCILE) || is(Turn.STARTING);
        if (turn != Turn.RECONCILE && (!waits || System.nanoTime() > deadline)) {
          throw busy();
        }
        waitFor(INTERRUPT_AGAIN_MILLIS);
      }
    } finally {
      line.remove(self);
      if (owner == null) {
        notifyAll();
      }
    }
    owner = self;
    current = turn;
    return true;
  }

  /** Takes a turn to reconcile if nobody has or wants one. */
  synchronized boolean tryEnter() {
    return isFree() && enter(Turn.RECONCILE);
  }

  synchronized boolean isFree() {
    return owner == null && line.isEmpty();
  }

  private boolean interruptFor(Turn turn) {
    boolean yields =
        switch (current) {
          case WATCHING -> turn != Turn.RECONCILE;
          case STARTING -> turn == Turn.CHANGE || turn == Turn.TAKE_DOWN;
          case CHANGE, RECONCILE -> turn == Turn.TAKE_DOWN;
          case EXCLUSIVE, TAKE_DOWN, BACKUP -> false;
        };
    if (yields && owner != null) {
      interrupted = true;
      owner.interrupt();
    }
    return yields;
  }

  synchronized void leave() {
    owner = null;
    if (interrupted) {
      // It was meant for this turn, not for what the thread does next.
      boolean unused = Thread.interrupted();
      interrupted = false;
    }
    notifyAll();
  }

  /** Changes what this thread's turn is for, if it is {@code from}. */
  synchronized void shift(Turn from, Turn to) {
    if (isMine() && current == from) {
      current = to;
    }
  }

  synchronized boolean is(Turn turn) {
    return owner != null && current == turn;
  }

  synchronized boolean isMine() {
    return owner == Thread.currentThread();
  }

  /** Waits until no backup runs; throws STACK_BUSY after {@code most}. */
  synchronized void awaitBackup(Duration most) {
    long deadline = System.nanoTime() + most.toNanos();
    while (is(Turn.BACKUP)) {
      long left = (deadline - System.nanoTime()) / 1_000_000;
      if (left <= 0) {
        throw new StackException(
            Code.STACK_BUSY, Message.of("stack-still-backed-up", name, most.toMinutes()));
      }
      waitFor(left);
    }
  }

  @SuppressWarnings("WaitNotInLoop") // Both callers loop.
  private synchronized void waitFor(long millis) {
    try {
      wait(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw busy();
    }
  }

  StackException busy() {
    return new StackException(Code.STACK_BUSY, Message.of("stack-busy", name));
  }

  /** Returns {@code progress}, which lets others at the stack while a change only watches it. */
  Progress yielding(Progress progress) {
    return new CodedProgress() {
      @Override
      public void report(Message step, long done, long total) {
        shift(Turn.WATCHING, Turn.CHANGE);
        progress.report(step, done, total);
      }

      @Override
      public void note(String sentence) {
        progress.note(sentence);
      }

      @Override
      public void ready() {
        shift(Turn.CHANGE, Turn.WATCHING);
        progress.ready();
      }
    };
  }
}
