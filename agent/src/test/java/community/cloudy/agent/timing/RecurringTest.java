package community.cloudy.agent.timing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

final class RecurringTest {
  @Test
  void workGoesOnAfterAnError() throws InterruptedException {
    CountDownLatch runs = new CountDownLatch(2);
    ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
    Runnable work =
        () -> {
          runs.countDown();
          throw new StackOverflowError();
        };
    try {
      var unused =
          Recurring.begin(
              timer, Duration.ZERO, Duration.ofMillis(1), work, NOPLogger.NOP_LOGGER, "work");

      assertThat(runs.await(60, TimeUnit.SECONDS)).isTrue();
    } finally {
      timer.shutdownNow();
    }
  }
}
