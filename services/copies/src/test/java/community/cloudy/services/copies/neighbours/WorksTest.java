package community.cloudy.services.copies.neighbours;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.InstantSource;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

final class WorksTest {
  @Test
  void closingWaitsForTheWorkThatItStops() throws InterruptedException {
    Works works = new Works(InstantSource.system(), () -> {});
    Thread closer = Thread.currentThread();
    Semaphore begun = new Semaphore(0);
    Semaphore stopped = new Semaphore(0);
    Future<?> work =
        works.begin(
            () -> {
              begun.release();
              stopped.acquireUninterruptibly();
              while (closer.getState() == Thread.State.RUNNABLE) {
                Thread.onSpinWait();
              }
              throw new CancellationException();
            });
    begun.acquire();

    works.close(stopped::release);

    assertThat(work.isDone()).isTrue();
  }
}
