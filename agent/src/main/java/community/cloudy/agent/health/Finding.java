package community.cloudy.agent.health;

import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.Subject;
import community.cloudy.services.spi.SubjectStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a check found of one subject. It is an issue if it fails or warns.
 *
 * @param code the kind of result, stable across releases
 * @param fix what to do; may be empty
 * @param seen values by name, for the dashboard's buttons and other programs
 * @param observed when, if the part that reports it says so
 * @param needs the subjects whose failure explains a failure of this one
 */
public record Finding(
    Subject subject,
    State state,
    String code,
    Message evidence,
    Message fix,
    Map<String, String> seen,
    Optional<Instant> observed,
    List<Subject> needs) {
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

  /** Makes a result about a part that the node has once, such as its {@code clock}. */
  Finding(String part, Diagnosis diagnosis, Map<String, String> seen) {
    this(Subject.parse(part), diagnosis, seen);
  }

  /** Makes a result of one of the agent's own checks. */
  Finding(Subject subject, Diagnosis diagnosis, Map<String, String> seen) {
    this(
        subject,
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
        Subject.parse(issue.subject()),
        issue.severity() == Issue.Severity.FAILING ? State.FAILING : State.WARNING,
        issue.code(),
        issue.evidence(),
        issue.fix().orElse(Message.EMPTY),
        seen,
        Optional.of(issue.observed()),
        Dependencies.in(issue.evidence()));
  }

  /** Returns what a subject's last probe says. */
  static Finding of(SubjectStatus status, Map<String, String> seen) {
    boolean isOk = status.state() == Health.State.OK;
    return status
        .issue()
        .map(it -> of(it, seen))
        .orElseGet(
            () ->
                new Finding(
                    status.subject(),
                    isOk ? State.OK : State.UNKNOWN,
                    isOk ? "probe-ok" : "probe-unknown",
                    status.evidence().mapValues(Printable::plain),
                    Message.EMPTY,
                    seen,
                    status.observed(),
                    List.of()));
  }

  /** Returns what was seen just now of a subject that has no issue. */
  static Finding of(Subject subject, Health.State state, Message evidence, Instant now) {
    return of(
        new SubjectStatus(subject, state, evidence, Optional.of(now), Optional.empty()), Map.of());
  }

  static List<Finding> ofAll(List<Issue> issues) {
    return issues.stream().map(Finding::of).toList();
  }

  /** Returns the printed subject, such as {@code stack wiki}. */
  public String name() {
    return subject.toString();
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

  /** Tells whether it warns that its subject has been unknown for too long. */
  boolean isStale() {
    return code.equals(SubjectStatus.STALE);
  }

  boolean isBlocked() {
    return code.equals(BLOCKED);
  }

  /** Returns a copy that also depends on these subjects. */
  Finding needing(List<Subject> more) {
    return new Finding(
        subject,
        state,
        code,
        evidence,
        fix,
        seen,
        observed,
        Stream.concat(needs.stream(), more.stream()).toList());
  }

  /** Returns the same result for that subject, as observed at that time. */
  Finding about(Subject other, Optional<Instant> at) {
    return new Finding(other, state, code, evidence, fix, seen, at, needs);
  }

  /** Returns it as unknown: nobody can tell whether it would work without that other failure. */
  Finding blockedBy(Finding cause) {
    return new Finding(
        subject,
        State.UNKNOWN,
        BLOCKED,
        Message.of("doctor-blocked", evidence, cause.evidence),
        Message.EMPTY,
        Map.of("cause", cause.name()),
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
