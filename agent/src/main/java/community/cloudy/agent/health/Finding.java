package community.cloudy.agent.health;

import community.cloudy.base.Message;
import community.cloudy.services.spi.Issue;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a check found of one subject. It is an issue if it fails or warns.
 *
 * @param name the subject, such as {@code stack wiki}
 * @param code the kind of result, stable across releases
 * @param fix what to do; may be empty
 * @param seen values by name, for the dashboard's buttons and other programs
 * @param observed when, if the part that reports it says so
 * @param needs the subjects whose failure explains a failure of this one
 */
public record Finding(
    String name,
    State state,
    String code,
    Message evidence,
    Message fix,
    Map<String, String> seen,
    Optional<Instant> observed,
    List<String> needs) {
  private static final String BLOCKED = "check-blocked";

  /** How a check went. */
  public enum State {
    /** Nothing is wrong. */
    OK,
    /** Something does not work. */
    FAILING,
    /** Nothing is broken, but the owner should act. */
    WARNING,
    /** It could not be found out. */
    UNKNOWN
  }

  /** Copies the collections. */
  public Finding {
    seen = Map.copyOf(seen);
    needs = List.copyOf(needs);
  }

  /** Makes a result of one of the agent's own checks. */
  Finding(String name, Diagnosis diagnosis, Map<String, String> seen) {
    this(
        name,
        diagnosis.state(),
        diagnosis.code(),
        diagnosis.evidence(seen),
        diagnosis.fix(seen),
        seen,
        Optional.empty(),
        List.of());
  }

  /** Returns what a module or another part of the agent reports. */
  static Finding of(Issue issue) {
    return of(issue, Map.of());
  }

  static Finding of(Issue issue, Map<String, String> seen) {
    return new Finding(
        issue.subject(),
        issue.severity() == Issue.Severity.FAILING ? State.FAILING : State.WARNING,
        issue.code(),
        issue.evidence(),
        issue.fix().orElse(Message.EMPTY),
        seen,
        Optional.of(issue.observed()),
        List.of());
  }

  static List<Finding> ofAll(List<Issue> issues) {
    return issues.stream().map(Finding::of).toList();
  }

  /** Tells whether it has that result. */
  public boolean is(Diagnosis diagnosis) {
    return code.equals(diagnosis.code());
  }

  /** Tells whether it fails or warns. */
  public boolean isIssue() {
    return fails() || state == State.WARNING;
  }

  boolean fails() {
    return state == State.FAILING;
  }

  /** Tells whether it says that the node has no members, and was not told to join any. */
  boolean isAlone() {
    return is(Diagnosis.GOSSIP_ALONE) || is(Diagnosis.GOSSIP_LOST);
  }

  boolean isBlocked() {
    return code.equals(BLOCKED);
  }

  /** Returns a copy that also depends on these subjects. */
  Finding needing(List<String> more) {
    return new Finding(
        name,
        state,
        code,
        evidence,
        fix,
        seen,
        observed,
        Stream.concat(needs.stream(), more.stream()).toList());
  }

  /** Returns it as unknown: nobody can tell whether it would work without that other failure. */
  Finding blockedBy(Finding cause) {
    return new Finding(
        name,
        State.UNKNOWN,
        BLOCKED,
        Message.of("doctor-blocked", evidence, cause.evidence),
        Message.EMPTY,
        Map.of("cause", cause.name),
        Optional.empty(),
        needs);
  }

  /** Returns the evidence, followed by the fix. */
  Message text() {
    return fix.isEmpty() ? evidence : sentences(evidence, fix);
  }

  static Message sentences(Message first, Message second) {
    return Message.join(first.toString().endsWith(".") ? " " : ". ", List.of(first, second));
  }
}
