package community.cloudy.containers.backup;

import community.cloudy.containers.Progress;
import community.cloudy.containers.apps.App;
import community.cloudy.containers.apps.AppFailover;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.ExecResult;
import community.cloudy.containers.stacks.Stacks;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares a database by content, because a clean stop rewrites its files although nobody wrote.
 */
record DatabaseComparison(Parcel parcel, Backups backups, Engine engine, Stacks stacks) {
  private static final Logger LOG = LoggerFactory.getLogger(DatabaseComparison.class);
  private static final Duration LONGEST = Duration.ofMinutes(30);
  private static final int MAX_OUTPUT = 4096;

  boolean isSame(Parcel.Copy copy, String stack) {
    // The same name each time, so that a comparison cut short leaves nothing for long.
    String trial = "compare-" + Integer.toHexString(stack.hashCode());
    try {
      return AppFailover.among(stacks.appliedFiles(stack).content())
          .database()
          .map(AppFailover.Database::digest)
          .flatMap(
              hook ->
                  digest(copy, trial, hook)
                      .filter(
                          then ->
                              digest(parcel.pack(stack, Progress.NONE), trial, hook)
                                  .equals(Optional.of(then))))
          .isPresent();
    } catch (RuntimeException e) {
      LOG.warn("database not compared stack={} reason={}", stack, e.getMessage());
      return false;
    } finally {
      if (stacks.queries().isTrial(trial)) {
        backups.discard(trial);
      }
    }
  }

  private Optional<String> digest(Parcel.Copy copy, String trial, App.Hook hook) {
    parcel.show(copy, trial, Progress.NONE);
    return engine
        .containers()
        .list(Map.of(ComposeLabels.PROJECT, trial, ComposeLabels.SERVICE, hook.service()))
        .stream()
        .findFirst()
        .map(it -> engine.containers().exec(it.id(), hook.command(), LONGEST, MAX_OUTPUT))
        .filter(it -> it.exitCode() == 0 && !it.truncated() && !it.stdout().isBlank())
        .map(ExecResult::stdout);
  }
}
