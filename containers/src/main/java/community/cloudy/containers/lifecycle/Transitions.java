package community.cloudy.containers.lifecycle;

import community.cloudy.containers.data.Exchanges;
import community.cloudy.containers.lifecycle.Operation.Flag;
import community.cloudy.containers.lifecycle.Operation.Kind;
import community.cloudy.containers.lifecycle.Operation.Step;
import java.util.Objects;
import java.util.Optional;

/** What a stack's record becomes when a step ends. */
public final class Transitions {
  private Transitions() {}

  /** Returns the record after {@code action} succeeded. */
  public static StackRecord done(StackRecord record, Action action) {
    Operation operation = record.operation();
    return switch (action) {
      case PREPARE -> prepared(record);
      case APPLY -> applied(record);
      case DOWN ->
          (operation.step() == Step.DELETE ? record.withUp(false) : record)
              .owing(Action.DOWN, false)
              .owing(Action.RESUME, false);
      case UNPAUSE, RESUME, RECREATE -> record.owing(action, false);
      case RUN_HOOK -> record.withHook(Optional.empty());
      case SET_ASIDE ->
          record.with(
              operation
                  .with(Flag.SET_ASIDE, true)
                  .with(Flag.STARTED, operation.kind() == Kind.UPDATE));
      case PUT_BACK -> confirmed(record).with(operation.with(Flag.STARTED, false));
      case UNDO_EXCHANGE, CONFIRM_EXCHANGE -> record.withExchange(Optional.empty());
      case REVERT -> reverted(record);
      case SWITCH_VOLUMES -> recreating(record.with(Operation.NONE));
      case START -> record.withProblem("");
      // An adopted stack has no version that a START could bring up.
      case STOP ->
          record.up() && record.applied() == 0 && record.intended() == 0
              ? record.owing(Action.RESUME, true)
              : record;
      case NONE, WAIT, ABORT, DELETE, FORGET -> record;
    };
  }

  /** Returns the record after {@code action} failed. What it does not change is retried. */
  public static StackRecord failed(StackRecord record, Action action, String reason) {
    Operation operation = record.operation();
    if (operation.step() == Step.PREPARE || action == Action.APPLY || action == Action.ABORT) {
      StackRecord undoing = record.with(operation.failed(reason));
      return record.intended() != 0 && record.previous() == 0
          ? undoing.owing(Action.DOWN, true)
          : undoing;
    }
    if (operation.step() == Step.DELETE) {
      // Whoever was told that the removal failed must not find the data gone later.
      return recreating(record.with(Operation.NONE).owing(Action.DOWN, false)).withProblem(reason);
    }
    // The retry is a START, which leaves an unhealthy app alone. That needs an applied version.
    return action == Action.RESUME && record.applied() != 0 ? record.owing(action, false) : record;
  }

  /** Returns the record to write just before {@code action} starts containers. */
  public static StackRecord starting(StackRecord record, Action action) {
    if (action == Action.RESUME) {
      return record;
    }
    StackRecord made = record.owing(Action.RECREATE, false).owing(Action.RESUME, false);
    return action == Action.APPLY ? made.with(record.operation().with(Flag.STARTED, true)) : made;
  }

  /**
   * Returns the record when an operation cannot be finished or undone. A version that ran stays the
   * applied one, because the old version must not meet data that the new one changed.
   */
  public static StackRecord abandoned(StackRecord record, String reason) {
    Operation operation = record.operation();
    if (operation.kind() == Kind.UPDATE && operation.has(Flag.STARTED) && record.previous() != 0) {
      return record
          .withApplied(operation.version())
          .with(Operation.NONE)
          .owing(Action.RESUME, false)
          .withProblem(reason);
    }
    StackRecord reverted = reverted(record);
    return operation.step() == Step.SWITCH
        ? reverted.withUp(false).owing(Action.RESUME, false)
        : reverted;
  }

  /**
   * Tells whether the next step is safe only once {@code after} is on disk. Otherwise the older
   * record leads to a safe end too, and a full disk need not keep the app down.
   */
  public static boolean mustBeSaved(StackRecord before, StackRecord after) {
    Operation was = before.operation();
    Operation is = after.operation();
    boolean moved = was.step() != is.step();
    return before.up() != after.up()
        || before.applied() != after.applied()
        || !Objects.equals(before.undo().exchange(), after.undo().exchange())
        || (before.undo().hook() == null && after.undo().hook() != null)
        || (!before.owes(Action.UNPAUSE) && after.owes(Action.UNPAUSE))
        || (!was.has(Flag.STARTED) && is.has(Flag.STARTED))
        || (was.has(Flag.STARTED)
            && !is.has(Flag.STARTED)
            && (before.exchanging() || !was.backup().isEmpty()))
        || (moved
            && (is.step() == Step.APPLY
                || is.step() == Step.SWITCH
                || was.step() == Step.SWITCH
                || was.step() == Step.DELETE));
  }

  private static StackRecord prepared(StackRecord record) {
    Operation operation = record.operation();
    return switch (operation.kind()) {
      case UPDATE, RESTORE, RESTORE_TEST ->
          record
              .withUp(operation.has(Flag.BRINGS_UP))
              .withProblem("")
              .with(operation.at(Step.APPLY).with(Flag.APPLYING, true));
      case MOVE -> record.with(operation.at(Step.SWITCH)).owing(Action.DOWN, true);
      case REMOVE -> record.with(operation.at(Step.DELETE)).owing(Action.DOWN, true);
      case NONE -> record;
    };
  }

  /** Version and data are committed by one write. */
  private static StackRecord applied(StackRecord record) {
    StackRecord next =
        confirmed(record)
            .withApplied(record.intended())
            .with(Operation.NONE)
            .owing(Action.RESUME, false)
            .withProblem("");
    boolean hasData = record.operation().kind() == Kind.RESTORE;
    return hasData ? next.withHold(Hold.Kind.AWAITS_DATA, Optional.empty()) : next;
  }

  private static StackRecord confirmed(StackRecord record) {
    return record.withExchange(
        Optional.ofNullable(record.undo().exchange()).map(Exchanges.Note::confirm));
  }

  private static StackRecord reverted(StackRecord record) {
    StackRecord idle = record.with(Operation.NONE);
    return record.intended() == 0
        ? idle
        : recreating(idle.withUp(record.up() && record.previous() != 0))
            .withProblem(record.operation().failure());
  }

  private static StackRecord recreating(StackRecord record) {
    return record.applied() == 0
        ? record
        : record.owing(Action.RESUME, false).owing(Action.RECREATE, record.up());
  }
}
