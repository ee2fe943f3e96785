package community.cloudy.containers.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.base.Message;
import community.cloudy.containers.data.Exchanges;
import community.cloudy.containers.lifecycle.Operation.Flag;
import community.cloudy.containers.lifecycle.Operation.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The order of steps, case by case; LifecycleSimulationTest checks their results under faults. */
final class RollbackTest {

  private static final StackRecord RUNS = StackRecord.NEW.withUp(true).withApplied(1);
  private static final StackRecord ADOPTED = RUNS.withApplied(0);
  private static final Operation UPDATE = Operation.of(Kind.UPDATE, 2).with(Flag.BRINGS_UP, true);
  private static final Operation SAVED = UPDATE.withBackup("before");
  private static final Operation RESTORE = Operation.of(Kind.RESTORE, 2).with(Flag.BRINGS_UP, true);
  private static final Operation TRIAL =
      Operation.of(Kind.RESTORE_TEST, 1).with(Flag.CREATES, true);
  private static final Optional<Undo.Hook> HOOK = Optional.of(new Undo.Hook("app", List.of("end")));

  private List<Hold> holds = List.of();
  private boolean requested;
  private boolean startDue;
  private boolean running;
  private boolean hasData = true;
  private StackRecord end;

  private static StackRecord prepared(StackRecord record, Operation operation) {
    return Transitions.done(record.with(operation), Action.PREPARE);
  }

  private static StackRecord started(StackRecord record, Operation operation) {
    return Transitions.starting(prepared(record, operation), Action.APPLY);
  }

  private static StackRecord failed(StackRecord record, Operation operation) {
    return Transitions.failed(started(record, operation), Action.APPLY, "unhealthy");
  }

  private static StackRecord exchanging(boolean deleted) {
    var partial = new Exchanges.Partial("rest", List.of(), deleted);
    return RUNS.withExchange(
        Optional.of(new Exchanges.Note("wiki", List.of(), Set.of(), false, partial)));
  }

  private void hold(Hold.Kind kind) {
    holds = List.of(new Hold(kind, Message.EMPTY));
  }

  /** Names the steps that follow if each succeeds, and leaves the last record in {@link #end}. */
  private String steps(StackRecord from) {
    List<String> steps = new ArrayList<>();
    end = from;
    while (steps.size() < 10) {
      Action next =
          Reconciler.next(
              end, new Observed(holds, requested, startDue, () -> running, () -> hasData));
      if (next == Action.NONE) {
        break;
      }
      steps.add(next.name());
      end =
          next == Action.ABORT
              ? Transitions.failed(end, next, "aborted")
              : Transitions.done(end, next);
      running &= next != Action.STOP;
      if (Set.of(Action.WAIT, Action.FORGET, Action.DELETE, Action.START).contains(next)) {
        break;
      }
    }
    return String.join(" ", steps);
  }

  @Test
  void anOperationIsNotBlamedOnTheFailureOfAnEarlierOne() {
    for (Operation operation : List.of(SAVED, RESTORE)) {
      assertThat(failed(RUNS.withProblem("earlier"), operation).problem()).isEmpty();
    }
  }

  @Test
  void aGoodUpdateBecomesTheAppliedVersion() {
    requested = true;
    assertThat(steps(RUNS.withProblem("old").with(SAVED))).isEqualTo("PREPARE APPLY");
    assertThat(end).isEqualTo(RUNS.withApplied(2));
    assertThat(end.unfinished()).isFalse();
  }

  @Test
  void onlyARestoreEndsTheWaitForData() {
    requested = true;
    StackRecord waiting = RUNS.withHold(Hold.Kind.AWAITS_DATA, Optional.of(""));

    steps(waiting.with(SAVED));
    assertThat(end.holds()).containsKey(Hold.Kind.AWAITS_DATA);
    steps(waiting.with(RESTORE));
    assertThat(end.holds()).isEmpty();
  }

  @Test
  void aFailedUpdateIsSavedBeforeTheOldDataAndVersionReturn() {
    running = true;
    assertThat(steps(failed(RUNS, SAVED))).isEqualTo("STOP SET_ASIDE PUT_BACK REVERT RECREATE");
    assertThat(end).isEqualTo(RUNS.withProblem("unhealthy"));
    assertThat(end.problem()).isEqualTo("unhealthy");
  }

  @Test
  void withoutDataOnlyTheVersionReturns() {
    hasData = false;
    assertThat(steps(failed(RUNS, SAVED))).isEqualTo("REVERT RECREATE");
  }

  @Test
  void aFailedFirstVersionIsKeptButStaysDown() {
    hasData = false;
    assertThat(steps(failed(StackRecord.NEW, UPDATE.with(Flag.CREATES, true))))
        .isEqualTo("DOWN REVERT");
    assertThat(end.up()).isFalse();
  }

  @Test
  void aFailedRestoreIsSavedBeforeItIsUndone() {
    assertThat(steps(failed(exchanging(false), RESTORE)))
        .isEqualTo("SET_ASIDE UNDO_EXCHANGE REVERT RECREATE");
  }

  @Test
  void afterACrashAnUpdateGoesOnUnlessItsBackupMayBeStale() {
    assertThat(steps(RUNS.with(SAVED))).isEqualTo("ABORT REVERT");
    assertThat(steps(prepared(RUNS, SAVED))).isEqualTo("ABORT REVERT RECREATE");
    assertThat(steps(prepared(RUNS, UPDATE))).isEqualTo("APPLY");
    assertThat(steps(started(RUNS, SAVED))).isEqualTo("APPLY");
  }

  @Test
  void aCrashEndsARestoreTest() {
    assertThat(steps(StackRecord.NEW.with(TRIAL))).isEqualTo("ABORT FORGET");
    assertThat(steps(started(StackRecord.NEW, TRIAL))).isEqualTo("ABORT DOWN REVERT");
  }

  @Test
  void noDataAreTouchedWhileTheirDiskIsMissing() {
    StackRecord restored = Transitions.done(started(exchanging(false), RESTORE), Action.APPLY);
    assertThat(steps(restored)).isEqualTo("CONFIRM_EXCHANGE");
    assertThat(steps(exchanging(false))).isEqualTo("UNDO_EXCHANGE");
    hold(Hold.Kind.MISSING_DISK);
    for (StackRecord record :
        List.of(restored, exchanging(false), failed(RUNS, SAVED), started(RUNS, SAVED))) {
      running = true;
      assertThat(steps(record)).isEqualTo("STOP WAIT");
      assertThat(end.unfinished()).isTrue();
    }
  }

  @Test
  void aHoldAbortsARequestedUpdate() {
    requested = true;
    hold(Hold.Kind.SUSPENDED);
    assertThat(steps(RUNS.with(SAVED))).isEqualTo("ABORT REVERT");
    assertThat(steps(prepared(RUNS, SAVED))).isEqualTo("ABORT REVERT WAIT");
  }

  @Test
  void anAbandonedRollbackKeepsTheVersionThatTouchedTheData() {
    assertThat(Transitions.abandoned(failed(RUNS, SAVED), "damaged"))
        .isEqualTo(RUNS.withApplied(2).withProblem("damaged"));
    assertThat(Transitions.abandoned(prepared(RUNS, SAVED), "damaged"))
        .isEqualTo(RUNS.owing(Action.RECREATE, true));
  }

  @Test
  void aFailedRemovalIsNotRetried() {
    StackRecord removing = prepared(RUNS, Operation.of(Kind.REMOVE, 0));
    assertThat(steps(removing)).isEqualTo("DOWN DELETE");
    assertThat(end.up()).isFalse();
    assertThat(steps(Transitions.failed(removing, Action.DOWN, "busy"))).isEqualTo("RECREATE");
  }

  @Test
  void anInterruptedBackupIsUndone() {
    running = true;
    assertThat(steps(RUNS.owing(Action.UNPAUSE, true).owing(Action.RESUME, true).withHook(HOOK)))
        .isEqualTo("UNPAUSE RESUME RUN_HOOK");
  }

  @Test
  void onlyAStackWithoutAVersionIsResumedUntilItRuns() {
    StackRecord stopped =
        Transitions.starting(Transitions.done(ADOPTED, Action.STOP), Action.RESUME);
    startDue = true;
    assertThat(steps(Transitions.failed(stopped, Action.RESUME, "busy"))).isEqualTo("RESUME");
    assertThat(steps(Transitions.failed(stopped.withApplied(1), Action.RESUME, "busy")))
        .isEqualTo("START");
  }

  @Test
  void aBackupIsNeededWhileItMayUndoSomething() {
    assertThat(RUNS.with(SAVED).needs("before")).isTrue();
    assertThat(exchanging(false).needs("rest")).isTrue();
    assertThat(exchanging(false).needs("before")).isFalse();
    assertThat(Transitions.done(exchanging(true), Action.PUT_BACK).needs("rest")).isFalse();
  }

  @Test
  void aRestoreIsUndoneFromABackupOnceFilesWereDeletedOrTheAppRan() {
    assertThat(exchanging(true).recovery()).isPresent();
    StackRecord ran = failed(exchanging(false), RESTORE);
    assertThat(exchanging(false).with(RESTORE).recovery()).isEmpty();
    assertThat(Transitions.done(ran, Action.SET_ASIDE).recovery()).isPresent();
  }

  @Test
  void aFullDiskStopsOnlyStepsThatACrashWouldMakeUnsafe() {
    StackRecord moving = prepared(RUNS, Operation.of(Kind.MOVE, 0));
    assertThat(
            List.of(
                RUNS.withUp(false),
                RUNS.withApplied(2),
                exchanging(false),
                RUNS.withHook(HOOK),
                RUNS.owing(Action.UNPAUSE, true),
                prepared(RUNS, SAVED),
                moving))
        .allMatch(after -> Transitions.mustBeSaved(RUNS, after));
    assertThat(Transitions.mustBeSaved(prepared(RUNS, SAVED), started(RUNS, SAVED))).isTrue();
    assertThat(Transitions.mustBeSaved(failed(RUNS, SAVED), RUNS)).isTrue();
    assertThat(Transitions.mustBeSaved(failed(RUNS, UPDATE), RUNS)).isFalse();
    assertThat(Transitions.mustBeSaved(started(RUNS, SAVED), failed(RUNS, SAVED))).isFalse();
  }
}
