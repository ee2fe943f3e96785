package community.cloudy.agent.health;

import community.cloudy.base.Message;
import community.cloudy.services.spi.Issue;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * What the doctor found.
 *
 * @param name of the check
 * @param diagnosis what is to be said of it
 * @param seen what was seen, by the names of its places in the diagnosis
 * @param issue what it is in the list of issues; empty if nothing is wrong, or before {@link #at}
 */
public record Finding(
    String name, Diagnosis diagnosis, Map<String, String> seen, Optional<Issue> issue) {
  /** Copies the map. */
  public Finding {
    seen = Map.copyOf(seen);
  }

  /** Makes the result of one of the doctor's own checks. */
  public Finding(String name, Diagnosis diagnosis, Map<String, String> seen) {
    this(name, diagnosis, seen, Optional.empty());
  }

  /** Returns an issue that a part of the agent reports. */
  static Finding of(Issue issue) {
    return of(issue, Map.of());
  }

  static Finding of(Issue issue, Map<String, String> seen) {
    boolean fails = issue.severity() == Issue.Severity.FAILING;
    return new Finding(
        issue.subject(),
        fails ? Diagnosis.REPORTED_FAILURE : Diagnosis.REPORTED_WARNING,
        seen,
        Optional.of(issue));
  }

  /** Tells whether its words are those of its issue, and not of its diagnosis. */
  public boolean isReported() {
    return diagnosis == Diagnosis.REPORTED_FAILURE || diagnosis == Diagnosis.REPORTED_WARNING;
  }

  /** Returns it with its issue, if it fails or warns. */
  Finding at(Instant observed) {
    boolean fails = diagnosis.state() == Diagnosis.State.FAILING;
    if (issue.isPresent() || !(fails || diagnosis.state() == Diagnosis.State.WARNING)) {
      return this;
    }
    Issue made =
        new Issue(
            diagnosis.code(),
            name,
            fails ? Issue.Severity.FAILING : Issue.Severity.WARNING,
            Message.uncoded(diagnosis.evidence(seen)),
            observed,
            Optional.of(Message.uncoded(diagnosis.remedy(seen))).filter(it -> !it.isEmpty()));
    return new Finding(name, diagnosis, seen, Optional.of(made));
  }
}
