package community.cloudy.agent.health;

import community.cloudy.agent.alerts.Outcome;
import community.cloudy.base.Printable;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.engine.EngineException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of a check. Most checks list only what is wrong, so each also says what it means that a
 * subject is not listed.
 *
 * @param name stable, because alerts store it
 * @param needs the subjects that the whole check depends on
 * @param unlisted the outcome for a subject that it once reported and now has no finding for
 */
record Check(
    String name,
    Instant at,
    List<Finding> findings,
    List<String> needs,
    Function<String, Outcome> unlisted) {
  /** The subject that fails while Docker does not answer. */
  static final String ENGINE = "stack";

  /** The subject that fails while the box has no network connection. */
  static final String NETWORK = "network";

  /** The kind of subject that a damaged state file is. */
  static final String STATE = "state";

  private static final Logger log = LoggerFactory.getLogger(Check.class);

  /** Runs a check whose subjects pass unless it lists them. */
  static Check run(String name, Instant now, Supplier<List<Finding>> work) {
    return run(name, now, work, any -> Outcome.PASSES);
  }

  /** A check that throws is an issue itself, hides no other, and ends no alert. */
  static Check run(
      String name, Instant now, Supplier<List<Finding>> work, Function<String, Outcome> unlisted) {
    try {
      return new Check(name, now, work.get(), List.of(), unlisted);
    } catch (RuntimeException e) {
      log.debug("Check failed check={}", name, e);
      String reason = e instanceof RefusedException ? String.valueOf(e.getMessage()) : e.toString();
      Finding failed =
          new Finding(name, Diagnosis.CHECK_FAILED, Map.of("reason", Printable.plain(reason)));
      return new Check(
          name,
          now,
          List.of(failed),
          e instanceof EngineException ? List.of(ENGINE) : List.of(),
          any -> Outcome.UNRESOLVED);
    }
  }

  /** Returns a copy that also depends on a subject. */
  Check needing(String subject) {
    return new Check(
        name, at, findings, Stream.concat(needs.stream(), Stream.of(subject)).toList(), unlisted);
  }

  /** Returns a copy in which each failure that another one explains is unknown. */
  Check given(Map<String, Finding> failing) {
    return new Check(
        name,
        at,
        findings.stream().map(it -> explained(it.needing(needs), failing)).toList(),
        needs,
        needs.stream().anyMatch(failing::containsKey) ? any -> Outcome.UNRESOLVED : unlisted);
  }

  private static Finding explained(Finding finding, Map<String, Finding> failing) {
    Stream<Finding> needed =
        finding.needs().stream()
            .filter(need -> finding.fails())
            .flatMap(need -> Stream.ofNullable(failing.get(need)));
    return Stream.concat(
            needed,
            failing.values().stream().filter(it -> isFileOf(it, finding) || isDiskOf(it, finding)))
        .filter(cause -> !cause.name().equals(finding.name()))
        .findFirst()
        .map(finding::blockedBy)
        .orElse(finding);
  }

  /** Any part may read a state file, and its failure then names the file. */
  private static boolean isFileOf(Finding cause, Finding finding) {
    return finding.isIssue()
        && nameIn(finding.name(), STATE).isEmpty()
        && nameIn(cause.name(), STATE)
            .filter(file -> finding.evidence().toString().contains("/" + file))
            .isPresent();
  }

  /** A module does not know which disk its folder is on, but names the folder. */
  private static boolean isDiskOf(Finding cause, Finding finding) {
    return finding.fails()
        && finding.seen().containsKey("module")
        && nameIn(cause.name(), "disk")
            .filter(
                at ->
                    at.length() > 1
                        && at.startsWith("/")
                        && finding.evidence().toString().contains(" " + at + "/"))
            .isPresent();
  }

  /** Returns the name in a subject of that kind, such as {@code wiki} of {@code stack wiki}. */
  static Optional<String> nameIn(String subject, String kind) {
    return Optional.of(subject)
        .filter(it -> it.startsWith(kind + " "))
        .map(it -> it.substring(kind.length() + 1));
  }
}
