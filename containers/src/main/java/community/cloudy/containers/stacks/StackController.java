package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.Progress;
import community.cloudy.containers.data.Exchanges;
import community.cloudy.containers.lifecycle.Action;
import community.cloudy.containers.lifecycle.Hold;
import community.cloudy.containers.lifecycle.Observed;
import community.cloudy.containers.lifecycle.Operation;
import community.cloudy.containers.lifecycle.StackRecord;
import community.cloudy.containers.lifecycle.Transitions;
import community.cloudy.containers.lifecycle.Undo;
import community.cloudy.containers.stacks.StackQueue.Turn;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Owns one stack: its record changes and its containers start or stop only through this class.
 * Requests run on their caller's thread; {@link StackKeeper} lends one for events and retries.
 * Methods that act need the stack's {@link #turn}.
 */
final class StackController {
  private final String name;
  private final StackActions actions;
  private final StackQueue queue;
  private final Wakeup wakeup;
  private volatile List<Hold> lastHolds = List.of();
  private volatile String obstacle = "";
  private volatile boolean quiesced;

  /**
   * Whether the loop runs. Its steps may call in again, and must not be taken for a new request.
   */
  private boolean looping;

  StackController(String name, StackActions actions, LongSupplier nanos) {
    this.name = name;
    this.actions = actions;
    queue = new StackQueue(name);
    wakeup = new Wakeup(nanos);
  }

  String name() {
    return name;
  }

  StackActions actions() {
    return actions;
  }

  StackQueue queue() {
    return queue;
  }

  Wakeup wakeup() {
    return wakeup;
  }

  /**
   * Returns the hold or failure that keeps the stack from its desired state; empty if none does.
   */
  String obstacle() {
    return obstacle;
  }

  /** Tells whether it is stopped or paused only for a backup. */
  boolean isQuiesced() {
    return quiesced;
  }

  /** Does {@code work} in a turn of its own, or as part of the one that this thread has. */
  <T> T turn(Turn turn, Supplier<T> work) {
    boolean entered = queue.enter(turn);
    try {
      return work.get();
    } finally {
      if (entered) {
        leave();
      }
    }
  }

  /** Does {@code work} unless somebody has or wants a turn. */
  void ifFree(Runnable work) {
    if (queue.tryEnter()) {
      try {
        work.run();
      } finally {
        leave();
      }
    }
  }

  private void leave() {
    actions.turnEnded();
    quiesced = false;
    queue.leave();
  }

  StackRecord record() {
    return actions.load().orElse(StackRecord.NEW);
  }

  /** Changes the record, if the stack exists. Holds may be changed without a turn. */
  synchronized void update(UnaryOperator<StackRecord> change) {
    actions
        .load()
        .ifPresent(
            before -> {
              StackRecord after = change.apply(before);
              if (!after.equals(before)) {
                actions.save(after, Transitions.mustBeSaved(before, after));
              }
            });
  }

  Observed observe(StackRecord record, boolean requested, boolean startDue) {
    return new Observed(
        actions.holds(record), requested, startDue, actions::isRunning, actions::hasData);
  }

  /** Wakes the controller if a hold has come or gone, since disks send no events. */
  void pollHolds() {
    if (!actions.holds(record()).equals(lastHolds)) {
      wakeup.now();
    }
  }

  void requireNoHold(boolean requested) {
    Optional<Hold> hold = observe(record(), requested, false).hold();
    if (hold.isPresent()) {
      throw refusal(hold.get());
    }
  }

  static StackException refusal(Hold hold) {
    return new StackException(Code.CONFLICT, hold.reason());
  }

  /** Moves the stack towards its desired state, and throws what was undone or will be retried. */
  void reconcile(Progress progress) {
    loop(Optional.empty(), wakeup.take(), progress).report();
  }

  private ReconcileLoop loop(Optional<Saving> request, boolean startDue, Progress progress) {
    boolean failed = true;
    looping = true;
    try {
      ReconcileLoop loop = new ReconcileLoop(this, request, startDue, progress).run();
      obstacle = obstacle(loop);
      if (startDue || loop.hold().isPresent()) {
        lastHolds = loop.holds();
      }
      failed = loop.unresolved().isPresent();
      return loop;
    } finally {
      looping = false;
      wakeup.ended(failed);
    }
  }

  private String obstacle(ReconcileLoop loop) {
    String undoing = record().operation().failure();
    return loop.unresolved()
        .map(
            e ->
                undoing.isEmpty()
                    ? Message.from(e)
                    : Message.of("stack-undo-failed", Message.uncoded(undoing), e))
        .or(() -> loop.hold().filter(it -> it.kind() != Hold.Kind.AWAITS_PEER).map(Hold::reason))
        .map(Message::toString)
        .orElse("");
  }

  /** Refuses while an operation is unfinished: the data may not fit the applied version. */
  void requireFinished() {
    if (looping ? record().exchanging() : record().unfinished()) {
      throw obstacle.isEmpty()
          ? queue.busy()
          : new StackException(Code.STACK_BUSY, Message.uncoded(obstacle));
    }
  }

  /**
   * Refuses to have a container started as it is, under any hold or if it may be another version's.
   */
  void requireStartable() {
    requireNoHold(false);
    requireFinished();
    if (record().owes(Action.RECREATE)) {
      throw queue.busy();
    }
  }

  /**
   * Makes way for a request: finishes the last operation, or gives it up if the data are whole.
   * Otherwise a damaged backup would block the stack for ever.
   */
  void admit(Progress progress) {
    if (!looping && record().unfinished()) {
      boolean held = loop(Optional.empty(), false, progress).hold().isPresent();
      if (!held && !record().exchanging() && record().operation().step() == Operation.Step.UNDO) {
        abandon();
      }
      requireFinished();
    }
  }

  /** A removal with the data is the way out of any state, even if a disk is gone for good. */
  void admitRemoval(boolean keepData, Progress progress) {
    if (keepData) {
      admit(progress);
    } else if (record().unfinished()) {
      // Shared folders stay, so their exchange is undone if it can be.
      ReconcileLoop unused = loop(Optional.empty(), false, progress);
      abandon();
    }
  }

  private void abandon() {
    update(it -> Transitions.abandoned(it, it.operation().failure()));
  }

  /** An operation that is ready to run; {@code succeeded} is called after it. */
  record Request(Operation operation, Saving saving, Runnable succeeded) {
    Request(Operation operation, Saving saving) {
      this(operation, saving, () -> {});
    }
  }

  /**
   * Runs an operation to its end. If it fails it is undone, and the reason is thrown.
   *
   * @param planning pulls images and stores versions, so it is called only if the containers may go
   */
  void run(LayerPolicy layers, Supplier<Request> planning, Progress progress) {
    removeContainers(
        Turn.CHANGE,
        layers,
        () -> {
          Request planned = planning.get();
          request(it -> it.with(planned.operation()), planned.saving(), progress);
          planned.saving().done();
          planned.succeeded().run();
        });
  }

  /** The refusal comes before the turn, because taking that may cancel somebody's update. */
  private void removeContainers(Turn turn, LayerPolicy layers, Runnable work) {
    if (layers == LayerPolicy.PROTECT) {
      actions.requireNoLayerData();
    }
    boolean unused =
        turn(
            turn,
            () -> {
              work.run();
              return true;
            });
  }

  void up(Progress progress) {
    requireNoHold(true);
    request(StackController::wantedUp, Saving.NONE, progress);
  }

  /** Has it brought up once its hold has ended. */
  void upAfterHold() {
    owe(StackController::wantedUp);
  }

  private static StackRecord wantedUp(StackRecord record) {
    return record
        .withUp(true)
        .withProblem("")
        .owing(Action.RESUME, false)
        .owing(Action.RECREATE, true);
  }

  /** Takes it down at once, in a turn of its own. An unfinished operation goes on afterwards. */
  void down(LayerPolicy layers, Progress progress) {
    removeContainers(
        Turn.TAKE_DOWN,
        layers,
        () -> {
          update(it -> it.withUp(false).owing(Action.DOWN, true));
          wakeup.soon();
          repay(Action.UNPAUSE, progress);
          repay(Action.DOWN, progress);
          obstacle = "";
        });
  }

  private void request(UnaryOperator<StackRecord> change, Saving saving, Progress progress) {
    update(change);
    StackRecord begun = record();
    loop(Optional.of(saving), false, queue.yielding(progress)).report(begun);
  }

  /** Records an exchange of data or its end. The containers are stopped before it begins. */
  void exchange(Optional<Exchanges.Note> note, Progress progress) {
    if (note.isPresent()) {
      halt(progress);
    }
    update(it -> it.withExchange(note));
  }

  /** Stops the containers, also for Docker's next start. Those that ran are resumed later. */
  void halt(Progress progress) {
    if (actions.isRunning()) {
      owe(it -> it.owing(Action.RESUME, true));
    }
    perform(Action.STOP, progress);
  }

  private void owe(UnaryOperator<StackRecord> change) {
    update(change);
    wakeup.soon();
  }

  /** Keeps the data consistent until {@link #release}. */
  void quiesce(Quiesce how, Progress progress) {
    if (!actions.isRunning()) {
      return;
    }
    if (how instanceof Quiesce.Hooks hooks) {
      owe(it -> it.withHook(hooks.after()));
      progress.report(Message.of("step-prepare"), 0, Progress.UNKNOWN);
      actions.run(hooks.before());
      return;
    }
    quiesced = queue.isMine();
    if (how instanceof Quiesce.Pause) {
      owe(it -> it.owing(Action.UNPAUSE, true));
      actions.pause();
    } else {
      halt(progress);
    }
  }

  /** Does a backup's {@code work}, alone or as a step of an operation. */
  <T> T backUp(Supplier<T> work) {
    return turn(
        Turn.BACKUP,
        () -> {
          requireFinished();
          return orRelease(Progress.NONE, work);
        });
  }

  /** Copies quiesced data. */
  <T> T whileQuiesced(Quiesce how, Progress progress, Quiesce.Copying<T> copying)
      throws IOException {
    quiesce(how, progress);
    T result = copying.run();
    release(!(how instanceof Quiesce.Stop stop) || stop.resumes(), progress);
    return result;
  }

  /** Ends {@link #quiesce}; stopped containers start only if {@code resume}. */
  void release(boolean resume, Progress progress) {
    repay(Action.UNPAUSE, progress);
    // The start stays owed during a suspension, and the backup must not fail for that.
    if (resume
        && actions.holds(record()).stream().noneMatch(it -> it.kind() == Hold.Kind.SUSPENDED)) {
      repay(Action.RESUME, progress);
    }
    if (record().undo().hook() != null && actions.isRunning()) {
      perform(Action.RUN_HOOK, progress);
    }
  }

  /**
   * Does {@code work}. If that fails outside an operation, what it quiesced is released at once.
   */
  <T> T orRelease(Progress progress, Supplier<T> work) {
    try {
      return work.get();
    } catch (RuntimeException e) {
      boolean cancelled = Thread.interrupted();
      if (!record().unfinished() && !record().undo().equals(Undo.NONE)) {
        ReconcileLoop unused = loop(Optional.of(Saving.NONE), false, progress);
      }
      if (cancelled) {
        Thread.currentThread().interrupt();
      }
      throw e;
    }
  }

  private void repay(Action action, Progress progress) {
    if (record().owes(action)) {
      perform(action, progress);
    }
  }

  void perform(Action action, Progress progress) {
    boolean unused =
        actions.perform(
            action,
            new StackActions.Context(
                record(), Optional.empty(), Optional.empty(), progress, () -> requireNoHold(true)));
    update(it -> Transitions.done(it, action));
  }
}
