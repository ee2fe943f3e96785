package community.cloudy.agent.alerts;

import community.cloudy.base.Message;
import java.util.SortedMap;
import java.util.function.BiFunction;

/**
 * One run of all checks, as alerts need it.
 *
 * @param failures by subject
 * @param outcome takes a subject and the name of the check that once reported it, which is empty
 *     for an alert that an older release stored
 */
public record Observation(
    SortedMap<String, Failure> failures, BiFunction<String, String, Outcome> outcome) {
  /** What fails and what to do, with the name of the check that found it. */
  public record Failure(String check, Message text) {}
}
