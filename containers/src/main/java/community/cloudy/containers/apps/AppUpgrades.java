package community.cloudy.containers.apps;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.Progress;
import community.cloudy.containers.stacks.Saving;
import community.cloudy.containers.stacks.StackException;
import community.cloudy.containers.stacks.Stacks;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes one recorded operation of an app's upgrade steps, which goes on after a crash. Thread-safe;
 * blocks.
 */
public final class AppUpgrades {
  private static final Logger log = LoggerFactory.getLogger(AppUpgrades.class);

  /** The update itself may be what brings the box down. */
  private static final int MOST_RESUMES = 3;

  private final Stacks stacks;
  private final AppChanges changes;
  private final AppShelf shelf;
  private final Set<String> running = ConcurrentHashMap.newKeySet();

  /** A full disk may not take the failure, and the update must not be retried for ever then. */
  private final Map<String, String> failures = new ConcurrentHashMap<>();

  AppUpgrades(AppChanges changes, AppShelf shelf) {
    this.changes = changes;
    this.shelf = shelf;
    stacks = changes.stacks();
  }

  /** Walks the steps to {@code offer}. If one fails, the stack stays at the one before. */
  void update(AppChanges.Request request, AppShelf.Offer offer) {
    String stack = request.stack();
    if (!running.add(stack)) {
      throw new StackException(Code.STACK_BUSY, Message.of("app-upgrade-running", stack));
    }
    try {
      failures.remove(stack);
      walk(request, offer);
    } catch (RuntimeException e) {
      failed(stack, e);
      throw e;
    } finally {
      running.remove(stack);
    }
  }

  private void walk(AppChanges.Request request, AppShelf.Offer offer) {
    String stack = request.stack();
    String to = offer.app().version();
    List<AppShelf.Offer> steps = changes.stepsBefore(stack, offer);
    UpgradeRecord last = record(stack);
    boolean goesOn = last.isMidway(installed(stack));
    if (steps.isEmpty() && !goesOn) {
      changes.step(request, offer, backup -> UpgradeRecord.NONE.write(stacks, stack));
      return;
    }
    UpgradeRecord begun =
        goesOn
            ? last.goingOn(to, request.by())
            : new UpgradeRecord(installed(stack), to, request.by(), "", false, "", 0);
    begun.write(stacks, stack);
    steps.forEach(step -> changes.fetch(request, step));
    changes.fetch(request, offer);
    for (AppShelf.Offer step : steps) {
      String now = installed(stack);
      // The controller may have finished a step that a crash had cut off.
      if (VersionOrder.isOlder(now, step.app().version())) {
        request
            .progress()
            .report(Message.of("app-step", stack, step.app().version()), 0, Progress.UNKNOWN);
        changes.step(
            request,
            step,
            backup ->
                backup
                    .filter(any -> now.equals(begun.from()))
                    .ifPresent(id -> begun.withBackup(id).write(stacks, stack)));
      }
    }
    changes.step(request, offer, backup -> {});
    record(stack).finished().write(stacks, stack);
  }

  private void failed(String stack, RuntimeException why) {
    UpgradeRecord record = record(stack);
    if (!record.done()) {
      String reason = Message.from(why).toString();
      failures.put(stack, reason);
      try {
        record.failed(reason).write(stacks, stack);
      } catch (StackException e) {
        why.addSuppressed(e);
      }
    }
  }

  /**
   * Goes on with the updates that a crash has left between two steps; to be called now and then.
   *
   * @param savings gives what backs a stack up before a step
   */
  public void resume(BiFunction<String, Progress, Saving> savings) {
    for (String stack : stacks.names()) {
      try {
        // Asked in the stack's turn too, which is refused while its controller is still at work.
        if (stacks.queries().isRestored(stack)
            && isCutOff(stack)
            && stacks.alone(stack, () -> isCutOff(stack))) {
          String version =
              stacks.asJob(
                  "app.update",
                  stack,
                  Progress.NONE,
                  job -> resume(stack, () -> savings.apply(stack, job), job));
          log.info("app update finished after a crash stack={} version={}", stack, version);
        }
      } catch (RefusedException e) {
        log.warn("app update not resumed stack={} reason={}", stack, e.getMessage());
      }
    }
  }

  private String resume(String stack, Supplier<Saving> savings, Progress progress) {
    UpgradeRecord record = record(stack);
    Map<String, byte[]> applied = changes.stacks().appliedFiles(stack).content();
    InstalledApp app = AppChanges.installed(stack, applied);
    // Nobody has asked for another version than that.
    Optional<AppShelf.Offer> offer =
        shelf
            .find(app.catalogue(), app.app().id())
            .map(it -> changes.offer(app, applied, it))
            .filter(
                it -> it.app().version().equals(record.to()) && record.resumed() < MOST_RESUMES);
    if (offer.isEmpty()) {
      StackException why = new StackException(Code.FAILED, Message.of("operation-interrupted"));
      failed(stack, why);
      throw why;
    }
    // The first step has stored the answers and the grants.
    update(
        new AppChanges.Request(
            stack,
            Map.of(),
            false,
            List.of(),
            record.by(),
            record.backup().isEmpty() ? () -> Saving.NONE : savings,
            progress),
        offer.get());
    return record.to();
  }

  private boolean isCutOff(String stack) {
    UpgradeRecord record = record(stack);
    if (running.contains(stack) || record.done() || !failure(stack).isEmpty()) {
      return false;
    }
    if (installed(stack).equals(record.to())) {
      // The controller has finished the last step; a later rollback must not start it again.
      record.finished().write(stacks, stack);
    }
    return record.isMidway(installed(stack));
  }

  /** Says that an app has stayed between two steps, why, and which backup is from before. */
  public Optional<Message> problem(String stack) {
    UpgradeRecord record = record(stack);
    if (record.done() || failure(stack).isEmpty() || !record.isMidway(installed(stack))) {
      return Optional.empty();
    }
    Message stopped =
        Message.of(
            "app-upgrade-stopped",
            stack,
            record.to(),
            installed(stack),
            Message.uncoded(failure(stack)));
    return Optional.of(
        record.backup().isEmpty()
            ? stopped
            : Message.of("app-upgrade-backup", stopped, record.backup()));
  }

  private String failure(String stack) {
    return failures.getOrDefault(stack, record(stack).failure());
  }

  private UpgradeRecord record(String stack) {
    return UpgradeRecord.of(stacks, stack);
  }

  private String installed(String stack) {
    return changes.installed(stack).app().version();
  }
}
