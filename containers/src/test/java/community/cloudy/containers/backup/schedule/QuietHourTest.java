package community.cloudy.containers.backup.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class QuietHourTest {
  private static List<LocalTime> times(int seed, int count) {
    Random random = new Random(seed);
    List<LocalTime> taken = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      taken.add(QuietHour.choose(taken, random));
    }
    return taken;
  }

  @Test
  void isAtNightAndAQuarterOfAnHourFromTheNodesOthers() {
    List<LocalTime> taken = times(1, 6);
    taken.sort(null);
    assertThat(taken)
        .allMatch(time -> !time.isBefore(LocalTime.of(1, 0)) && time.isBefore(LocalTime.of(5, 0)));
    for (int i = 1; i < taken.size(); i++) {
      assertThat(Duration.between(taken.get(i - 1), taken.get(i)))
          .isGreaterThanOrEqualTo(Duration.ofMinutes(15));
    }
  }

  @Test
  void isAnotherOnEachStackOfAFullNode() {
    assertThat(times(2, 100)).doesNotHaveDuplicates();
    assertThat(times(2, 300)).hasSize(300);
  }

  @Test
  void differsFromNodeToNode() {
    Set<LocalTime> village = new HashSet<>();
    for (int node = 0; node < 40; node++) {
      village.addAll(times(node, 1));
    }
    assertThat(village).hasSizeGreaterThan(30);
  }
}
