package community.cloudy.services.standin;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.services.spi.TestTally;
import community.cloudy.services.spi.carry.Doorway.Entry;
import community.cloudy.services.standin.Standing.State;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What each of two nodes does and says on the days that matter. */
final class SeatTest {
  private final Pair pair = new Pair();
  private final Box attic = pair.attic;
  private final Box cellar = pair.cellar;

  @BeforeEach
  void getReady() {
    pair.minutes(1);
    pair.write(attic);
    pair.minutes(16);
  }

  private static State state(Box box) {
    return Standing.of(box.seat).state();
  }

  private void open() {
    cellar.seat.wish(new Seat.Open("maria", false));
    pair.minutes(1);
    assertThat(pair.write(cellar)).isTrue();
  }

  @Test
  void theNeighbourIsReadyWithChangesOfTheLastQuarterOfAnHour() {
    assertThat(state(attic)).isEqualTo(State.READY);
    assertThat(Standing.of(attic.seat).restoreSeconds()).isPresent();
    assertThat(cellar.parcel.values()).containsExactly(Set.of(1));
    assertThat(cellar.runs).isFalse();
  }

  @Test
  void aBoxThatHasJustHeardOfTheTakeoverIsNotReady() {
    attic.off();
    open();
    attic.on();

    attic.seat.hear(Optional.of(cellar.seat.word("door")));

    assertThat(state(attic)).isEqualTo(State.CHANGING);
  }

  @Test
  void bothNoteTheAppInTheTally() {
    TestTally tally = new TestTally();
    Figures.note(List.of(Standing.of(attic.seat), Standing.of(cellar.seat)), tally);
    assertThat(tally.notes()).containsExactly("got APPS cellar 1", "gave APPS attic 1");
  }

  @Test
  void showsAfterHalfAnHourOfSilenceAndUntilTheBoxIsBack() {
    attic.off();
    pair.minutes(2);
    assertThat(Lodging.entry(cellar.seat)).isEqualTo(Entry.NONE);
    pair.minutes(27);
    assertThat(Lodging.entry(cellar.seat)).isEqualTo(Entry.PAGE);
    pair.minutes(1);
    assertThat(Lodging.entry(cellar.seat)).isEqualTo(Entry.READ);
    assertThat(cellar.data).containsExactly(1);
    assertThat(pair.write(cellar)).isFalse();

    attic.on();
    pair.minutes(1);

    assertThat(Lodging.entry(cellar.seat)).isEqualTo(Entry.NONE);
    assertThat(cellar.runs).isFalse();
    assertThat(attic.takesChanges()).isTrue();
  }

  @Test
  void aClockThatJumpsNeitherShowsEarlyNorMakesTheCopyOld() {
    attic.off();
    cellar.clockOff = Duration.ofDays(900);
    pair.minutes(20);
    assertThat(state(cellar)).isEqualTo(State.READY);
    pair.minutes(10);
    assertThat(state(cellar)).isEqualTo(State.SHOWN);
  }

  @Test
  void aWrongClockAtHomeDoesNotDateTheCopyAtTheNeighbours() {
    attic.clockOff = Duration.ofDays(-9000);
    pair.minutes(16);
    assertThat(Standing.of(cellar.seat).asOf().orElseThrow())
        .isBetween(pair.now.minus(Supply.BETWEEN_COPIES), pair.now);
    assertThat(state(attic)).isEqualTo(State.READY);
  }

  @Test
  void aFullDiskIsToldOnBothNodesAndTheStaleCopyIsNotShownButCanBeOpened() {
    cellar.isFull = true;
    pair.pass(Duration.ofHours(25));
    assertThat(Standing.of(attic.seat).problem()).contains("cellar: The disk is full.");
    assertThat(List.of(state(attic), state(cellar))).containsOnly(State.STALE);

    attic.off();
    cellar.isFull = false;
    pair.minutes(40);

    assertThat(Lodging.entry(cellar.seat)).isEqualTo(Entry.PAGE);
    assertThat(cellar.runs).isFalse();
    open();
  }

  @Test
  void theOwnerIsToldOfANeighbourThatIsGoneOrHasMadeAnEnd() {
    cellar.off();
    pair.pass(Duration.ofHours(23));
    assertThat(Standing.of(attic.seat).alert()).isEmpty();
    pair.pass(Duration.ofHours(2));
    assertThat(Standing.of(attic.seat).alert().orElseThrow().toString()).contains("too old");

    cellar.on();
    cellar.seat.ledger().change(it -> it.with(Pact.Consent.NO));
    pair.minutes(1);

    assertThat(Standing.of(attic.seat).alert().map(Object::toString))
        .contains("cellar does not stand in for pad.");
    assertThat(cellar.parcel).isEmpty();
    assertThat(cellar.data).isNull();
  }

  @Test
  void aBoxThatComesBackAsksFirstAndTakesTheNewerData() {
    attic.off();
    open();
    attic.on();
    for (int look = 0; look < 30 && !attic.takesChanges(); look++) {
      pair.pass(Seat.LOOK);
    }

    assertThat(attic.data).containsExactly(1, 2);
    assertThat(attic.backups.values()).containsExactly(Set.of(1));
    pair.minutes(1);
    assertThat(cellar.has("")).isFalse();
    assertThat(Standing.of(attic.seat).number()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void whereBothWereWrittenToAPersonChoosesAndTheOtherIsKeptAtHome(boolean own) {
    pair.isCut = true;
    open();
    pair.write(attic);
    pair.isCut = false;
    pair.minutes(1);
    assertThat(state(attic)).isEqualTo(State.TORN);
    assertThat(Standing.of(attic.seat).versions())
        .hasSize(2)
        .allMatch(it -> it.changed().isPresent());
    pair.minutes(90);
    assertThat(attic.runs).isFalse();
    assertThat(pair.write(cellar)).isTrue();

    attic.seat.wish(new Seat.Choose(own));
    pair.minutes(2);

    assertThat(attic.takesChanges()).isTrue();
    assertThat(attic.data).isEqualTo(own ? Set.of(1, 3) : Set.of(1, 2, 4));
    assertThat(attic.scheduledBackup).isEqualTo(attic.data);
    assertThat(Standing.of(attic.seat).kept().stream().map(attic.backups::get))
        .contains(own ? Set.of(1, 2, 4) : Set.of(1, 3));
  }

  @Test
  void withTheNeighbourDeadAsWellItStartsAfterTwoMinutesAndSaysSo() {
    attic.off();
    open();
    cellar.off();
    attic.on();
    pair.minutes(1);
    assertThat(state(attic)).isEqualTo(State.ASKING);
    assertThat(attic.runs).isFalse();
    pair.minutes(1);
    assertThat(state(attic)).isEqualTo(State.UNHEARD);
    assertThat(pair.write(attic)).isTrue();

    cellar.on();
    pair.minutes(1);

    assertThat(state(attic)).isEqualTo(State.TORN);
  }

  @Test
  void whatTheNeighbourTookAfterTheOwnerTookItBackComesHomeAsABackup() {
    attic.seat.move(true);
    pair.minutes(2);
    pair.isCut = true;
    attic.seat.wish(new Seat.Open("", false));
    pair.minutes(1);
    assertThat(pair.write(cellar)).isTrue();
    pair.isCut = false;
    pair.minutes(2);

    assertThat(cellar.takesChanges()).isFalse();
    assertThat(Pair.within(attic)).isEqualTo(pair.acknowledged);
  }

  @Test
  void aStolenBoxGetsNothingOfAnAppThatIsKept() {
    attic.off();
    open();
    cellar.seat.ledger().change(it -> it.with(Pact.Consent.KEPT));
    attic.on();
    pair.minutes(5);
    attic.seat.wish(new Seat.Open("", false));
    pair.minutes(30);

    assertThat(List.of(state(attic), state(cellar))).containsOnly(State.KEPT);
    assertThat(cellar.takesChanges()).isTrue();
    assertThat(cellar.seat.phase().follows())
        .as("so that an end at attic would be one here")
        .isFalse();
    assertThat(Pair.within(attic)).containsExactly(1);
    assertThat(attic.parcel.values()).allMatch(copy -> !copy.contains(2));
  }

  @Test
  void aBoxRestoredFromLastNightDoesNotReplaceTheNeighboursYoungerCopy() {
    String night = attic.pact();
    pair.write(attic);
    pair.minutes(16);
    attic.restored(night, Set.of(1));
    attic.on();
    pair.minutes(20);

    assertThat(Standing.of(attic.seat).kept().stream().map(attic.backups::get))
        .containsExactly(Set.of(1, 2));
  }

  @Test
  void anAppThatIsOnlyMovedIsNeitherCalledReadyNorShown() {
    List.of(attic, cellar)
        .forEach(
            box -> box.seat.ledger().change(it -> it.with(it.terms().with(Terms.Promise.NONE))));
    pair.minutes(1);
    assertThat(state(attic)).isEqualTo(State.MOVABLE);

    attic.off();
    pair.minutes(90);

    assertThat(Lodging.entry(cellar.seat)).isEqualTo(Entry.NONE);
  }

  @Test
  void anAppThatDoesNotComeUpThereRunsOnHere() {
    attic.seat.move(true);
    while (cellar.seat.phase() != Pact.Phase.STARTS) {
      pair.pass(Seat.LOOK);
    }
    cellar.isFull = true;
    pair.minutes(1);

    assertThat(attic.takesChanges()).isTrue();
    assertThat(Standing.of(attic.seat).problem())
        .contains("cellar did not take pad over. The disk is full.");

    cellar.isFull = false;
    pair.minutes(65);

    assertThat(Standing.of(attic.seat).problem()).isEmpty();
  }
}
