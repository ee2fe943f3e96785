package community.cloudy.containers.backup;

import community.cloudy.base.RefusedException;
import community.cloudy.containers.Progress;
import community.cloudy.containers.backup.Backups.PutBack;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.stacks.Stacks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Restores a backup, or a file of one. */
final class BackupRestorer {
  private static final Logger LOG = LoggerFactory.getLogger(Backups.class);

  private final Integrity integrity;
  private final SavedFiles files;
  private final BackupOccasions occasions;
  private final Engine engine;
  private final Stacks stacks;
  private final DiskFloor floor;

  BackupRestorer(
      Integrity integrity,
      SavedFiles files,
      BackupOccasions occasions,
      Engine engine,
      Stacks stacks,
      DiskFloor floor) {
    this.integrity = integrity;
    this.files = files;
    this.occasions = occasions;
    this.engine = engine;
    this.stacks = stacks;
    this.floor = floor;
  }

  Restored restore(
      String id,
      Optional<String> as,
      boolean replace,
      boolean overwriteShared,
      boolean takeOver,
      List<Grant> allow,
      String by,
      Progress progress) {
    List<String> damaged = new ArrayList<>();
    Restored restored;
    try (Opened archive = integrity.open(id)) {
      String stack = as.orElse(archive.manifest().stack());
      boolean copy = !stack.equals(archive.manifest().stack());
      Restoring restoring =
          new Restoring(engine, stacks, floor, archive, stack, copy, takeOver, progress)
              .passingOver(damaged);
      if (overwriteShared) {
        restoring.overwriteShared();
      }
      restored =
          stacks.alone(
              stack,
              () -> {
                archive.verify(progress);
                stacks
                    .forBackups()
                    .allowing(
                        stack, allow, by, () -> restore(restoring, stack, replace, by, progress));
                LOG.info("backup restored id={} stack={} by={}", id, stack, by);
                return restoring.result();
              });
    }
    if (!damaged.isEmpty()) {
      throw new BackupException(RefusedException.Code.DAMAGED, integrity.notRestored(id, damaged));
    }
    return restored;
  }

  void restore(Restoring restoring, String stack, boolean replace, String by, Progress progress) {
    if (stacks.list().stream().anyMatch(it -> it.name().equals(stack))) {
      restoring.replace(
          replace,
          by,
          shared -> {
            // On a new box there is nothing to save but what stays anyway, which may be very large.
            if (!shared.isEmpty()
                || !stacks.storage().awaitsData(stack)
                || restoring.replacesFiles()) {
              return Optional.of(occasions.saveBeforeRestore(stack, shared, progress));
            }
            return Optional.empty();
          });
      // The files are as somebody wanted them now, unless the lost ones were left as they are.
      Baseline.file(stacks, stack)
          .changeIfIntact(
              it -> it.lost().stream().anyMatch(restoring::hasKept) ? it : Baseline.NONE);
    } else {
      restoring.create(replace, by, left -> Optional.of(occasions.saveLeft(stack, left, progress)));
    }
  }

  PutBack putBack(String id, String path, Progress progress) {
    try (Opened backup = integrity.open(id)) {
      SavedFiles.Extent found = files.measure(backup, path);
      String now =
          new FileRestore(engine, stacks, backup, found.spot(), progress).run(floor, found.bytes());
      return new PutBack(found.spot().whole(), now);
    }
  }
}
