package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.Progress;
import community.cloudy.containers.lifecycle.Action;
import community.cloudy.containers.lifecycle.Hold;
import community.cloudy.containers.lifecycle.Observed;
import community.cloudy.containers.lifecycle.Reconciler;
import community.cloudy.containers.lifecycle.StackRecord;
import community.cloudy.containers.lifecycle.Transitions;
import community.cloudy.containers.stacks.StackQueue.Turn;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One run of the loop: asks the {@link Reconciler}, acts, records the result, and repeats until
 * nothing is left, a hold is in the way or an action would have to be retried. The thread must have
 * the stack's turn.
 */
final class ReconcileLoop {

  private static final Set<Action> STARTS = Set.of(Action.RESUME, Action.RECREATE, Action.START);

  /** Their failure undoes the operation. All others are retried. */
  private static final Set<Action> UNDONE = Set.of(Action.PREPARE, Action.ABORT, Action.APPLY);

  /** More than any operation has, unless something outside keeps starting the containers. */
  private static final int MOST_STEPS = 32;

  private final StackController stack;
  private final Optional<Saving> request;
  private final Progress progress;
  private final Map<Action, RuntimeException> failures = new LinkedHashMap<>();
  private boolean startDue;
  private boolean cancelled;
  private boolean started;
  private Action last = Action.NONE;
  private List<Hold> holds = List.of();
  private boolean waits;
  private Optional<Message> outcome = Optional.empty();

  /** The id of the backup that this run made of a failed version's data. */
  private Optional<String> setAside = Optional.empty();

  /** Why that version failed. */
  private Message undone = Message.EMPTY;

  /** Runs for a caller whose preparation is {@code request}, or for nobody. */
  ReconcileLoop(
      StackController stack, Optional<Saving> request, boolean startDue, Progress progress) {
    this.stack = stack;
    this.request = request;
    this.startDue = startDue;
    this.progress = progress;
  }

  ReconcileLoop run() {
    try {
      for (int steps = 0; step(); steps++) {
        if (steps == MOST_STEPS) {
          throw stack.queue().busy();
        }
      }
    } catch (RuntimeException e) {
      failures.put(Action.NONE, e);
    } finally {
      if (cancelled) {
        Thread.currentThread().interrupt();
      }
    }
    return this;
  }

  private boolean step() {
    StackRecord record = stack.actions().load().orElse(null);
    if (record == null) {
      return false;
    }
    Observed seen = stack.observe(record, request.isPresent(), startDue);
    Action action = Reconciler.next(record, seen);
    holds = seen.holds();
    waits = action == Action.WAIT;
    if (action == Action.NONE || waits || failures.containsKey(action)) {
      return false;
    }
    if (STARTS.contains(action)) {
      stack.queue().shift(Turn.RECONCILE, Turn.STARTING);
      // Resumed containers may have the node's old address, which only a START checks.
      startDue &= action == Action.RESUME;
    }
    try {
      perform(action, record, seen);
      return true;
    } catch (RuntimeException e) {
      if (action == Action.PUT_BACK && Message.from(e).has(UpdateBackups.SHARED_DATA_CHANGED)) {
        abandon(
            record,
            Message.join(
                " ", List.of(Message.uncoded(record.operation().failure()), Message.from(e))));
        return true;
      }
      failed(action, e);
      return !(cancelled && STARTS.contains(action));
    }
  }

  private void perform(Action action, StackRecord record, Observed seen) {
    Optional<String> present = setAside.filter(any -> last == Action.SET_ASIDE);
    last = action;
    if (action == Action.ABORT) {
      throw request.isPresent()
          ? StackController.refusal(seen.holds().get(0))
          : new StackException(Code.FAILED, Message.of("operation-interrupted"));
    }
    if (action == Action.PREPARE) {
      Saving saving = request.orElseThrow();
      saving.before();
      stack.update(
          it ->
              Transitions.done(
                  it.with(it.operation().withBackup(saving.backup().orElse(""))), action));
    } else if (action == Action.SET_ASIDE) {
      setAside(record);
    } else if (stack
        .actions()
        .perform(
            action,
            new StackActions.Context(record, request, present, progress, () -> starting(action)))) {
      stack.update(it -> Transitions.done(it, action));
    } else if (action == Action.PUT_BACK) {
      keepFailedVersion(record);
    }
  }

  /** The failure names the backup from now on, so that the stack's problem does. */
  private void setAside(StackRecord record) {
    try {
      setAside = Optional.of(stack.actions().setAside(record, progress));
    } catch (RuntimeException e) {
      throw new StackException(Code.FAILED, Message.of("stack-not-set-aside", e), e);
    }
    undone = Message.uncoded(record.operation().failure());
    String failure = withBackup(undone).toString();
    stack.update(it -> Transitions.done(it.with(it.operation().failed(failure)), Action.SET_ASIDE));
  }

  private Message withBackup(Message failure) {
    return setAside.map(id -> Message.of("stack-set-aside", failure, id)).orElse(failure);
  }

  /** Pulling images may have taken an hour, so holds are looked at once more. */
  private void starting(Action action) {
    stack.requireNoHold(request.isPresent());
    stack.update(it -> Transitions.starting(it, action));
    started |= action == Action.APPLY;
  }

  private void keepFailedVersion(StackRecord record) {
    String name = stack.name();
    int before = record.previous();
    Message why =
        Message.of(
            "stack-stays-stopped",
            Message.uncoded(record.operation().failure()),
            name,
            before,
            name,
            before);
    abandon(record, why);
  }

  private void abandon(StackRecord record, Message why) {
    stack.update(it -> Transitions.abandoned(it, why.toString()));
    outcome = Optional.of(why).filter(any -> record.previous() != 0);
    startDue = false;
  }

  private void failed(Action action, RuntimeException e) {
    // Cancelled work is undone like any other, and that needs a thread that can wait.
    cancelled |= Thread.interrupted();
    failures.put(action, e);
    stack.actions().failed(action, stack.record().operation(), String.valueOf(e.getMessage()));
    stack.update(it -> Transitions.failed(it, action, String.valueOf(e.getMessage())));
    if (action == Action.APPLY) {
      progress.report(Message.of("step-take-back"), 0, Progress.UNKNOWN);
    }
  }

  /** Returns the hold at which it ended. */
  Optional<Hold> hold() {
    return holds.stream().filter(any -> waits).findFirst();
  }

  /** Returns the holds that it saw last. */
  List<Hold> holds() {
    return holds;
  }

  /** Returns the failure that a retry may overcome. */
  Optional<RuntimeException> unresolved() {
    return failures.entrySet().stream()
        .filter(it -> !UNDONE.contains(it.getKey()))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  /**
   * Throws what the caller is told, if it did not succeed; {@code begun} is the record it began
   * with.
   */
  void report(StackRecord begun) {
    // The app's command is retried, and must not fail the update that would fix it.
    RuntimeException first =
        failures.entrySet().stream()
            .filter(it -> it.getKey() != Action.RUN_HOOK)
            .map(Map.Entry::getValue)
            .findFirst()
            .or(() -> hold().map(StackController::refusal))
            .orElse(null);
    if (first == null) {
      return;
    }
    if (outcome.isPresent()) {
      throw new StackException(Code.FAILED, outcome.get(), first);
    }
    for (Action undo :
        List.of(Action.SET_ASIDE, Action.PUT_BACK, Action.UNDO_EXCHANGE, Action.RECREATE)) {
      RuntimeException stuck = failures.get(undo);
      if (stuck != null && !stuck.equals(first)) {
        throw new StackException(
                Code.FAILED, withBackup(Message.of("stack-undo-failed", first, stuck)), first)
            .unwell(started);
      }
    }
    if (failures.containsKey(Action.APPLY)
        && begun.previous() != 0
        && unresolved().isEmpty()
        && !waits) {
      Message back =
          Message.of("stack-rolled-back", first, begun.previous(), begun.operation().version());
      throw new StackException(Code.FAILED, withBackup(back), first).unwell(started);
    }
    throw setAside.isEmpty()
        ? first
        : new StackException(Code.FAILED, withBackup(Message.from(first)), first);
  }

  /** Throws what a job without a caller ends with: data that were set aside, or a retry's cause. */
  void report() {
    Optional<RuntimeException> failure = unresolved();
    if (setAside.isPresent()) {
      throw new StackException(Code.FAILED, withBackup(failure.map(Message::from).orElse(undone)));
    }
    if (failure.isPresent()) {
      throw failure.get();
    }
  }
}
