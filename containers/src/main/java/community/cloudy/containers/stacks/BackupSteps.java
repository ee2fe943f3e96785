package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.containers.Progress;
import community.cloudy.containers.data.Exchanges;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.data.Tools;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.lifecycle.Action;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.stacks.StackQueue.Turn;
import community.cloudy.containers.stacks.deploy.Kills;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What backups, restores and restore tests ask of the controllers of stacks. Thread-safe; blocks.
 */
public final class BackupSteps {
  private static final Logger log = LoggerFactory.getLogger(BackupSteps.class);
  private static final Duration PATIENCE = Duration.ofMinutes(30);

  private final Stacks stacks;
  private final StackStore store;
  private final Engine engine;
  private final StackControllers controllers;
  private final Updates updates;
  private final Wishes wishes;

  BackupSteps(
      Stacks stacks,
      StackStore store,
      Engine engine,
      StackControllers controllers,
      Updates updates,
      Wishes wishes) {
    this.stacks = stacks;
    this.store = store;
    this.engine = engine;
    this.controllers = controllers;
    this.updates = updates;
    this.wishes = wishes;
  }

  /**
   * Makes a stack of files that were another's, or its own before it was removed, and brings it up.
   *
   * @param file the name of the Compose file among them
   * @param swarm whether the Swarm is to run it that this node manages
   * @param free tells whether a port can be had, if it is a copy of another stack: it gets names
   *     and ports of its own
   * @param saving puts its data in their places, and takes them away if it does not become well
   */
  public void create(
      String name,
      String file,
      StackFiles files,
      boolean swarm,
      Optional<IntPredicate> free,
      String by,
      Saving saving,
      Progress progress) {
    StackNames.check(name);
    controllers.inTurn(
        name,
        Turn.EXCLUSIVE,
        stack -> {
          stacks.refuseExisting(name);
          updates.create(name, file, files, swarm, free, by, saving, progress);
          log.info("stack restored name={} by={}", name, by);
        });
  }

  /**
   * Makes a stack of another's files to see whether they and its data are good: nobody reaches it,
   * and it reaches nobody. Whoever made it removes it.
   *
   * @param shown whether the node itself reaches it, at its containers
   */
  public void tryOut(
      String name,
      String file,
      StackFiles files,
      boolean shown,
      String by,
      Saving saving,
      Progress progress) {
    StackNames.check(name);
    controllers.inTurn(
        name,
        Turn.EXCLUSIVE,
        stack -> {
          stacks.refuseExisting(name);
          updates.tryOut(name, file, files, shown, by, saving, progress);
        });
  }

  /** Changes a stack like an update, and brings it up even if it was taken down. */
  public void replace(String name, StackFiles files, String by, Saving saving, Progress progress) {
    controllers.inTurn(
        name,
        Turn.EXCLUSIVE,
        stack -> {
          stack.admit(progress);
          stacks.managed(name);
          updates.replace(name, files, by, saving, progress);
          log.info("stack replaced name={} by={}", name, by);
        });
  }

  /**
   * Returns the files that go with a stack's data: those in its folder, without edits that its
   * containers lack.
   */
  public StackFiles filesInUse(String name, Progress progress) {
    StackFiles files = stacks.files(name);
    Optional<StackFiles> running = updates.adopted().beforeUnappliedEdits(name);
    running.ifPresent(any -> progress.warn(Message.of("backup-without-edits", name, name)));
    return running.orElse(files);
  }

  /** Tells whether a stack stands still only because it is being saved. */
  public boolean isSaved(String name) {
    return controllers.isQuiesced(name);
  }

  /**
   * Copies a stack's data while they are consistent, within {@link #backUp}. The controller resumes
   * the stack, also after a failure or a crash.
   */
  public <T> T whileQuiesced(
      String name, Quiesce how, Progress progress, Quiesce.Copying<T> copying) throws IOException {
    return controllers.of(name).whileQuiesced(how, progress, copying);
  }

  /**
   * Begins to exchange a stack's data, within a {@link Saving}. The controller stops the stack, and
   * confirms or undoes the exchange.
   */
  public Exchanges exchange(String name, List<Place> places, Tools tools, Progress progress) {
    return Exchanges.begin(
        stacks.work(),
        engine,
        name,
        places,
        tools,
        note -> controllers.of(name).exchange(note, progress));
  }

  /**
   * Has {@code adding} add files to a place while the stack is stopped. What it has prepared there
   * is removed and the stack resumed, also after a failure or a crash.
   *
   * @param first is run ahead of that, once nobody else may change the stack
   * @throws StackException under any hold, and during another operation
   */
  public <T> T addTo(
      String name,
      Supplier<Place> first,
      Tools tools,
      Progress progress,
      Function<Exchanges, T> adding) {
    StackController stack = controllers.of(name);
    return stack.turn(
        Turn.EXCLUSIVE,
        () -> {
          stack.requireStartable();
          List<Place> places = List.of(first.get());
          return stack.orRelease(
              progress,
              () -> {
                stack.quiesce(new Quiesce.Stop(true), progress);
                Exchanges exchanges = exchange(name, places, tools, progress);
                T result;
                try {
                  result = adding.apply(exchanges);
                } catch (RuntimeException e) {
                  tidy(exchanges, e);
                  throw e;
                }
                exchanges.confirm();
                stack.release(true, progress);
                return result;
              });
        });
  }

  /** Also after a cancelled job. If it fails, the controller tries again. */
  private static void tidy(Exchanges exchanges, RuntimeException failure) {
    boolean cancelled = Thread.interrupted();
    try {
      exchanges.undo();
    } catch (RuntimeException e) {
      failure.addSuppressed(e);
    } finally {
      if (cancelled) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Sets the backups that undo an update after a crash. */
  public void undoBy(UpdateBackups backups) {
    store.backups(backups);
  }

  /**
   * Backs a stack up by {@code work} while nobody else may change it; {@link #afterBackup} waits
   * for its end.
   */
  public <T> T backUp(String name, Supplier<T> work) {
    return controllers.of(name).backUp(work);
  }

  /** Tells whether a stack is being backed up, though it may still run. */
  public boolean isBackedUp(String name) {
    return controllers.find(name).filter(it -> it.queue().is(Turn.BACKUP)).isPresent();
  }

  /**
   * Returns once a stack is not being backed up.
   *
   * @throws StackException BUSY if that takes more than half an hour
   */
  public void afterBackup(String name, Progress progress) {
    if (isBackedUp(name)) {
      progress.report(Message.of("step-wait-backup", PATIENCE.toMinutes()), 0, Progress.UNKNOWN);
      controllers.of(name).queue().awaitBackup(PATIENCE);
    }
  }

  /** Does {@code work} with more allowed to a stack, which stays only if the policy then agrees. */
  public void allowing(String name, List<Grant> allow, String by, Runnable work) {
    Wanted wanted = new Wanted(new StackFiles(new TreeMap<>()), Map.of(), allow);
    controllers.inTurn(
        name, Turn.EXCLUSIVE, stack -> wishes.allowing(name, wanted, by, files -> work.run()));
  }

  /**
   * Forgets a stack whose first start failed, with its containers. Its volumes stay, and its folder
   * if anything but its own files lies there.
   */
  public void forget(String name) {
    if (stacks.keeps(name)) {
      controllers.inTurn(
          name,
          Turn.EXCLUSIVE,
          stack -> {
            // Otherwise the controller still has data to put back, and forgets it afterwards.
            if (!stack.record().unfinished()) {
              stack.perform(Action.FORGET, Progress.NONE);
            }
          });
    } else {
      store.removeEmptyHome(name);
    }
  }

  /** Returns the services that had to be killed when the stack was last stopped. */
  public List<String> killed(String name) {
    return Kills.file(store.state(name)).get().services();
  }
}
