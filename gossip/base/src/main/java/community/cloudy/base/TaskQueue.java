package community.cloudy.base;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.Delayed;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One owner's tasks on the process's one scheduler. They run in order, on a thread that is borrowed
 * only meanwhile, so a task that blocks delays no other owner's. Thread-safe.
 *
 * <p>It behaves as a {@link ScheduledThreadPoolExecutor}, except that {@link #shutdown} cancels all
 * that is not due yet.
 */
public final class TaskQueue extends AbstractExecutorService
    implements ScheduledExecutorService, AutoCloseable {
  private static final String IDLE = "worker";
  private static final ScheduledThreadPoolExecutor TIMER = timer();

  /** They never end: a program that is to die with the agent dies with the thread that began it. */
  private static final ExecutorService WORKERS =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          Long.MAX_VALUE,
          TimeUnit.NANOSECONDS,
          new SynchronousQueue<>(),
          task -> daemon(task, IDLE));

  private final String name;
  private final int atOnce;
  private final boolean discards;
  private final Deque<Task<?>> due = new ArrayDeque<>();
  private final Set<Task<?>> delayed = new HashSet<>();
  private final Set<Thread> threads = new HashSet<>();
  private int borrowed;
  private boolean isShutdown;

  private TaskQueue(String name, int atOnce, boolean discards) {
    this.name = name;
    this.atOnce = atOnce;
    this.discards = discards;
  }

  /** Returns one that runs a task at a time; the thread has that name meanwhile. */
  public static TaskQueue serial(String name) {
    return parallel(name, 1);
  }

  /** Returns one that runs several at once. */
  public static TaskQueue parallel(String name, int atOnce) {
    return new TaskQueue(name, atOnce, false);
  }

  /** Returns a new one like it, which drops tasks after its shutdown in place of refusing them. */
  public TaskQueue discarding() {
    return new TaskQueue(name, atOnce, true);
  }

  private static ScheduledThreadPoolExecutor timer() {
    ScheduledThreadPoolExecutor timer =
        new ScheduledThreadPoolExecutor(1, task -> daemon(task, "scheduler"));
    timer.setRemoveOnCancelPolicy(true);
    return timer;
  }

  private static Thread daemon(Runnable task, String name) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    return thread;
  }

  @Override
  public void execute(Runnable task) {
    var unused = schedule(task, 0, TimeUnit.NANOSECONDS);
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
    return schedule(Executors.callable(task), delay, unit);
  }

  @Override
  public <V> ScheduledFuture<V> schedule(Callable<V> task, long delay, TimeUnit unit) {
    return begin(new Task<>(task, null), unit.toNanos(delay));
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(
      Runnable task, long first, long period, TimeUnit unit) {
    return begin(
        new Task<>(Executors.callable(task), last -> last + unit.toNanos(period)),
        unit.toNanos(first));
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(
      Runnable task, long first, long delay, TimeUnit unit) {
    return begin(
        new Task<>(Executors.callable(task), last -> System.nanoTime() + unit.toNanos(delay)),
        unit.toNanos(first));
  }

  private synchronized <V> Task<V> begin(Task<V> task, long nanos) {
    if (isShutdown && !discards) {
      throw new RejectedExecutionException(name + " has been shut down");
    }
    plan(task, System.nanoTime() + Math.max(0, Math.min(nanos, Long.MAX_VALUE / 2)));
    return task;
  }

  private synchronized void plan(Task<?> task, long at) {
    task.at = at;
    long nanos = at - System.nanoTime();
    if (isShutdown || task.isCancelled()) {
      task.cancel(false);
    } else if (nanos <= 0) {
      enqueue(task);
    } else {
      delayed.add(task);
      task.alarm = TIMER.schedule(() -> ring(task), nanos, TimeUnit.NANOSECONDS);
    }
  }

  private synchronized void ring(Task<?> task) {
    if (delayed.remove(task)) {
      enqueue(task);
    }
  }

  private void enqueue(Task<?> task) {
    due.add(task);
    if (borrowed < atOnce) {
      WORKERS.execute(this::work);
      borrowed++;
    }
  }

  private void work() {
    Thread.currentThread().setName(name);
    for (Task<?> task = next(); task != null; task = next()) {
      task.run();
    }
    Thread.currentThread().setName(IDLE);
  }

  private synchronized @Nullable Task<?> next() {
    // An interrupt was meant for the task before.
    boolean unused = Thread.interrupted();
    Task<?> task = due.poll();
    if (task == null) {
      threads.remove(Thread.currentThread());
      borrowed--;
      notifyAll();
    } else {
      threads.add(Thread.currentThread());
    }
    return task;
  }

  /** Returns how many tasks are due and have not begun. */
  public synchronized int backlog() {
    return due.size();
  }

  /** Shuts it down, and cancels all that has not begun; what runs is not interrupted. */
  public synchronized void abandon() {
    shutdown();
    due.forEach(task -> task.cancel(false));
    due.clear();
  }

  @Override
  public synchronized void shutdown() {
    isShutdown = true;
    List.copyOf(delayed).forEach(task -> task.cancel(false));
    notifyAll();
  }

  @Override
  public synchronized List<Runnable> shutdownNow() {
    List<Runnable> dropped = List.copyOf(due);
    abandon();
    threads.forEach(Thread::interrupt);
    return dropped;
  }

  /**
   * Interrupts and waits, as {@link Workers#close(ExecutorService)} does. On Java 19 and later this
   * overrides the executor's own method, which does not interrupt and waits without a limit.
   */
  @Override
  public void close() {
    Workers.close(this);
  }

  @Override
  public String toString() {
    return name;
  }

  @Override
  public synchronized boolean isShutdown() {
    return isShutdown;
  }

  @Override
  public synchronized boolean isTerminated() {
    return isShutdown && borrowed == 0;
  }

  @Override
  public synchronized boolean awaitTermination(long timeout, TimeUnit unit)
      throws InterruptedException {
    long begun = System.nanoTime();
    for (long left = unit.toNanos(timeout);
        !isTerminated() && left > 0;
        left = unit.toNanos(timeout) - (System.nanoTime() - begun)) {
      TimeUnit.NANOSECONDS.timedWait(this, left);
    }
    return isTerminated();
  }

  private synchronized void forget(Task<?> task) {
    if (delayed.remove(task) && task.alarm != null) {
      task.alarm.cancel(false);
    }
  }

  private final class Task<V> extends FutureTask<V> implements ScheduledFuture<V> {
    /** Gives the time of the next run from that of the last. */
    private final @Nullable LongUnaryOperator again;

    private volatile long at;
    private @Nullable Future<?> alarm;

    Task(Callable<V> work, @Nullable LongUnaryOperator again) {
      super(work);
      this.again = again;
    }

    @Override
    public void run() {
      if (again == null) {
        super.run();
      } else if (isShutdown()) {
        cancel(false);
      } else if (runAndReset()) {
        plan(this, again.applyAsLong(at));
      }
    }

    @Override
    protected void done() {
      forget(this);
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(at - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    @Override
    public int compareTo(Delayed other) {
      return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
    }
  }
}
