package community.cloudy.containers.backup;

import community.cloudy.containers.Progress;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.policy.Exceptions.Granted;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.stacks.Stacks;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proves that backups can be used: each is brought up beside all others until it is well, cut off
 * from every network, and removed. To be used from one thread.
 */
public final class Trials {
  private static final Logger LOG = LoggerFactory.getLogger(Trials.class);
  private static final String NAME = "cloudy-trial";
  private static final String BY = "cloudy";

  /** What lets a stack out of its own place; without it a trial fails rather than disturbs. */
  private static final Set<Grant.Kind> LEADS_OUT =
      EnumSet.of(
          Grant.Kind.PRIVILEGED,
          Grant.Kind.DEVICE,
          Grant.Kind.ENGINE_SOCKET,
          Grant.Kind.HOST,
          Grant.Kind.ADDRESS,
          Grant.Kind.SUBNET,
          Grant.Kind.NETWORK);

  private static final AtomicBoolean RUNNING = new AtomicBoolean();

  private final Engine engine;
  private final Stacks stacks;
  private final DiskFloor floor;

  /** Will try backups on this engine. */
  public Trials(Engine engine, Stacks stacks, DiskFloor floor) {
    this.engine = engine;
    this.stacks = stacks;
    this.floor = floor;
  }

  /**
   * Tries a backup; blocks until it is gone again.
   *
   * @param file the backup, which need not be in the node's folder
   * @return how long it took from the backup to a stack that is well
   * @throws RuntimeException the reason, if it did not become well
   */
  public Duration run(Path file, Progress progress) {
    return run(() -> Archive.open(file), progress);
  }

  /** Tries one in the same way that lies in a repository. */
  public Duration run(ResticBackups backups, String id, Progress progress) {
    return run(() -> backups.open(id), progress);
  }

  /** Tries one in the same way, in whatever form it is. */
  Duration run(Supplier<Opened> backup, Progress progress) {
    return stacks.asJob("backup.test", NAME, progress, job -> test(backup, job));
  }

  private Duration test(Supplier<Opened> backup, Progress progress) {
    sweep();
    RUNNING.set(true);
    long begin = System.nanoTime();
    Runnable tidy = () -> {};
    try (Opened archive = backup.get()) {
      if (new Ownership(stacks).mayBeTenants(archive.manifest())) {
        // A trial would run a tenant's programs outside their quota, so their backup is only read.
        archive.check(progress);
        return Duration.ofNanos(System.nanoTime() - begin);
      }
      new OwnImages(engine, stacks).needAll(archive.manifest());
      Restoring restoring = new Restoring(engine, stacks, floor, archive, NAME, true, progress);
      tidy = restoring::forgetImages;
      stacks.alone(
          NAME,
          () -> {
            archive.verify(progress);
            List<Grant> allowed = allowed(archive.manifest().stack());
            stacks.allowing(NAME, allowed, BY, () -> restoring.tryOut(BY, false));
            return NAME;
          });
      return Duration.ofNanos(System.nanoTime() - begin);
    } finally {
      RUNNING.set(false);
      sweep();
      tidy.run();
    }
  }

  private List<Grant> allowed(String stack) {
    return stacks.granted(stack).granted().stream()
        .map(Granted::grant)
        .filter(grant -> !LEADS_OUT.contains(grant.kind()))
        .toList();
  }

  /** Removes what is left of a trial that was cut short; one that goes on is left alone. */
  public void sweep() {
    if (!RUNNING.get() && stacks.isTrial(NAME)) {
      stacks.remove(NAME, false, Progress.NONE);
      LOG.info("trial removed");
    }
  }
}
