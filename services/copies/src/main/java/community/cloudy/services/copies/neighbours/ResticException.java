package community.cloudy.services.copies.neighbours;

import community.cloudy.containers.restic.ResticFailure;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** Restic did not succeed. */
final class ResticException extends IOException {
  private static final long serialVersionUID = 1;

  private final String errors;

  /** Makes one of what it wrote to standard error. */
  ResticException(String errors) {
    super(new ResticFailure(errors).reason());
    this.errors = errors;
  }

  /** Returns which of these files it had trouble with, for whatever reason. */
  List<String> suspects(Set<String> files) {
    return files.stream().filter(new ResticFailure(errors)::mentions).toList();
  }

  /** Tells whether the neighbour has lost files, or copies lack a piece. */
  boolean isLack() {
    return new ResticFailure(errors).lacksData();
  }

  /**
   * Tells whether a failure is restic's, and the store's data rather than the link have caused it.
   */
  static boolean isDamage(Exception failure) {
    return failure instanceof ResticException it
        && (it.isLack() || new ResticFailure(it.errors).foundDamage());
  }
}
