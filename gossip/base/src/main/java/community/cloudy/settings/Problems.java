package community.cloudy.settings;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Collects what is wrong, so that a person mends a file in one round. */
public final class Problems {
  private static final Comparator<Problem> ORDER =
      Comparator.comparing((Problem problem) -> problem.origin().source())
          .thenComparing(problem -> problem.origin().line())
          .thenComparing(problem -> problem.origin().column());

  private final List<Problem> found = new ArrayList<>();

  /** Adds one. */
  public void add(Origin origin, String message) {
    found.add(new Problem(origin, message));
  }

  /** Returns everything found, in the order of the files. */
  public List<Problem> found() {
    return found.stream().sorted(ORDER).toList();
  }
}
