package community.cloudy.containers.lifecycle;

import community.cloudy.containers.data.Exchanges;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * All that the next agent needs to go on with a stack after a crash.
 *
 * @param up whether it should run
 * @param applied the version that was last applied with success; 0 for none
 * @param problem why the last change did not succeed; empty if it did
 * @param holds those that somebody placed, with their reasons; missing disks are observed instead
 */
public record StackRecord(
    boolean up,
    int applied,
    String problem,
    Map<Hold.Kind, String> holds,
    Operation operation,
    Undo undo) {
  /** A stack of which nothing was applied. */
  public static final StackRecord NEW =
      new StackRecord(false, 0, "", Map.of(), Operation.NONE, Undo.NONE);

  /** Fills in what earlier releases did not write. */
  public StackRecord {
    problem = problem == null ? "" : problem;
    holds = holds == null ? Map.of() : Map.copyOf(holds);
    operation = operation == null ? Operation.NONE : operation;
    undo = undo == null ? Undo.NONE : undo;
    if (applied < 0) {
      throw new IllegalArgumentException("a stack's version is not negative");
    }
  }

  /** Returns the version being applied; 0 while none is. */
  public int intended() {
    return operation.has(Operation.Flag.APPLYING) ? operation.version() : 0;
  }

  /** Returns the version to go back to if the operation fails; 0 if there is none. */
  public int previous() {
    return applied == operation.version() ? 0 : applied;
  }

  /** Tells whether an operation or an exchange is unfinished, so that no other may begin. */
  public boolean unfinished() {
    return operation.step() != Operation.Step.IDLE || undo.exchange() != null;
  }

  /** Tells whether data are exchanged, wholly or in part, and can still be moved back. */
  public boolean exchanging() {
    return undo.exchange() != null && !undo.exchange().confirmed();
  }

  /** Tells whether undoing what is unfinished may take that backup. */
  public boolean needs(String backup) {
    return operation.backup().equals(backup)
        || partial().filter(it -> it.backup().equals(backup)).isPresent();
  }

  /** Returns what a backup must supply to undo the exchange, if moving files back is not enough. */
  public Optional<Exchanges.Partial> recovery() {
    boolean hasRun =
        operation.kind() == Operation.Kind.RESTORE && operation.has(Operation.Flag.SET_ASIDE);
    return partial().filter(it -> it.deleted() || hasRun);
  }

  private Optional<Exchanges.Partial> partial() {
    return Optional.ofNullable(undo.exchange())
        .filter(it -> !it.confirmed())
        .map(Exchanges.Note::partial);
  }

  /** Tells whether an action is still to be done. */
  public boolean owes(Action action) {
    return undo.owed().contains(action);
  }

  /** Returns this with an action owed, or no longer. */
  public StackRecord owing(Action action, boolean owed) {
    Set<Action> next = new TreeSet<>(undo.owed());
    boolean unused = owed ? next.add(action) : next.remove(action);
    return with(new Undo(next, undo.hook(), undo.exchange()));
  }

  /** Returns this with the command that is owed, or none. */
  public StackRecord withHook(Optional<Undo.Hook> hook) {
    return with(new Undo(undo.owed(), hook.orElse(null), undo.exchange()));
  }

  /** Returns this with an exchange of data, or none. */
  public StackRecord withExchange(Optional<Exchanges.Note> exchange) {
    return with(new Undo(undo.owed(), undo.hook(), exchange.orElse(null)));
  }

  /** Returns this with a hold placed for {@code reason}, or lifted. */
  public StackRecord withHold(Hold.Kind kind, Optional<String> reason) {
    Map<Hold.Kind, String> next = new TreeMap<>(holds);
    next.compute(kind, (same, before) -> reason.orElse(null));
    return new StackRecord(up, applied, problem, next, operation, undo);
  }

  /** Returns this with another desired state. */
  public StackRecord withUp(boolean wanted) {
    return new StackRecord(wanted, applied, problem, holds, operation, undo);
  }

  /** Returns this with another applied version. */
  public StackRecord withApplied(int version) {
    return new StackRecord(up, version, problem, holds, operation, undo);
  }

  /** Returns this with another problem; empty for none. */
  public StackRecord withProblem(String reason) {
    return new StackRecord(up, applied, reason, holds, operation, undo);
  }

  /** Returns this with another operation. */
  public StackRecord with(Operation next) {
    return new StackRecord(up, applied, problem, holds, next, undo);
  }

  private StackRecord with(Undo next) {
    return new StackRecord(up, applied, problem, holds, operation, next);
  }
}
