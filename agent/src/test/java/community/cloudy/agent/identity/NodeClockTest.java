package community.cloudy.agent.identity;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.agent.identity.NodeClock.Judge;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A box whose clock wakes up in any year. */
final class NodeClockTest {
  private static final Instant BEGIN = Instant.parse("2026-12-18T10:00:00Z");
  private static final Duration DAY = Duration.ofDays(1);

  @TempDir private Path folder;
  private Duration real = Duration.ZERO;
  private Duration wrong = Duration.ZERO;
  private boolean synced;
  private NodeClock clock;

  @BeforeEach
  void begin() {
    clock = start();
  }

  private NodeClock start() {
    return new NodeClock(
        folder.resolve("clock"), () -> now().plus(wrong), () -> real.toNanos(), shown -> synced);
  }

  private Instant now() {
    return BEGIN.plus(real);
  }

  /** The node is off for a while; then its clock is wrong by so much. */
  private void restart(Duration off, Duration error) {
    clock.close();
    real = real.plus(off);
    wrong = error;
    clock = start();
  }

  @Test
  void goesByNeighboursUntilTheClockIsSet() {
    restart(DAY, Duration.ofDays(-9000));
    clock.hear(Duration.ofDays(9000));
    real = real.plus(DAY);
    assertThat(clock.look())
        .isEqualTo(new NodeClock.Look(now(), now().plus(wrong), Judge.NEIGHBOURS));

    wrong = Duration.ZERO;
    assertThat(clock.look()).isEqualTo(new NodeClock.Look(now(), now(), Judge.CLOCK));
  }

  @ParameterizedTest
  @ValueSource(ints = {-9000, 4000})
  void believesNoNeighboursATimeThatItCannotBe(int days) {
    clock.hear(Duration.ofDays(days));

    assertThat(clock.instant()).isEqualTo(now());
  }

  @Test
  void countsAClockAfterYearsOffIfNeighboursAgree() {
    restart(Duration.ofDays(800), Duration.ZERO);
    clock.hear(Duration.ofSeconds(1));

    assertThat(clock.look()).isEqualTo(new NodeClock.Look(now(), now(), Judge.CLOCK));
  }

  @Test
  void followsAClockThatIsRight() {
    assertThat(clock.instant()).isEqualTo(now());
    restart(Duration.ofDays(200), Duration.ZERO);

    assertThat(clock.look()).isEqualTo(new NodeClock.Look(now(), now(), Judge.CLOCK));
  }

  @ParameterizedTest
  @ValueSource(ints = {8 * 365, 400, -24 * 365})
  void goesOnFromTheLastKnownTimeWhileTheClockCannotBeRight(int days) {
    restart(DAY, Duration.ofDays(days));
    real = real.plus(DAY);

    assertThat(clock.instant()).isEqualTo(now().minus(DAY));
    assertThat(clock.look().judge()).isEqualTo(days > 0 ? Judge.AHEAD : Judge.BEHIND);
    wrong = Duration.ZERO;
    assertThat(clock.instant()).isEqualTo(now());
  }

  @ParameterizedTest
  @ValueSource(ints = {8 * 365, 400, 100, 1, -1, -100, -24 * 365})
  void isRightAgainWhateverTheClockShowedForAMonth(int days) {
    for (int start = 0; start < 3; start++) {
      restart(Duration.ZERO, Duration.ofDays(days));
      real = real.plus(Duration.ofDays(10));
    }

    wrong = Duration.ZERO;
    assertThat(clock.instant()).isEqualTo(now());
    restart(Duration.ZERO, Duration.ZERO);
    assertThat(clock.instant()).isEqualTo(now());
  }

  @Test
  void isRightAgainThoughItsVeryFirstClockWasNot() throws IOException {
    Files.deleteIfExists(folder.resolve("clock"));
    wrong = Duration.ofDays(8 * 365);
    clock = start();

    restart(DAY, Duration.ZERO);

    assertThat(clock.instant()).isEqualTo(now());
  }

  @Test
  void comesToItsEndsWhereEachStartShowsTheSameTime() {
    Instant began = clock.instant();
    for (int start = 0; start < 10; start++) {
      restart(Duration.ZERO, Duration.between(now(), Instant.EPOCH));
      real = real.plus(Duration.ofHours(20));
    }

    assertThat(clock.instant()).isEqualTo(began.plus(Duration.ofHours(200)));
  }

  @Test
  void believesTheTimeService() {
    synced = true;
    restart(Duration.ofDays(3 * 365), Duration.ZERO);
    assertThat(clock.look()).isEqualTo(new NodeClock.Look(now(), now(), Judge.SERVICE));

    synced = false;
    restart(Duration.ZERO, Duration.ofDays(-1));
    assertThat(clock.instant()).isEqualTo(now());
  }

  @Test
  void runsForDurationsWhateverTheClockShows() {
    Instant began = clock.running().instant();
    wrong = Duration.ofDays(100);
    real = real.plus(DAY);

    assertThat(clock.running().instant()).isEqualTo(began.plus(DAY));
  }

  @Test
  void startsAfreshWhereTheFileIsDamaged() throws IOException {
    Files.writeString(folder.resolve("clock"), "yesterday\n");
    wrong = Duration.ofDays(8 * 365);

    assertThat(start().instant()).isEqualTo(now().plus(wrong));
  }
}
