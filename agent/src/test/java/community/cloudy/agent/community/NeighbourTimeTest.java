package community.cloudy.agent.community;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NeighbourTimeTest {
  /** Hours by which each says that this clock is behind; a star for who has a time service. */
  @ParameterizedTest
  @CsvSource({
    "9 9 9 9, false, 9",
    "9 9 9 5000, false, 9",
    "9 9, true, 9",
    "0 0 0 5000, true, 0",
    "9, false,",
    "0 5000, true,",
    "9 5000, false,",
    "9 9 5000 5000, false,",
    "9 9 0, true,",
    "-9 -9 -9, true,",
    "-9* -9 -9, true,",
    "-9* -9* -9, true, -9",
    "-9 -9, false, -9"
  })
  void twoAndMostMustAgreeAndOnlyTimeServicesPutAClockBack(
      String said, boolean counts, Long hours) {
    List<NeighbourTime.Vote> votes =
        Stream.of(said.split(" "))
            .map(
                it ->
                    new NeighbourTime.Vote(
                        Duration.ofHours(Long.parseLong(it.replace("*", ""))), it.endsWith("*")))
            .toList();

    assertThat(NeighbourTime.agreed(votes, counts))
        .isEqualTo(Optional.ofNullable(hours).map(Duration::ofHours));
  }
}
