package community.cloudy.services.copies.neighbours;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which copies go, and which never. */
final class ThinningTest {
  private static final Instant NOW = Instant.parse("2026-09-20T12:00:00Z");
  private static final Duration DAY = Duration.ofDays(1);

  private final List<Snapshot> all = new ArrayList<>();

  private Snapshot arrives(String what, Instant made) {
    int number = all.size() + 1;
    Snapshot copy = new Snapshot("id" + number, what, "attic", made, number, what, 0);
    all.add(copy);
    return copy;
  }

  private List<Snapshot> superfluous(String... here) {
    return new Thinning(all, NOW, Map.of()).superfluous(Set.of(here));
  }

  @Test
  void keepsDaysWeeksAndMonths() {
    for (int day = 300; day >= 0; day--) {
      arrives("stacks/wiki", NOW.minus(DAY.multipliedBy(day)));
    }

    assertThat(all.size() - superfluous("wiki").size()).isBetween(10, 17);
    assertThat(superfluous("wiki")).doesNotContain(all.get(300), all.get(294));
  }

  @Test
  void theLastThatArrivedStaysAndADayToComeWaits() {
    Snapshot ahead = arrives("node", NOW.plus(DAY.multipliedBy(45)));
    Snapshot first = arrives("node", NOW.minus(Duration.ofHours(2)));
    Snapshot again = arrives("node", NOW.minus(Duration.ofHours(2)));
    Snapshot last = arrives("node", Instant.EPOCH);

    assertThat(superfluous()).containsExactly(first).doesNotContain(ahead, again, last);
  }

  @Test
  void withAClockThatStandsAtItsBeginningNothingGoes() {
    for (int day = 30; day >= 0; day--) {
      arrives("node", NOW.minus(DAY.multipliedBy(day)));
    }

    assertThat(new Thinning(all, Instant.EPOCH, Map.of()).superfluous(Set.of("wiki"))).isEmpty();
  }

  private void livesOn(int months) {
    for (int month = months; month > 0; month--) {
      arrives("node", NOW.minus(Duration.ofDays(30L * month - 15)));
    }
  }

  @Test
  void copiesOfAStackThatIsLongGoneEnd() {
    Snapshot wiki = arrives("stacks/wiki", NOW.minus(DAY.multipliedBy(230)));
    livesOn(7);

    assertThat(superfluous("garden")).containsExactly(wiki);
    assertThat(superfluous("garden", "wiki")).isEmpty();
    assertThat(superfluous()).as("a node without its engine").isEmpty();
  }

  @Test
  void aBoxThatWasOffForAYearKeepsAll() {
    arrives("stacks/wiki", NOW.minus(DAY.multipliedBy(400)));
    arrives("node", NOW.minus(DAY.multipliedBy(400)));
    arrives("node", NOW);

    assertThat(superfluous("garden")).isEmpty();
  }

  @Test
  void forWantOfRoomTheOlderHalfGoesButTheNewestOfNothing() {
    Snapshot wiki = arrives("stacks/wiki", NOW);
    Snapshot first = arrives("node", NOW);
    Snapshot second = arrives("node", NOW);
    Snapshot third = arrives("node", NOW);
    Snapshot last = arrives("node", NOW);

    assertThat(new Thinning(all, NOW, Map.of()).older())
        .containsExactly(first, second)
        .doesNotContain(wiki, third, last);
  }

  @Test
  void copiesOfTheEmptinessPushOutNoGoodOne() {
    for (int day = 300; day >= 0; day--) {
      arrives("stacks/wiki", NOW.minus(DAY.multipliedBy(day)));
    }
    Snapshot lastGood = all.get(20);
    Thinning thinning = new Thinning(all, NOW, Map.of("stacks/wiki", lastGood.made()));

    assertThat(superfluous("wiki")).as("by their dates alone").contains(lastGood);
    assertThat(thinning.superfluous(Set.of("wiki")))
        .doesNotContainAnyElementsOf(all.subList(14, 21))
        .contains(all.get(21));
    assertThat(thinning.older()).contains(all.get(21)).doesNotContain(lastGood);
  }
}
