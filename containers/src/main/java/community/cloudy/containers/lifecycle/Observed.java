package community.cloudy.containers.lifecycle;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * What {@link Reconciler} knows beside the record. The suppliers ask Docker, so they are called
 * only when needed.
 *
 * @param holds those in force now, the strictest first
 * @param requested whether the caller that began the operation still waits for it
 * @param startDue whether to check that the stack runs; otherwise a container that somebody stopped
 *     stays stopped
 * @param running whether a container runs or is restarting
 * @param hasData whether the stack can write anywhere that lasts
 */
public record Observed(
    List<Hold> holds,
    boolean requested,
    boolean startDue,
    BooleanSupplier running,
    BooleanSupplier hasData) {
  /** Returns the hold that forbids starting containers. */
  public Optional<Hold> hold() {
    return holds.stream()
        .filter(hold -> !(requested && hold.kind() == Hold.Kind.AWAITS_PEER))
        .findFirst();
  }

  boolean has(Hold.Kind kind) {
    return holds.stream().anyMatch(hold -> hold.kind() == kind);
  }
}
