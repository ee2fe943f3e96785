package community.cloudy.agent.timing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ActivityTest {
  private record Planned(long second, Runnable task) {}

  private final List<Planned> planned = new ArrayList<>();
  private final List<Long> runs = new ArrayList<>();
  private long second;
  private final Activity activity = new Activity(() -> TimeUnit.SECONDS.toNanos(second));

  /** Runs cancelled tasks too, as a real timer does with one that has just left its queue. */
  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(0) {
        @Override
        public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
          planned.add(new Planned(second + Math.max(0, unit.toSeconds(delay)), task));
          return super.schedule(() -> {}, 1, TimeUnit.DAYS);
        }
      };

  @AfterEach
  void endTimer() {
    timer.shutdownNow();
  }

  private Runnable follow(BooleanSupplier work) {
    BooleanSupplier noted = () -> runs.add(second) && work.getAsBoolean();
    return activity.follow(timer, Duration.ZERO, Duration.ofSeconds(10), noted, "test");
  }

  private void runUntil(long end) {
    for (; second < end; second++) {
      List<Planned> due = planned.stream().filter(it -> it.second() <= second).toList();
      planned.removeAll(due);
      due.forEach(it -> it.task().run());
    }
  }

  @Test
  void settledWorkSleepsOnAnIdleNodeUntilSomethingChanges() {
    var unused = follow(() -> true);
    runUntil(105);
    activity.changed();
    runUntil(170);

    assertThat(runs).containsExactly(0L, 10L, 20L, 30L, 60L, 90L, 105L, 115L, 125L, 135L, 165L);
  }

  @Test
  void manyChangesDoNotShortenThePause() {
    var unused = follow(() -> true);
    runUntil(61);
    while (second < 85) {
      activity.changed();
      runUntil(second + 1);
    }

    assertThat(runs).endsWith(60L, 70L, 80L);
  }

  @Test
  void aChangeDuringARunIsNotSleptThrough() {
    var unused =
        follow(
            () -> {
              if (second == 60) {
                activity.changed();
              }
              return true;
            });
    runUntil(75);

    assertThat(runs).endsWith(60L, 70L);
  }

  @Test
  void workThatWaitsOrFailsKeepsItsPause() {
    var unused = follow(() -> second < 45 ? false : List.of().get(0) != null);
    runUntil(71);

    assertThat(runs).containsExactly(0L, 10L, 20L, 30L, 40L, 50L, 60L, 70L);
  }

  @Test
  void endedWorkIsNotWoken() {
    Runnable end = follow(() -> true);
    runUntil(45);
    end.run();
    activity.changed();
    runUntil(200);

    assertThat(runs).endsWith(30L);
  }
}
