package community.cloudy.agent.modules;

import community.cloudy.base.TaskQueue;
import community.cloudy.base.Workers;
import community.cloudy.services.spi.ModuleContext.Cancellable;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** The queues and recurring tasks that a module was given since its start. Thread-safe. */
final class ModuleWorkers {
  private final String id;
  private final Set<Cancellable> registrations = new HashSet<>();
  private final Set<TaskQueue> queues = new HashSet<>();

  /** All modules share these threads, so only the task can be waited for, not its executor. */
  private final Set<Thread> running = new HashSet<>();

  private boolean isClosed;

  ModuleWorkers(String id) {
    this.id = id;
  }

  synchronized TaskQueue queue(String name) {
    TaskQueue queue = TaskQueue.serial(name).discarding();
    queues.removeIf(TaskQueue::isTerminated);
    queues.add(queue);
    if (isClosed) {
      queue.close();
    }
    return queue;
  }

  /** Cancels a task's schedule at the close, unless the module has done so with the result. */
  synchronized Cancellable register(Cancellable registration) {
    registrations.add(registration);
    if (isClosed) {
      cancel(registration);
    }
    return () -> cancel(registration);
  }

  private synchronized void cancel(Cancellable registration) {
    if (registrations.remove(registration)) {
      registration.close();
    }
  }

  /** Returns a task that the close interrupts and waits for, and that does nothing afterwards. */
  Runnable tracked(Runnable task) {
    return () -> {
      boolean unused =
          run(
              () -> {
                task.run();
                return true;
              });
    };
  }

  /** Runs a task as {@link #tracked} does, and returns its result; true after the close. */
  boolean run(BooleanSupplier task) {
    synchronized (this) {
      if (isClosed) {
        return true;
      }
      running.add(Thread.currentThread());
    }
    try {
      return task.getAsBoolean();
    } finally {
      synchronized (this) {
        running.remove(Thread.currentThread());
        if (isClosed) {
          // The thread may go on to another module's listener.
          boolean unused = Thread.interrupted();
          notifyAll();
        }
      }
    }
  }

  /** Runs the module's own stop and then ends what that has left, also if it throws. */
  void closeAfter(Runnable stop) {
    Workers.underOneDeadline(
        () -> {
          try {
            stop.run();
          } finally {
            close();
          }
        });
  }

  private void close() {
    List<TaskQueue> open;
    synchronized (this) {
      isClosed = true;
      List.copyOf(registrations).forEach(this::cancel);
      running.remove(Thread.currentThread());
      running.forEach(Thread::interrupt);
      open = List.copyOf(queues);
      queues.clear();
    }
    open.forEach(TaskQueue::close);
    Workers.await(id, this::awaitTasks);
  }

  private synchronized boolean awaitTasks(long timeout, TimeUnit unit) throws InterruptedException {
    long end = System.nanoTime() + unit.toNanos(timeout);
    while (!running.isEmpty() && end - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
    }
    return running.isEmpty();
  }
}
