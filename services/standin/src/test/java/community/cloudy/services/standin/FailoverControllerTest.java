package community.cloudy.services.standin;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.services.spi.TestTally;
import community.cloudy.services.spi.carry.Apps;
import community.cloudy.services.spi.carry.Doorway.Entry;
import community.cloudy.services.standin.SharedAppStatus.State;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What primary and standby do and report in failover, failback, switchover and divergence. */
final class FailoverControllerTest {
  private final FakeNodePair pair = new FakeNodePair();
  private final FakeNode attic = pair.attic;
  private final FakeNode cellar = pair.cellar;

  @BeforeEach
  void getReady() {
    pair.minutes(1);
    pair.write(attic);
    pair.minutes(16);
  }

  private static State state(FakeNode box) {
    return SharedAppStatus.of(box.controller).state();
  }

  private void promoteStandby() {
    cellar.controller.submit(new FailoverController.Promote("maria", false));
    pair.minutes(1);
    assertThat(pair.write(cellar)).isTrue();
  }

  @Test
  void theStandbyIsReadyWithChangesOfTheLastQuarterOfAnHour() {
    assertThat(state(attic)).isEqualTo(State.READY);
    assertThat(SharedAppStatus.of(attic.controller).restoreSeconds()).isPresent();
    assertThat(cellar.parcel.values()).containsExactly(Set.of(1));
    assertThat(cellar.runs).isFalse();
  }

  @Test
  void aPrimaryThatHasJustLearnedOfThePromotionIsNotReady() {
    attic.off();
    promoteStandby();
    attic.on();

    attic.controller.onHeartbeat(Optional.of(cellar.controller.ownStatus("door")));

    assertThat(state(attic)).isEqualTo(State.CHANGING);
  }

  @Test
  void bothNoteTheAppInTheTally() {
    TestTally tally = new TestTally();
    FailoverMetrics.addToTally(
        List.of(SharedAppStatus.of(attic.controller), SharedAppStatus.of(cellar.controller)),
        tally);
    assertThat(tally.notes()).containsExactly("got APPS cellar 1", "gave APPS attic 1");
  }

  @Test
  void servesReadOnlyAfterHalfAnHourOfSilenceUntilThePrimaryIsBack() {
    attic.off();
    pair.minutes(2);
    assertThat(FailoverRouting.entry(cellar.controller)).isEqualTo(Entry.NONE);
    pair.minutes(27);
    assertThat(FailoverRouting.entry(cellar.controller)).isEqualTo(Entry.PAGE);
    pair.minutes(1);
    assertThat(FailoverRouting.entry(cellar.controller)).isEqualTo(Entry.READ);
    assertThat(cellar.data).containsExactly(1);
    assertThat(pair.write(cellar)).isFalse();

    attic.on();
    pair.minutes(1);

    assertThat(FailoverRouting.entry(cellar.controller)).isEqualTo(Entry.NONE);
    assertThat(cellar.runs).isFalse();
    assertThat(attic.acceptsWrites()).isTrue();
  }

  @Test
  void aClockJumpNeitherFailsOverEarlyNorAgesTheReplica() {
    attic.off();
    cellar.clockOffset = Duration.ofDays(900);
    pair.minutes(20);
    assertThat(state(cellar)).isEqualTo(State.READY);
    pair.minutes(10);
    assertThat(state(cellar)).isEqualTo(State.SHOWN);
  }

  @Test
  void aWrongClockOnThePrimaryDoesNotMisdateTheStandbysReplica() {
    attic.clockOffset = Duration.ofDays(-9000);
    pair.minutes(16);
    assertThat(SharedAppStatus.of(cellar.controller).asOf().orElseThrow())
        .isBetween(pair.now.minus(ReplicaPublisher.REPLICATION_INTERVAL), pair.now);
    assertThat(state(attic)).isEqualTo(State.READY);
  }

  @Test
  void aFullDiskIsReportedOnBothNodesAndTheStaleReplicaIsNotServedButCanBePromoted() {
    cellar.isFull = true;
    pair.pass(Duration.ofHours(25));
    assertThat(SharedAppStatus.of(attic.controller).problem())
        .contains("cellar: The disk is full.");
    assertThat(List.of(state(attic), state(cellar))).containsOnly(State.STALE);

    attic.off();
    cellar.isFull = false;
    pair.minutes(40);

    assertThat(FailoverRouting.entry(cellar.controller)).isEqualTo(Entry.PAGE);
    assertThat(cellar.runs).isFalse();
    promoteStandby();
  }

  @Test
  void theOwnerIsAlertedIfTheStandbyIsGoneOrHasEndedTheAgreement() {
    cellar.off();
    pair.pass(Duration.ofHours(23));
    assertThat(SharedAppStatus.of(attic.controller).alert()).isEmpty();
    pair.pass(Duration.ofHours(2));
    assertThat(SharedAppStatus.of(attic.controller).alert().orElseThrow().toString())
        .contains("too old");

    cellar.on();
    cellar.controller.stateStore().change(it -> it.with(FailoverState.Consent.NO));
    pair.minutes(1);

    assertThat(SharedAppStatus.of(attic.controller).alert().map(Object::toString))
        .contains("cellar is not a standby for pad.");
    assertThat(cellar.parcel).isEmpty();
    assertThat(cellar.data).isNull();
  }

  @Test
  void aReturningPrimaryAsksFirstAndFailsBackWithTheNewerData() {
    attic.off();
    promoteStandby();
    attic.on();
    for (int tick = 0; tick < 30 && !attic.acceptsWrites(); tick++) {
      pair.pass(FailoverController.TICK);
    }

    assertThat(attic.data).containsExactly(1, 2);
    assertThat(attic.backups.values()).containsExactly(Set.of(1));
    pair.minutes(1);
    assertThat(cellar.has("")).isFalse();
    assertThat(SharedAppStatus.of(attic.controller).number()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void afterDivergenceAPersonChoosesAndThePrimaryBacksUpTheRejectedSide(boolean own) {
    pair.isPartitioned = true;
    promoteStandby();
    pair.write(attic);
    pair.isPartitioned = false;
    pair.minutes(1);
    assertThat(state(attic)).isEqualTo(State.TORN);
    assertThat(SharedAppStatus.of(attic.controller).versions())
        .hasSize(2)
        .allMatch(it -> it.changed().isPresent());
    pair.minutes(90);
    assertThat(attic.runs).isFalse();
    assertThat(pair.write(cellar)).isTrue();

    attic.controller.submit(new FailoverController.ResolveDivergence(own));
    pair.minutes(2);

    assertThat(attic.acceptsWrites()).isTrue();
    assertThat(attic.data).isEqualTo(own ? Set.of(1, 3) : Set.of(1, 2, 4));
    assertThat(attic.scheduledBackup).isEqualTo(attic.data);
    assertThat(SharedAppStatus.of(attic.controller).kept().stream().map(attic.backups::get))
        .contains(own ? Set.of(1, 2, 4) : Set.of(1, 3));
  }

  @Test
  void withTheStandbyDownThePrimaryStartsAfterTwoMinutesAndSaysSo() {
    attic.off();
    promoteStandby();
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
  void writesOnTheStandbyAfterAForcedFailbackBecomeABackupOnThePrimary() {
    attic.controller.requestSwitchover(true);
    pair.minutes(2);
    pair.isPartitioned = true;
    attic.controller.submit(new FailoverController.Promote("", false));
    pair.minutes(1);
    assertThat(pair.write(cellar)).isTrue();
    pair.isPartitioned = false;
    pair.minutes(2);

    assertThat(cellar.acceptsWrites()).isFalse();
    assertThat(FakeNodePair.within(attic)).isEqualTo(pair.acknowledged);
  }

  @Test
  void aStolenPrimaryGetsNothingOnceTheStandbyHasTakenOwnership() {
    attic.off();
    promoteStandby();
    cellar.controller.stateStore().change(it -> it.with(FailoverState.Consent.KEPT));
    attic.on();
    pair.minutes(5);
    attic.controller.submit(new FailoverController.Promote("", false));
    pair.minutes(30);

    assertThat(List.of(state(attic), state(cellar))).containsOnly(State.KEPT);
    assertThat(cellar.acceptsWrites()).isTrue();
    assertThat(cellar.controller.phase().isFollower())
        .as("so that an end at attic would be one here")
        .isFalse();
    assertThat(FakeNodePair.within(attic)).containsExactly(1);
    assertThat(attic.parcel.values()).allMatch(copy -> !copy.contains(2));
  }

  @Test
  void aPrimaryRestoredFromLastNightDoesNotDiscardTheStandbysNewerReplica() {
    String night = attic.savedState();
    pair.write(attic);
    pair.minutes(16);
    attic.restored(night, Set.of(1));
    attic.on();
    pair.minutes(20);

    assertThat(SharedAppStatus.of(attic.controller).kept().stream().map(attic.backups::get))
        .containsExactly(Set.of(1, 2));
  }

  private void restoreOnNewBox(String state, Set<Integer> saved, Instant made) {
    attic.restored(state, Set.of());
    attic.awaited = Optional.of(new Apps.Awaited(Optional.empty(), true));
    attic.on();
    pair.minutes(15);
    assertThat(attic.acceptsWrites()).as("before its backup is restored").isFalse();
    attic.data.addAll(saved);
    attic.awaited = Optional.of(new Apps.Awaited(Optional.of(made), true));
    pair.minutes(5);
  }

  @Test
  void aNewBoxStartsOnTheReplicaIfThatIsNewerThanItsBackup() {
    String night = attic.savedState();
    Instant made = pair.now;
    pair.write(attic);
    pair.minutes(16);

    restoreOnNewBox(night, Set.of(1), made);

    assertThat(attic.acceptsWrites()).isTrue();
    assertThat(attic.data).containsExactly(1, 2);
  }

  @Test
  void aNewBoxStartsOnItsBackupIfThatIsNewerThanTheReplica() {
    pair.write(attic);

    restoreOnNewBox(attic.savedState(), Set.of(1, 2), pair.now.plusSeconds(60));

    assertThat(attic.acceptsWrites()).isTrue();
    assertThat(attic.data).containsExactly(1, 2);
  }

  @Test
  void aNewBoxGetsTheAppIfItsNodeBackupIsFromBeforeAFailbackEnded() {
    Instant made = pair.now;
    attic.off();
    promoteStandby();
    attic.on();
    while (attic.controller.phase() != FailoverState.Phase.FOLLOWS) {
      pair.pass(FailoverController.TICK);
    }
    String duringFailback = attic.savedState();
    pair.minutes(20);
    assertThat(pair.write(attic)).isTrue();
    pair.minutes(16);
    Set<Integer> all = Set.copyOf(attic.data);

    restoreOnNewBox(duringFailback, Set.of(1), made);

    assertThat(attic.acceptsWrites()).isTrue();
    assertThat(attic.data).isEqualTo(all).hasSizeGreaterThan(1);
  }

  @Test
  void aNewBoxTakesTheAppBackFromItsStandbyWithoutAskingForASide() {
    String night = attic.savedState();
    Instant made = pair.now;
    attic.off();
    promoteStandby();
    Set<Integer> all = Set.copyOf(cellar.data);

    restoreOnNewBox(night, Set.of(), made);

    assertThat(attic.acceptsWrites()).isTrue();
    assertThat(attic.data).isEqualTo(all);
  }

  @Test
  void anAppThatIsOnlyMovedIsNeitherReadyNorFailedOver() {
    List.of(attic, cellar)
        .forEach(
            box ->
                box.controller
                    .stateStore()
                    .change(it -> it.with(it.terms().with(FailoverTerms.Policy.NONE))));
    pair.minutes(1);
    assertThat(state(attic)).isEqualTo(State.MOVABLE);

    attic.off();
    pair.minutes(90);

    assertThat(FailoverRouting.entry(cellar.controller)).isEqualTo(Entry.NONE);
  }

  @Test
  void aFailedSwitchoverResumesTheAppOnThePrimary() {
    attic.controller.requestSwitchover(true);
    while (cellar.controller.phase() != FailoverState.Phase.STARTS) {
      pair.pass(FailoverController.TICK);
    }
    cellar.isFull = true;
    pair.minutes(1);

    assertThat(attic.acceptsWrites()).isTrue();
    assertThat(SharedAppStatus.of(attic.controller).problem())
        .contains("cellar did not take pad over. The disk is full.");

    cellar.isFull = false;
    pair.minutes(65);

    assertThat(SharedAppStatus.of(attic.controller).problem()).isEmpty();
  }
}
