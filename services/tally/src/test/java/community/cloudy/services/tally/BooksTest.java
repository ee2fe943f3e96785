package community.cloudy.services.tally;

import static community.cloudy.services.spi.Tally.Kind.APPS;
import static community.cloudy.services.spi.Tally.Kind.BYTES;
import static community.cloudy.services.spi.Tally.Kind.ROOM;
import static community.cloudy.services.tally.Village.MONTH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.base.SafeFile;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.services.tally.Sums.TallyAmounts;
import community.cloudy.services.tally.Sums.TallyLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A village's months, look by look. */
final class BooksTest {
  @TempDir private Path folder;
  private Village village;

  @BeforeEach
  void build() throws IOException {
    village = new Village(folder);
    village.start("attic", "barn", "cellar");
    village.look(1);
  }

  @AfterEach
  void end() {
    village.close();
  }

  private TallyAmounts cellar(YearMonth month) {
    return village.total("barn", "cellar", month).agreed();
  }

  @Test
  void aThirdNodeReadsTheSumOfAFlowAndTheHighestOfALevelAlsoWhileBothAreOff() throws IOException {
    for (long amount : List.of(2L, 5L, 3L)) {
      village.give("cellar", "attic", ROOM, amount * 100);
      village.give("cellar", "attic", BYTES, amount * 10);
      village.give("cellar", "attic", APPS, amount);
    }
    village.give("cellar", "barn", ROOM, 7);
    village.look(10);
    List.of("attic", "barn", "cellar").forEach(village::stop);
    village.start("barn");

    assertThat(cellar(MONTH)).isEqualTo(new TallyAmounts(507, 100, 5));
    assertThat(village.total("barn", "attic").agreed()).isEqualTo(new TallyAmounts(0, 0, 0));
  }

  @Test
  void theLowerCountCountsAndWhatOneSideSaysIsShownAsThat() {
    village.give("cellar", "attic", BYTES, 70);
    village.context("cellar").tally().gave(BYTES, "attic", 30);
    village.context("cellar").tally().gave(ROOM, "mill", 500);
    village.context("barn").tally().got(APPS, "cellar", 1);
    village.look(10);

    assertThat(cellar(MONTH)).isEqualTo(new TallyAmounts(0, 70, 0));
    assertThat(village.total("barn", "cellar").claimed()).isEqualTo(new TallyAmounts(500, 30, 0));
    assertThat(village.at("attic").lines("cellar", Optional.empty()).lines())
        .containsExactly(
            new TallyLine("cellar", "attic", BYTES, 100, 70, 70),
            new TallyLine("cellar", "barn", APPS, 0, 1, 0),
            new TallyLine("cellar", "mill", ROOM, 500, 0, 0));
  }

  @Test
  void aCountThatGrowsIsSignedOnceAnHour() {
    village.give("cellar", "attic", BYTES, 1);
    village.look(5);
    double signed = village.at("cellar").status().metrics().get("signed_total");
    for (int i = 0; i < Books.SIGN; i++) {
      village.give("cellar", "attic", BYTES, 1);
      village.look(1);
    }

    assertThat(village.at("cellar").status().metrics()).containsEntry("signed_total", signed + 1);
  }

  @Test
  void aPowerCutCostsNoMoreThanTheLastMinutes() throws IOException {
    village.give("cellar", "attic", BYTES, 1);
    village.look(5);
    village.give("cellar", "attic", BYTES, 10);
    village.look(Books.SAVE);
    village.give("cellar", "attic", BYTES, 100);
    village.cutPower("cellar");
    village.start("cellar");
    village.settle();

    assertThat(cellar(MONTH).bytes()).isEqualTo(11);
  }

  @Test
  void aBoxThatHasLostItsFolderGoesOnFromWhatItHadSigned() throws IOException {
    village.give("cellar", "attic", BYTES, 40);
    village.look(10);
    village.stop("cellar");
    SafeFile.deleteTree(folder.resolve("cellar"));
    village.start("cellar");
    village.look(3);
    village.give("cellar", "attic", BYTES, 2);
    village.settle();

    assertThat(cellar(MONTH).bytes()).isEqualTo(42);
  }

  @Test
  void aMonthIsSignedWholeAtItsEndAndTheNextBeginsAtNothing() {
    village.give("cellar", "attic", BYTES, 1);
    village.look(5);
    village.give("cellar", "attic", BYTES, 10);
    village.month(MONTH.plusMonths(1));
    village.look(2);
    village.give("cellar", "attic", BYTES, 100);
    village.settle();

    assertThat(cellar(MONTH).bytes()).isEqualTo(11);
    assertThat(cellar(MONTH.plusMonths(1)).bytes()).isEqualTo(100);
  }

  @Test
  void aYearIsKeptAndAWrongClockDoesNotTakeIt() {
    List.of("attic", "cellar").forEach(village::stop);
    for (int i = 0; i <= 20; i++) {
      village.month(MONTH.plusMonths(i));
      village.look(1);
    }
    assertThat(village.at("barn").totals(Optional.empty()).months()).hasSize(Shelf.MONTHS);

    village.clock("barn", MONTH.plusYears(30));
    village.look(3);
    village.mendClocks();
    village.look(1);

    assertThat(village.at("barn").totals(Optional.empty()).months())
        .hasSize(Shelf.MONTHS - 1)
        .startsWith(MONTH.plusMonths(20).toString());
  }

  @Test
  void boxesWithWrongClocksCountIntoTheMonthOfTheOthers() throws IOException {
    village.clock("cellar", MONTH.plusYears(5));
    village.clock("mill", YearMonth.of(1970, 1));
    village.start("mill");
    village.give("cellar", "mill", BYTES, 9);
    village.look(20);

    assertThat(cellar(MONTH).bytes()).isEqualTo(9);
  }

  @Test
  void uptimeIsWhatTheOthersHaveSeen() throws IOException {
    village.look(Books.SIGN / 2);
    village.stop("cellar");
    village.look(Books.SIGN / 2 + 10);
    village.start("cellar");
    village.look(5);

    assertThat(village.total("cellar", "cellar").uptime().orElseThrow()).isBetween(0.45, 0.55);
    assertThat(village.total("cellar", "cellar").witnesses()).isEqualTo(2);
    assertThat(village.total("cellar", "attic").uptime()).contains(1.0);
  }

  @Test
  void aFileThatIsDamagedIsFetchedAgain() throws IOException {
    village.give("cellar", "attic", BYTES, 9);
    village.look(10);
    village.stop("barn");
    try (Stream<Path> files = Files.list(folder.resolve("barn/statements/" + MONTH))) {
      for (Path file : files.toList()) {
        Files.write(file, new byte[100]);
      }
    }
    village.start("barn");
    village.look(1);

    assertThat(cellar(MONTH).bytes()).isEqualTo(9);
  }

  @Test
  void whatIsNoMonthOrNodeIsRefused() {
    Books barn = village.at("barn");

    assertThatThrownBy(() -> barn.totals(Optional.of("../x"))).hasMessageContaining("2026-12");
    assertThatThrownBy(() -> barn.lines("mill", Optional.empty()))
        .hasMessageContaining("no usage figures for the node");
  }

  @Test
  void aModuleWhoseWorkHasStoppedDoesNotStayOk() {
    village.context("attic").ageResults(Duration.ofHours(1));
    assertThat(village.at("attic").status().health().state()).isEqualTo(Health.State.UNKNOWN);
    village.look(1);
    assertThat(village.at("attic").status().health().state()).isEqualTo(Health.State.OK);
  }
}
