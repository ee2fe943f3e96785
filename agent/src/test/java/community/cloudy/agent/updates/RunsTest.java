package community.cloudy.agent.updates;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.agent.updates.Runs.Look;
import community.cloudy.agent.updates.Runs.Program;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RunsTest {
  private static final Program OLD = new Program("notes", "near/notes", "1.0");
  private static final Program NEW = new Program("notes", "near/notes", "1.1");

  private static Runs ran(Runs before, Program program, Look look, int hours) {
    Runs runs = before;
    for (int i = 0; i < hours; i++) {
      runs = runs.after(Map.of(program, look));
    }
    return runs;
  }

  private static Trial heard(Program program, Runs... neighbours) {
    return Trial.of(program, Stream.of(neighbours).map(Runs::lines).toList());
  }

  @Test
  void aWeekIsOfHoursInWhichItWasWell() {
    Runs runs = ran(ran(Runs.NONE, NEW, Look.WELL, 167), NEW, Look.IDLE, 500);

    assertThat(heard(NEW, runs)).isEqualTo(new Trial(1, 0, 0));
    assertThat(heard(NEW, ran(runs, NEW, Look.WELL, 1))).isEqualTo(new Trial(1, 1, 0));
    assertThat(heard(OLD, runs)).isEqualTo(new Trial(0, 0, 0));
  }

  @Test
  void goingBackIsToldUntilItIsTriedAgainAndGoingOnIsNot() {
    Runs on = ran(ran(Runs.NONE, OLD, Look.WELL, 200), NEW, Look.WELL, 200);
    Runs back = ran(on, OLD, Look.WELL, 1);

    assertThat(heard(OLD, on, back)).isEqualTo(new Trial(2, 2, 0));
    assertThat(heard(NEW, on, back)).isEqualTo(new Trial(1, 1, 1));
    assertThat(heard(NEW, ran(back, NEW, Look.WELL, 1))).isEqualTo(new Trial(1, 0, 0));
  }

  @Test
  void troubleCountsFromTheSecondLookAndOutlivesTheStack() {
    Runs once = ran(Runs.NONE, NEW, Look.ILL, 1);
    Runs twice = ran(once, NEW, Look.ILL, 1);

    assertThat(heard(NEW, once, ran(twice, NEW, Look.WELL, 1)).failed()).isZero();
    assertThat(heard(NEW, twice, twice.after(Map.of()), once.after(Map.of())))
        .isEqualTo(new Trial(0, 0, 2));
  }

  @Test
  void aNodeCountsOnceWhateverItSays() {
    String word = Trial.word(NEW, 30, false);

    assertThat(
            Trial.of(
                NEW,
                List.of(Map.of("runs0", word + " " + word, "x", word), Map.of("runs0", "?! :9"))))
        .isEqualTo(new Trial(1, 1, 0));
  }

  @Test
  void whatIsToldStaysShortAndNamesNothing() {
    Runs runs =
        Runs.NONE.after(
            IntStream.range(0, 200)
                .boxed()
                .collect(
                    Collectors.toMap(
                        i -> new Program("marias-" + i, "near/notes", "1." + i), i -> Look.WELL)));

    assertThat(runs.lines().toString()).hasSizeLessThan(600).doesNotContain("maria", "notes");
  }

  /** Two take it at once, eight when others have tried it. */
  @ParameterizedTest
  @CsvSource({"24,2", "144,2", "9999,10"})
  void ofTenNodesAReleaseThatFailsReachesTwoAndAGoodOneAll(int failsAfter, int reached) {
    Runs[] nodes = Collections.nCopies(10, ran(Runs.NONE, OLD, Look.WELL, 1)).toArray(Runs[]::new);
    int[] hours = new int[10];
    for (int hour = 0; hour < 30 * 24; hour++) {
      boolean isProven = heard(NEW, nodes).isProven();
      for (int i = 0; i < 10; i++) {
        hours[i] += i < 2 || hours[i] > 0 || isProven ? 1 : 0;
        nodes[i] =
            ran(
                nodes[i],
                hours[i] > 0 ? NEW : OLD,
                hours[i] > failsAfter ? Look.ILL : Look.WELL,
                1);
      }
    }

    assertThat(IntStream.of(hours).filter(it -> it > 0)).hasSize(reached);
  }
}
