package community.cloudy.agent.health;

import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.services.spi.Subject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of a check. An alert ends as recovered only for a subject that it lists as working, or
 * that it says it has examined.
 *
 * @param name stable, because alerts store it
 * @param findings what the doctor shows, where subjects that work are summarised
 * @param subjects one for each subject that should exist
 * @param needs the subjects that the whole check depends on
 * @param examined the subjects that this run has looked at, and lists only if they are faulty
 * @param unseen the subjects of which this run cannot even say whether they exist
 */
record Check(
    String name,
    Instant at,
    List<Finding> findings,
    List<Finding> subjects,
    List<Subject> needs,
    Predicate<Subject> examined,
    Predicate<Subject> unseen) {
  private static final Logger log = LoggerFactory.getLogger(Check.class);

  static Check of(String name, Instant now, List<Finding> findings) {
    return new Check(
        name, now, findings, List.of(), List.of(), Subject.parse(name)::equals, any -> false);
  }

  /** Runs a check that lists each of its subjects, whatever their state. */
  static Check run(String name, Instant now, Supplier<List<Finding>> work) {
    return guarded(name, now, () -> of(name, now, work.get()));
  }

  /** Runs a check that examines everything anew each time, and lists only faults. */
  static Check ofFaults(String name, Instant now, Supplier<List<Finding>> work) {
    return run(name, now, work).examining(any -> true);
  }

  /** A check that throws is an issue itself, hides no other, and ends no alert. */
  static Check guarded(String name, Instant now, Supplier<Check> work) {
    try {
      return work.get();
    } catch (RuntimeException e) {
      log.debug("Check failed check={}", name, e);
      Message reason =
          e instanceof RefusedException ? Message.from(e) : Message.uncoded(e.toString());
      Finding failed =
          new Finding(
                  name,
                  Diagnosis.CHECK_FAILED,
                  Map.of("reason", Printable.plain(reason.toString())))
              .needing(Dependencies.in(reason));
      Check check = of(name, now, List.of(failed)).notSeeing(any -> true);
      return e instanceof EngineException ? check.needing(Subject.ENGINE) : check;
    }
  }

  /** Returns a copy that also has these subjects. */
  Check listing(List<Finding> more) {
    return new Check(
        name,
        at,
        findings,
        Stream.concat(subjects.stream(), more.stream()).toList(),
        needs,
        examined,
        unseen);
  }

  /** Returns a copy that also depends on a subject. */
  Check needing(Subject subject) {
    return new Check(
        name,
        at,
        findings,
        subjects,
        Stream.concat(needs.stream(), Stream.of(subject)).toList(),
        examined,
        unseen);
  }

  Check examining(Predicate<Subject> more) {
    return new Check(name, at, findings, subjects, needs, examined.or(more), unseen);
  }

  Check notSeeing(Predicate<Subject> more) {
    return new Check(name, at, findings, subjects, needs, examined, unseen.or(more));
  }

  /** Returns a copy in which each failure that another one explains is unknown. */
  Check given(Dependencies failures) {
    UnaryOperator<Finding> explained = it -> failures.explain(it.needing(needs));
    return new Check(
            name,
            at,
            findings.stream().map(explained).toList(),
            subjects.stream().map(explained).toList(),
            needs,
            examined,
            unseen)
        .notSeeing(any -> needs.stream().anyMatch(failures::fails));
  }
}
