package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.Progress;
import community.cloudy.containers.data.DataEntry;
import community.cloudy.containers.data.DataPlan;
import community.cloudy.containers.data.Exchanges;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.stacks.ImagePin;
import community.cloudy.containers.stacks.Quiesce;
import community.cloudy.containers.stacks.StackException;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.Stacks;
import community.cloudy.containers.stacks.UpdateBackups;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lends the node's backups to controllers that undo an update or a restore. */
final class UpdateUndo implements UpdateBackups {
  private static final Logger LOG = LoggerFactory.getLogger(UpdateUndo.class);

  /** A rollback only brings back what was on the disk before. */
  private static final DiskFloor ALL_SPACE = new DiskFloor(0);

  private final Backups backups;
  private final Engine engine;
  private final Stacks stacks;

  /** Lends these backups. */
  UpdateUndo(Backups backups, Engine engine, Stacks stacks) {
    this.backups = backups;
    this.engine = engine;
    this.stacks = stacks;
  }

  @Override
  public Optional<String> find(String stack, Instant since) {
    try {
      return backups.list().stream()
          .filter(
              it ->
                  it.stack().equals(stack) && it.made().getEpochSecond() >= since.getEpochSecond())
          .map(SavedStack::id)
          .filter(id -> backups.manifest(id).kind().undoesUpdate())
          .findFirst();
    } catch (BackupException e) {
      // Without a backup the failed version stays, with its data.
      return Optional.empty();
    }
  }

  @Override
  public Optional<String> newestWith(String stack, List<ImagePin> images) {
    return ImagePins.newestWith(backups, stack, images);
  }

  @Override
  public String saveFailedUpdate(String stack, String before, Progress progress) {
    // The rollback replaces the volumes that the old version saves; the new one may skip others.
    DataPlan plan = backups.coverage().plan(stack, stacks.appliedFiles(stack));
    List<Place> replaced = new ArrayList<>(plan.savedAndOwn());
    // One may have been excluded since that backup.
    if (!plan.leftOutOf(replaced).isEmpty()) {
      backups.manifest(before).data().stream()
          .flatMap(it -> plan.target(it.volume()).stream())
          .filter(it -> plan.entry(it).filter(DataEntry::isReadable).isPresent())
          .forEach(replaced::add);
    }
    return saveStopped(stack, BackupKind.FAILED_UPDATE.reason(), replaced, progress);
  }

  @Override
  public String saveFailedRestore(String stack, List<Place> restored, Progress progress) {
    return saveStopped(stack, BackupKind.FAILED_RESTORE.reason(), restored, progress);
  }

  /** Leaves the baseline and the coverage alone: these data are about to be replaced. */
  String saveStopped(String stack, String reason, List<Place> replaced, Progress progress) {
    StackFiles files = stacks.files(stack);
    Map<String, Place> places = new LinkedHashMap<>();
    Stream.concat(replaced.stream(), backups.coverage().plan(stack, files).savedAndOwn().stream())
        .forEach(place -> places.putIfAbsent(place.key(), place));
    Content what =
        Content.of(
            stacks, stack, reason, files, List.copyOf(places.values()), stacks.get(stack).swarm());
    return backups.write(what, new Quiesce.Stop(false), progress).id();
  }

  /** Refuses an update unless the archive {@code id} could be unpacked beside the data. */
  void requireSpace(String stack, String id) {
    try (Opened backup = backups.open(id)) {
      RestoreTargets targets = targets(stack, restoring(stack, backup, Progress.NONE));
      targets.checkSpace(backup.manifest(), ALL_SPACE, targets.written());
    } catch (BackupException e) {
      throw e.reason() == RefusedException.Code.FULL
          ? new BackupException(e.reason(), Message.of("rollback-needs-space", stack), e)
          : e;
    }
  }

  private Restoring restoring(String stack, Opened backup, Progress progress) {
    return new Restoring(
        engine, stacks, ALL_SPACE, backup, stack, false, /* takeOver= */ false, progress);
  }

  private RestoreTargets targets(String stack, Restoring restoring) {
    RestoreTargets targets = restoring.find(stacks.storage().lastRun(stack));
    targets.claimUnshared();
    return targets;
  }

  @Override
  public void putBack(String stack, String id, Optional<String> present, Progress progress) {
    read(
        id,
        // The backup that was just made has checked the repository.
        present.isPresent() ? backups::open : backups.integrity()::open,
        progress,
        (backup, damaged) -> {
          Restoring restoring = restoring(stack, backup, progress).passingOver(damaged);
          RestoreTargets targets = targets(stack, restoring);
          for (Place shared : targets.occupied()) {
            if (!DataRestore.of(
                    engine, stacks.work(), backup, List.of(shared), Optional.empty(), progress)
                .isUnchanged()) {
              throw new StackException(
                  RefusedException.Code.CONFLICT,
                  Message.of("rollback-shared-data", targets.label(shared), id, id));
            }
          }
          restoring.exchange(
              DataRestore.Purpose.ROLLBACK,
              Optional.of(backup.manifest()),
              present.map(backups::manifest));
        });
    LOG.info("data rolled back stack={} id={}", stack, id);
  }

  @Override
  public void recover(String stack, Exchanges.Partial exchange, Progress progress) {
    read(
        exchange.backup(),
        backups.integrity()::open,
        progress,
        (backup, damaged) -> {
          DataRestore restore =
              DataRestore.of(
                  engine, stacks.work(), backup, exchange.places(), Optional.of(damaged), progress);
          // The stack's record keeps its note until this has ended, so a crash leads here again.
          Exchanges again =
              Exchanges.begin(
                  stacks.work(),
                  engine,
                  stack,
                  restore.places(),
                  backup.tools().excluding(restore.excluded()),
                  note -> {});
          try {
            restore.run(
                again,
                DataRestore.Purpose.RECOVERY,
                Optional.of(backup.manifest()),
                Optional.empty(),
                () -> {});
            again.confirm();
          } catch (IOException e) {
            throw Shelf.failed(Message.of("action-put-back-data", stack), e);
          } finally {
            again.close();
          }
        });
  }

  /** Hands a backup to {@code restore}, and reports the damaged files that this lists. */
  private void read(
      String id,
      Function<String, Opened> opening,
      Progress progress,
      BiConsumer<Opened, List<String>> restore) {
    List<String> damaged = new ArrayList<>();
    try (Opened backup = opening.apply(id)) {
      backup.verify(progress);
      restore.accept(backup, damaged);
    }
    if (!damaged.isEmpty()) {
      progress.note(backups.integrity().notRestored(id, damaged).toString());
    }
  }
}
