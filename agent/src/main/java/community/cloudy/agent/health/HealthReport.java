package community.cloudy.agent.health;

import community.cloudy.agent.alerts.Observation;
import community.cloudy.agent.alerts.Outcome;
import community.cloudy.agent.modules.ModuleState;
import community.cloudy.containers.stacks.Stack;
import community.cloudy.services.spi.Subject;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * The results of all checks with their dependencies applied, and the states that they came from.
 */
public final class HealthReport {
  /** The owner wrote these settings, and they do not change by themselves. */
  private static final Set<Diagnosis> NOT_ALERTED =
      Set.of(
          Diagnosis.CONFIG_NOT_OPENED,
          Diagnosis.CONFIG_INSECURE,
          Diagnosis.CONFIG_PLAIN_LDAP,
          Diagnosis.CONFIG_OPEN_GOSSIP,
          Diagnosis.CONFIG_FIRST_PASSWORD);

  private final List<Check> checks;
  private final List<ModuleState> modules;
  private final List<Stack> stacks;
  private final List<Verdict> verdicts;

  HealthReport(
      List<Check> checks, List<ModuleState> modules, List<Stack> stacks, List<Verdict> verdicts) {
    Dependencies failing = new Dependencies(checks.stream().flatMap(it -> it.findings().stream()));
    this.checks = checks.stream().map(it -> it.given(failing)).toList();
    this.modules = modules;
    this.stacks = stacks;
    this.verdicts = verdicts;
  }

  /** Returns the enabled modules. */
  public List<ModuleState> modules() {
    return modules;
  }

  List<Stack> stacks() {
    return stacks;
  }

  /** Returns the backup status of each stack with data. */
  public List<Verdict> verdicts() {
    return verdicts;
  }

  /** Converts each finding, together with the time at which its check ran. */
  public <T> List<T> map(BiFunction<Finding, Instant, T> convert) {
    return checks.stream()
        .flatMap(check -> check.findings().stream().map(it -> convert.apply(it, check.at())))
        .toList();
  }

  /** Returns the status of each subject that should exist. */
  public List<Finding> subjects() {
    return checks.stream().flatMap(it -> it.subjects().stream()).toList();
  }

  private Stream<Finding> findings() {
    return checks.stream().flatMap(it -> it.findings().stream());
  }

  /** Returns the findings that fail or warn. */
  public List<Finding> issues() {
    return findings().filter(Finding::isIssue).toList();
  }

  /** Tells whether a subject fails, by itself or because of another. */
  boolean fails(Subject subject) {
    return findings()
        .anyMatch(it -> it.subject().equals(subject) && (it.fails() || it.isBlocked()));
  }

  /** Returns what the owner is alerted of. */
  public Observation forAlerts() {
    SortedMap<String, Observation.Failure> all = new TreeMap<>();
    for (Check check : checks) {
      for (Finding finding : check.findings()) {
        if (isAlerted(finding)) {
          all.merge(
              finding.name(),
              new Observation.Failure(check.name(), finding.text()),
              (one, next) ->
                  new Observation.Failure(one.check(), Finding.sentences(one.text(), next.text())));
        }
      }
    }
    return new Observation(all, this::outcome);
  }

  private static boolean isAlerted(Finding finding) {
    return finding.fails() && NOT_ALERTED.stream().noneMatch(finding::is);
  }

  private Outcome outcome(String printed, String reportedBy) {
    Subject subject = Subject.parse(printed);
    return Stream.concat(findings(), subjects().stream())
        .filter(it -> it.subject().equals(subject))
        .map(HealthReport::outcome)
        .max(Comparator.naturalOrder())
        .orElseGet(() -> ofUnlisted(subject, reporters(subject, reportedBy)));
  }

  /** Older releases did not store the check. It is then that of the subject's kind, or any. */
  private List<Check> reporters(Subject subject, String stored) {
    Subject usual = subject.kind() == Subject.Kind.MODULE ? subject : subject.kind().whole();
    String name = stored.isEmpty() ? usual.toString() : stored;
    List<Check> named = checks.stream().filter(it -> it.name().equals(name)).toList();
    return named.isEmpty() && stored.isEmpty() && subject.kind() != Subject.Kind.MODULE
        ? checks
        : named;
  }

  private static Outcome ofUnlisted(Subject subject, List<Check> reporters) {
    if (reporters.stream().anyMatch(it -> it.unseen().test(subject))) {
      return Outcome.UNRESOLVED;
    }
    return reporters.stream().anyMatch(it -> it.examined().test(subject))
        ? Outcome.PASSES
        : Outcome.REMOVED;
  }

  private static Outcome outcome(Finding finding) {
    if (finding.isAlone()) {
      return Outcome.REMOVED;
    }
    // These are unknown for good, although what had failed was checked.
    boolean isSettled = finding.is(Diagnosis.MODULE_IDLE) || finding.is(Diagnosis.ADDRESS_GUESSED);
    boolean passes =
        switch (finding.state()) {
          case OK -> true;
          case WARNING -> !finding.isStale();
          case FAILING -> !isAlerted(finding);
          case UNKNOWN -> isSettled;
        };
    return passes ? Outcome.PASSES : Outcome.UNRESOLVED;
  }
}
