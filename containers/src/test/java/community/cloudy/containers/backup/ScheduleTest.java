package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ScheduleTest {
  private static final ZoneId ZONE = ZoneId.of("Europe/Madrid");
  private static final Instant SINCE = Instant.parse("2026-03-02T12:00:00Z");

  private static Schedule at(Optional<DayOfWeek> day) {
    return new Schedule("notes", day, LocalTime.of(3, 30), SINCE, Retention.USUAL);
  }

  private static boolean due(Schedule schedule, String last, String now) {
    Optional<Instant> before = Optional.of(last).filter(t -> !t.isEmpty()).map(Instant::parse);
    return schedule.isDue(before, Instant.parse(now), ZONE);
  }

  @Test
  void isDueOnceADay() {
    Schedule daily = at(Optional.empty());
    assertThat(due(daily, "", "2026-03-02T12:01:00Z")).isFalse();
    assertThat(due(daily, "", "2026-03-03T02:29:59Z")).isFalse();
    assertThat(due(daily, "", "2026-03-03T02:30:00Z")).isTrue();
    assertThat(due(daily, "2026-03-03T02:30:01Z", "2026-03-03T09:00:00Z")).isFalse();
    assertThat(due(daily, "2026-03-03T02:30:01Z", "2026-03-04T02:30:00Z")).isTrue();
  }

  @Test
  void makesUpForMissedRunsOnce() {
    Schedule daily = at(Optional.empty());
    assertThat(due(daily, "2026-03-03T02:30:01Z", "2026-03-09T18:00:00Z")).isTrue();
    assertThat(due(daily, "2026-03-09T18:00:01Z", "2026-03-09T18:10:00Z")).isFalse();
  }

  @Test
  void isNotHeldUpByAClockThatWasAhead() {
    Schedule daily = at(Optional.empty());
    assertThat(due(daily, "2034-03-03T02:30:01Z", "2026-03-09T18:00:00Z")).isTrue();
    assertThat(due(daily, "2026-03-09T18:00:01Z", "2026-03-09T18:10:00Z")).isFalse();
  }

  @Test
  void runsOnceADayByAClockThatIsYearsBehind() {
    Schedule daily = at(Optional.empty());
    assertThat(due(daily, "2026-03-03T02:30:01Z", "2002-03-09T18:00:00Z")).isTrue();
    assertThat(due(daily, "2002-03-09T18:00:01Z", "2002-03-09T18:10:00Z")).isFalse();
    assertThat(due(daily, "2002-03-09T18:00:01Z", "2002-03-10T18:10:00Z")).isTrue();
  }

  @Test
  void keepsToItsDayOfTheWeek() {
    Schedule weekly = at(Optional.of(DayOfWeek.SUNDAY));
    assertThat(due(weekly, "", "2026-03-07T23:00:00Z")).isFalse();
    assertThat(due(weekly, "", "2026-03-08T02:30:00Z")).isTrue();
    assertThat(due(weekly, "2026-03-08T02:31:00Z", "2026-03-14T23:00:00Z")).isFalse();
  }

  @Test
  void runsOnTheDayThatLacksItsHour() {
    Schedule gap =
        new Schedule("notes", Optional.empty(), LocalTime.of(2, 30), SINCE, Retention.USUAL);
    assertThat(due(gap, "2026-03-28T02:00:00Z", "2026-03-29T01:31:00Z")).isTrue();
  }

  @Test
  void keepsTheNewestOfEachPeriod() {
    List<Instant> backups = new ArrayList<>();
    for (Instant t = Instant.parse("2026-01-01T02:00:00Z");
        t.isBefore(Instant.parse("2026-07-01T00:00:00Z"));
        t = t.plusSeconds(12 * 3600)) {
      backups.add(t);
    }
    Set<Instant> gone = new Retention(3, 2, 4).superfluous(backups, ZoneId.of("UTC"));
    List<Instant> kept = new ArrayList<>(backups);
    kept.removeAll(gone);
    assertThat(kept)
        .extracting(Instant::toString)
        .containsExactly(
            "2026-03-31T14:00:00Z",
            "2026-04-30T14:00:00Z",
            "2026-05-31T14:00:00Z",
            "2026-06-28T14:00:00Z",
            "2026-06-28T14:00:00Z".replace("28", "29"),
            "2026-06-30T14:00:00Z");
  }

  @Test
  void alwaysKeepsTheNewest() {
    Instant only = Instant.parse("2020-01-01T00:00:00Z");
    assertThat(new Retention(0, 0, 0).superfluous(List.of(only, only.minusSeconds(1)), ZONE))
        .containsExactly(only.minusSeconds(1));
  }

  @Test
  void retentionGoesUpToAYearOfDaysFiveOfWeeksAndTenOfMonths() {
    assertThat(new Retention(366, 260, 120).superfluous(List.of(Instant.EPOCH), ZoneOffset.UTC))
        .isEmpty();
    assertThatThrownBy(() -> new Retention(367, 0, 0)).isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> new Retention(0, 261, 0)).isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> new Retention(0, 0, 121)).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void theNewestOfEachWeekIsKeptAlsoOverNewYear() {
    Instant monday = Instant.parse("2027-01-04T03:00:00Z");
    List<Instant> made =
        Stream.of(0, 1, 5, 8, 15).map(days -> monday.minus(Duration.ofDays(days))).toList();
    assertThat(new Retention(0, 3, 0).superfluous(made, ZoneOffset.UTC))
        .containsOnly(made.get(2), made.get(4));
  }
}
