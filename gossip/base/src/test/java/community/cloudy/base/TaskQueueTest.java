package community.cloudy.base;

import static java.util.concurrent.TimeUnit.DAYS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
final class TaskQueueTest {
  private final TaskQueue queue = TaskQueue.serial("one");
  private final CountDownLatch begun = new CountDownLatch(1);
  private final CountDownLatch mayEnd = new CountDownLatch(1);

  @AfterEach
  void end() {
    queue.shutdownNow();
  }

  private Future<Boolean> block() throws InterruptedException {
    Future<Boolean> blocked =
        queue.submit(
            () -> {
              begun.countDown();
              return mayEnd.await(1, DAYS);
            });
    begun.await();
    return blocked;
  }

  @Test
  void tasksKeepTheirOrderAndOneThatBlocksDelaysNoOtherOwner() throws Exception {
    Future<Boolean> blocked = block();
    List<Integer> done = new ArrayList<>();
    IntStream.range(0, 1000).forEach(i -> queue.execute(() -> done.add(i)));
    assertThat(
            TaskQueue.serial("other")
                .schedule(() -> Thread.currentThread().getName(), 1, MILLISECONDS)
                .get())
        .isEqualTo("other");
    assertThat(queue.backlog()).isEqualTo(1000);
    Future<?> later = queue.schedule(() -> {}, 1, DAYS);
    queue.shutdown();
    assertThat(queue.awaitTermination(1, MILLISECONDS)).isFalse();
    mayEnd.countDown();
    assertThat(queue.awaitTermination(1, DAYS)).isTrue();
    assertThat(blocked.get()).isTrue();
    assertThat(done).hasSize(1000).isSorted();
    assertThat(later).isCancelled();
  }

  @Test
  void aPeriodicTaskRepeatsUntilItFailsOrIsCancelled() throws Exception {
    CountDownLatch runs = new CountDownLatch(6);
    Future<?> failing = queue.scheduleAtFixedRate(() -> List.of().get(0), 0, 1, MILLISECONDS);
    Future<?> repeated = queue.scheduleWithFixedDelay(runs::countDown, 1, 1, MILLISECONDS);
    runs.await();
    assertThatThrownBy(failing::get).hasCauseInstanceOf(IndexOutOfBoundsException.class);
    assertThat(repeated.cancel(false)).isTrue();
    assertThat(queue.submit(queue::backlog).get()).isZero();
  }

  @Test
  void shutdownNowInterruptsItsOwnTaskAndNotWhoeverGetsTheThreadNext() throws Exception {
    Future<Boolean> blocked = block();
    Future<?> waiting = queue.schedule(() -> {}, 0, DAYS);
    queue.shutdownNow();
    assertThatThrownBy(blocked::get).hasCauseInstanceOf(InterruptedException.class);
    assertThat(waiting).isCancelled();
    assertThatThrownBy(() -> queue.execute(() -> {}))
        .isInstanceOf(RejectedExecutionException.class);

    TaskQueue other = queue.discarding();
    other.execute(() -> Thread.currentThread().interrupt());
    assertThat(other.submit(Thread::interrupted).get()).isFalse();
    other.shutdown();
    assertThat(other.schedule(() -> {}, 0, DAYS).isCancelled()).isTrue();
  }

  @Test
  void aParallelOneRunsSeveralAtOnce() throws Exception {
    TaskQueue two = TaskQueue.parallel("two", 2);
    Future<Boolean> first = two.submit(() -> mayEnd.await(1, DAYS));
    two.execute(mayEnd::countDown);
    assertThat(first.get()).isTrue();
  }

  /** Blocks a worker in a way that an interrupt does not end. */
  private Semaphore stick(ExecutorService workers) {
    Semaphore stuck = new Semaphore(0);
    Semaphore running = new Semaphore(0);
    workers.execute(
        () -> {
          running.release();
          stuck.acquireUninterruptibly();
        });
    running.acquireUninterruptibly();
    return stuck;
  }

  @Test
  void closeInterruptsAndWaitsAlsoForAnInterruptedCaller() throws Exception {
    Future<Boolean> blocked = block();
    Thread.currentThread().interrupt();

    Workers.close(queue, () -> {}, Duration.ofDays(1));

    assertThat(Thread.interrupted()).isTrue();
    assertThat(queue.isTerminated()).isTrue();
    assertThatThrownBy(blocked::get).hasCauseInstanceOf(InterruptedException.class);
  }

  @Test
  void closeUnblocksBeforeItWaitsAndCancelsWhatHasNotBegun() {
    ExecutorService plain = Executors.newSingleThreadExecutor();
    Semaphore stuck = stick(plain);
    Future<?> waiting = plain.submit(() -> {});

    Workers.close(plain, stuck::release, Duration.ofDays(1));

    assertThat(plain.isTerminated()).isTrue();
    assertThat(waiting.isCancelled()).isTrue();
  }

  @Test
  void aTaskThatClosesItsOwnExecutorDoesNotWaitForItself() throws Exception {
    for (ExecutorService workers : List.of(queue, Executors.newSingleThreadExecutor())) {
      workers.submit(() -> Workers.close(workers, () -> {}, Duration.ofDays(1))).get();
      assertThat(workers.isShutdown()).isTrue();
    }
  }

  @Test
  void anInnerStopKeepsTheOuterDeadlineAndALaterOneHasItsOwn() {
    List<Long> timeouts = new ArrayList<>();
    Runnable stop = () -> Workers.await("stuck", (timeout, unit) -> timeouts.add(timeout));

    Workers.underOneDeadline(
        Duration.ZERO,
        () -> {
          Workers.underOneDeadline(stop);
          stop.run();
        });
    stop.run();

    assertThat(timeouts).containsExactly(0L, 0L, Duration.ofSeconds(3).toNanos());
  }
}
