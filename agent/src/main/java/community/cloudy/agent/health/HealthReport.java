package community.cloudy.agent.health;

import community.cloudy.agent.alerts.Observation;
import community.cloudy.agent.alerts.Outcome;
import community.cloudy.agent.modules.ModuleState;
import community.cloudy.containers.stacks.Stack;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
    Map<String, Finding> failing = new HashMap<>();
    checks.stream()
        .flatMap(it -> it.findings().stream())
        .filter(Finding::fails)
        .forEach(it -> failing.putIfAbsent(it.name(), it));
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

  private Stream<Finding> findings() {
    return checks.stream().flatMap(it -> it.findings().stream());
  }

  /** Returns the findings that fail or warn. */
  public List<Finding> issues() {
    return findings().filter(Finding::isIssue).toList();
  }

  /** Tells whether a subject fails, by itself or because of another. */
  boolean fails(String subject) {
    return findings().anyMatch(it -> it.name().equals(subject) && (it.fails() || it.isBlocked()));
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

  /** Where it is not known which check reported a subject, the most cautious one decides. */
  private Outcome outcome(String subject, String reportedBy) {
    String check = reportedBy.isEmpty() && subject.startsWith("module ") ? subject : reportedBy;
    return findings()
        .filter(it -> it.name().equals(subject))
        .map(HealthReport::outcome)
        .max(Comparator.naturalOrder())
        .or(
            () ->
                checks.stream()
                    .filter(it -> check.isEmpty() || it.name().equals(check))
                    .map(it -> it.unlisted().apply(subject))
                    .max(Comparator.naturalOrder()))
        .orElse(Outcome.REMOVED);
  }

  private static Outcome outcome(Finding finding) {
    if (finding.isAlone()) {
      return Outcome.REMOVED;
    }
    // These are unknown for good, although what had failed was checked.
    boolean isSettled = finding.is(Diagnosis.MODULE_IDLE) || finding.is(Diagnosis.ADDRESS_GUESSED);
    return isAlerted(finding) || (finding.state() == Finding.State.UNKNOWN && !isSettled)
        ? Outcome.UNRESOLVED
        : Outcome.PASSES;
  }
}
