package community.cloudy.containers.lifecycle;

import community.cloudy.containers.lifecycle.Operation.Flag;
import community.cloudy.containers.lifecycle.Operation.Kind;

/** Says the next step for a stack: the same for a request, a retry and the start after a crash. */
public final class Reconciler {
  private Reconciler() {}

  /** Returns what to do next. */
  public static Action next(StackRecord record, Observed seen) {
    if (record.owes(Action.UNPAUSE)) {
      return Action.UNPAUSE;
    }
    if (record.owes(Action.DOWN)) {
      return Action.DOWN;
    }
    return switch (record.operation().step()) {
      case PREPARE -> mayPrepare(record.operation(), seen) ? Action.PREPARE : Action.ABORT;
      case APPLY -> apply(record, seen);
      case UNDO -> undo(record, seen);
      case SWITCH -> Action.SWITCH_VOLUMES;
      case DELETE -> Action.DELETE;
      case IDLE -> idle(record, seen);
    };
  }

  /** The preparation is the caller's own code, so nobody can finish it after a crash. */
  private static boolean mayPrepare(Operation operation, Observed seen) {
    return seen.requested()
        && !(operation.has(Flag.BRINGS_UP) && seen.holds().stream().anyMatch(Hold::stops));
  }

  private static Action apply(StackRecord record, Observed seen) {
    Operation operation = record.operation();
    // What has started may have taken writes, and is finished. Before that the old version may have
    // run since the backup, which then could not undo the update.
    boolean resumable =
        operation.has(Flag.STARTED)
            || (operation.kind() == Kind.UPDATE && operation.backup().isEmpty());
    if (!seen.requested() && (!resumable || operation.kind() == Kind.RESTORE_TEST)) {
      return Action.ABORT;
    }
    if (record.up() && seen.hold().isPresent()) {
      return seen.requested() ? Action.ABORT : held(seen);
    }
    return Action.APPLY;
  }

  private static Action undo(StackRecord record, Observed seen) {
    Operation operation = record.operation();
    // The ports are open from the start, so people may have worked with a version that failed.
    if (record.exchanging() && operation.kind() == Kind.RESTORE && operation.has(Flag.STARTED)) {
      return onData(Action.SET_ASIDE, seen);
    }
    if (record.exchanging()) {
      return onData(Action.UNDO_EXCHANGE, seen);
    }
    if (operation.kind() == Kind.UPDATE
        && operation.has(Flag.STARTED)
        && seen.hasData().getAsBoolean()) {
      boolean mayLoseWork = !operation.backup().isEmpty() && !operation.has(Flag.SET_ASIDE);
      return onData(mayLoseWork ? Action.SET_ASIDE : Action.PUT_BACK, seen);
    }
    // The folder of a plain new stack may have the only copy of the secrets for kept data.
    boolean isKept =
        operation.kind() == Kind.UPDATE
            || (operation.kind() == Kind.RESTORE_TEST && operation.has(Flag.APPLYING));
    return operation.has(Flag.CREATES) && !isKept ? Action.FORGET : Action.REVERT;
  }

  /** Data are touched only while nothing runs and their disk is there. */
  private static Action onData(Action action, Observed seen) {
    if (seen.running().getAsBoolean()) {
      return Action.STOP;
    }
    return seen.has(Hold.Kind.MISSING_DISK) ? Action.WAIT : action;
  }

  private static Action idle(StackRecord record, Observed seen) {
    if (record.exchanging()) {
      return onData(Action.UNDO_EXCHANGE, seen);
    }
    if (mustStop(seen)) {
      return Action.STOP;
    }
    Action start = start(record, seen);
    if (start != Action.NONE && seen.hold().isEmpty()) {
      return start;
    }
    // Tidying comes after the start, so that its failure keeps no app down.
    if (record.undo().exchange() != null) {
      return seen.has(Hold.Kind.MISSING_DISK) ? Action.WAIT : Action.CONFIRM_EXCHANGE;
    }
    if (record.undo().hook() != null && seen.running().getAsBoolean()) {
      return Action.RUN_HOOK;
    }
    return start == Action.NONE ? Action.NONE : Action.WAIT;
  }

  private static Action start(StackRecord record, Observed seen) {
    if (record.owes(Action.RESUME)) {
      return Action.RESUME;
    }
    if (!record.up() || record.applied() == 0) {
      return Action.NONE;
    }
    if (record.owes(Action.RECREATE)) {
      return Action.RECREATE;
    }
    return seen.startDue() ? Action.START : Action.NONE;
  }

  private static Action held(Observed seen) {
    return mustStop(seen) ? Action.STOP : Action.WAIT;
  }

  private static boolean mustStop(Observed seen) {
    return seen.holds().stream().anyMatch(Hold::stops) && seen.running().getAsBoolean();
  }
}
