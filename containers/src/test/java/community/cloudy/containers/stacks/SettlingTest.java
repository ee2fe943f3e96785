package community.cloudy.containers.stacks;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.ContainerHealth;
import community.cloudy.containers.engine.ContainerState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

final class SettlingTest {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private Instant now = START;
  private Optional<Duration> ready = Optional.empty();

  private Optional<Settling.Unwell> settle(Function<Duration, Container> container)
      throws InterruptedException {
    return new Settling(() -> now, this::pass)
        .await(
            () -> List.of(new ServiceState("web", List.of(container.apply(time())), true)),
            Duration.ofMinutes(2),
            Duration.ofSeconds(3),
            () -> ready = ready.or(() -> Optional.of(time())));
  }

  private void pass(Duration time) {
    now = now.plus(time);
    assertThat(time()).as("the wait ends").isLessThan(Duration.ofHours(4));
  }

  private Duration time() {
    return Duration.between(START, now);
  }

  private static Container container(ContainerState state, ContainerHealth.State health) {
    String status = state == ContainerState.EXITED ? "Exited (1) now" : "Up";
    return new Container(
        "id",
        "web",
        "image",
        "id",
        state,
        status,
        new ContainerHealth(health, ""),
        START,
        Map.of(),
        List.of(),
        List.of());
  }

  private static Container runs(ContainerHealth.State health) {
    return container(ContainerState.RUNNING, health);
  }

  @Test
  void aPausedServiceIsFailingWhateverItsLastCheckSaid() {
    for (ContainerHealth.State health : ContainerHealth.State.values()) {
      ServiceState paused =
          new ServiceState("web", List.of(container(ContainerState.PAUSED, health)), true);

      assertThat(paused.state()).isEqualTo(ServiceState.State.FAILING);
    }
  }

  @Test
  void aCheckThatHasNotDecidedIsWaitedForAsLongAsItTakes() throws Exception {
    Duration migration = Duration.ofHours(3);

    assertThat(
            settle(
                time ->
                    runs(
                        time.compareTo(migration) < 0
                            ? ContainerHealth.State.STARTING
                            : ContainerHealth.State.HEALTHY)))
        .isEmpty();

    assertThat(time()).isBetween(migration, migration.plusSeconds(1));
  }

  @Test
  void whatStartsAgainAndAgainIsNotWaitedForForEver() throws Exception {
    Optional<Settling.Unwell> bad =
        settle(
            time ->
                time.toSeconds() % 2 == 0
                    ? runs(ContainerHealth.State.STARTING)
                    : container(ContainerState.RESTARTING, ContainerHealth.State.NONE));

    assertThat(bad).hasValueSatisfying(why -> assertThat(why.reason()).contains("after 120 s"));
  }

  @Test
  void whatHasNoCheckIsThereAtOnceAndWatchedForAWhile() throws Exception {
    assertThat(settle(time -> runs(ContainerHealth.State.NONE))).isEmpty();

    assertThat(ready)
        .hasValueSatisfying(when -> assertThat(when).isLessThan(Duration.ofSeconds(1)));
    assertThat(time()).isGreaterThanOrEqualTo(Duration.ofSeconds(3));
  }

  @Test
  void whatEndsWhileItIsWatchedIsNotWell() throws Exception {
    Optional<Settling.Unwell> bad =
        settle(
            time ->
                time.toSeconds() < 2
                    ? runs(ContainerHealth.State.NONE)
                    : container(ContainerState.EXITED, ContainerHealth.State.NONE));

    assertThat(bad)
        .hasValueSatisfying(why -> assertThat(why.reason()).contains("web is exited (1)"));
  }

  @Test
  void whatHasEndedOrIsUnhealthyFailsAtOnce() throws Exception {
    for (Container lost :
        List.of(
            container(ContainerState.EXITED, ContainerHealth.State.HEALTHY),
            runs(ContainerHealth.State.UNHEALTHY))) {
      assertThat(settle(time -> lost).flatMap(Settling.Unwell::container)).contains(lost);
      assertThat(time()).isZero();
    }
  }

  @Test
  void whatNeverStartsFailsWhenThePatienceEnds() throws Exception {
    assertThat(settle(time -> container(ContainerState.CREATED, ContainerHealth.State.NONE)))
        .isPresent();
    assertThat(time()).hasMinutes(2);
  }

  @Test
  void whatRunsAtOneLookOnlyIsNeverReady() throws Exception {
    settle(
        time ->
            container(
                time.isZero() ? ContainerState.RUNNING : ContainerState.EXITED,
                ContainerHealth.State.NONE));
    assertThat(ready).isEmpty();
  }

  @Test
  void theFailureNamesTheReplicaThatIsNotWell() throws Exception {
    Container bad = runs(ContainerHealth.State.UNHEALTHY);
    var web = new ServiceState("web", List.of(runs(ContainerHealth.State.HEALTHY), bad), true);
    var why =
        new Settling(() -> now, this::pass)
            .await(() -> List.of(web), Duration.ZERO, Duration.ZERO, () -> {});
    assertThat(why.flatMap(Settling.Unwell::container)).contains(bad);
  }
}
