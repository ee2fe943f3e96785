package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.Progress;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.policy.Exceptions.Granted;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.stacks.StackException;
import community.cloudy.containers.stacks.Stacks;
import java.io.IOException;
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

  /** From this many bytes on, media files are not unpacked even where they would fit. */
  private static final long LARGE = 2L << 30;

  private static final AtomicBoolean RUNNING = new AtomicBoolean();

  private final Engine engine;
  private final Stacks stacks;
  private final DiskFloor floor;

  /** What a test that passed has proved. All of the backup was read in each case. */
  public enum Proof {
    /** The app became healthy on all its data. */
    STARTED,
    /** It became healthy with empty files in the place of media and documents. */
    STARTED_WITHOUT_MEDIA,
    /** It is a tenant's, and was not started. */
    READ
  }

  /** A test that passed. */
  public record Passed(Duration took, Proof proof) {}

  /** Will try backups on this engine. */
  public Trials(Engine engine, Stacks stacks, DiskFloor floor) {
    this.engine = engine;
    this.stacks = stacks;
    this.floor = floor;
  }

  /**
   * Tries an archive, and says what that proved; blocks until it is gone again.
   *
   * @param file the backup, which need not be in the node's folder
   * @throws RuntimeException the reason, if it did not become well
   */
  public Passed test(Path file, Progress progress) {
    return test(() -> Archive.open(file), progress);
  }

  /** Does the same for a backup in a repository. */
  public Passed test(ResticBackups backups, String id, Progress progress) {
    return test(() -> backups.open(id), progress);
  }

  Passed test(Supplier<Opened> backup, Progress progress) {
    return stacks.asJob(
        "backup.test",
        NAME,
        progress,
        job -> {
          long begin = System.nanoTime();
          try (Opened archive = backup.get()) {
            Proof proof = prove(archive, job);
            return new Passed(Duration.ofNanos(System.nanoTime() - begin), proof);
          }
        });
  }

  private Proof prove(Opened archive, Progress progress) {
    if (new Ownership(stacks).mayBeTenants(archive.manifest())) {
      // A trial would run a tenant's programs outside their quota, so their backup is only read.
      archive.check(progress);
      return Proof.READ;
    }
    new OwnImages(engine, stacks).needAll(archive.manifest());
    if (!(archive instanceof Night night)) {
      start(archive, progress);
      return Proof.STARTED;
    }
    return night.manifest().size() < LARGE && startIfItFits(night, progress)
        ? Proof.STARTED
        : proveLarge(night, progress);
  }

  private Proof proveLarge(Night night, Progress progress) {
    try (ScratchSnapshots scratch = new ScratchSnapshots(night.repository());
        Night reduced = WithoutMedia.of(night, scratch)) {
      start(reduced, progress);
    } catch (IOException e) {
      LOG.warn(
          "media not left out of the test stack={} reason={}",
          night.manifest().stack(),
          e.getMessage());
      start(night, progress);
      return Proof.STARTED;
    } catch (StackException e) {
      // It may need one of those files.
      if (!Thread.currentThread().isInterrupted() && startIfItFits(night, progress)) {
        return Proof.STARTED;
      }
      throw new StackException(e.reason(), Message.of("test-failed-without-media", e), e);
    }
    night.check(progress);
    return Proof.STARTED_WITHOUT_MEDIA;
  }

  private boolean startIfItFits(Opened archive, Progress progress) {
    try {
      start(archive, progress);
      return true;
    } catch (BackupException e) {
      if (e.reason() != RefusedException.Code.FULL) {
        throw e;
      }
      return false;
    }
  }

  private void start(Opened archive, Progress progress) {
    sweep();
    Restoring restoring =
        new Restoring(engine, stacks, floor, archive, NAME, true, /* takeOver= */ false, progress);
    RUNNING.set(true);
    try {
      stacks.alone(
          NAME,
          () -> {
            archive.verify(progress);
            List<Grant> allowed = allowed(archive.manifest().stack());
            stacks.forBackups().allowing(NAME, allowed, BY, () -> restoring.tryOut(BY, false));
            return NAME;
          });
    } finally {
      RUNNING.set(false);
      sweep();
      restoring.forgetImages();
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
    if (!RUNNING.get() && stacks.queries().isTrial(NAME)) {
      stacks.remove(NAME, false, Progress.NONE);
      LOG.info("restore test removed");
    }
    if (!RUNNING.get() && !stacks.keeps(NAME)) {
      try {
        ScratchData.remove(engine, stacks.queries().home(NAME));
      } catch (IOException e) {
        LOG.warn("restore test data not removed reason={}", e.getMessage());
      }
    }
  }
}
