package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalTime;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ScheduleFormatTest {
  private static boolean readsAsGivenUp(String problem, boolean gaveUp) {
    Schedule schedule =
        new Schedule("wiki", Optional.empty(), LocalTime.NOON, Instant.EPOCH, Retention.USUAL);
    Schedules.Entry entry = new Schedules.Entry(schedule, Optional.empty(), problem, true, gaveUp);
    return ScheduleFormat.parse(ScheduleFormat.json(Map.of("wiki", entry), Map.of()))
        .get(0)
        .entry()
        .gaveUp();
  }

  @Test
  void aBackupThatWasGivenUpIsKnownByItsFlagOrByWhatAReleaseStored() {
    String released =
        "The node went down during this backup three times. See whether it lacks memory or power.";

    assertThat(readsAsGivenUp("xyzzy", true)).isTrue();
    assertThat(readsAsGivenUp("xyzzy", false)).isFalse();
    assertThat(readsAsGivenUp(released, false)).isTrue();
  }
}
