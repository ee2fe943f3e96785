package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.Progress;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.stacks.Stacks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Saves a stack into an archive; it stands still until all of its data are written. */
record Packing(Path folder, Engine engine, Stacks stacks, DiskFloor floor, InstantSource clock) {
  /**
   * Does it.
   *
   * @param silence makes the data keep still
   * @param watched ends it when the disk is full
   */
  SavedStack run(Content what, Quiescing silence, Progress watched, Progress progress)
      throws IOException {
    String name = what.stack();
    Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
    Path place = folder.resolve(SavedStack.idOf(name, now) + ".zip");
    if (Files.exists(place)) {
      throw new BackupException(RefusedException.Code.CONFLICT, Message.of("saved-just-now", name));
    }
    // Counted before, for that may take a while.
    List<Manifest.LeftOut> leftOut = new ArrayList<>(what.leftOut(engine, stacks));
    try (ArchiveWriter archive = new ArchiveWriter(place)) {
      // While the stack runs: images take their time, and do not change.
      OwnImages.Written images =
          new OwnImages(engine, stacks)
              .write(what, archive, () -> floor.room(folder), leftOut, watched);
      Path unused =
          silence.during(
              () -> {
                archive.finish(
                    what.write(archive, now, leftOut, images, engine, stacks.work(), watched)
                        .withAccess(stacks));
                return place;
              });
    }
    SavedStack made = SavedStack.of(place).orElseThrow();
    verify(made, place, progress);
    return made;
  }

  /**
   * Reads what was just written: a disk may have kept something else. What is no good is removed,
   * lest it take the place of a good one.
   */
  private static void verify(SavedStack made, Path place, Progress progress) throws IOException {
    Optional<Archive.Fault> fault;
    try (Archive archive = Archive.open(place)) {
      fault = archive.fault(progress);
    }
    if (fault.isPresent()) {
      Files.delete(place);
      boolean unfit = fault.get().unfit();
      throw new BackupException(
          unfit ? RefusedException.Code.UNFIT : RefusedException.Code.DAMAGED,
          unfit
              ? Message.of(
                  "backup-not-restorable", made.stack(), Message.uncoded(fault.get().reason()))
              : Message.of(
                  "backup-spoilt-by-disk", made.stack(), Message.uncoded(fault.get().reason())));
    }
  }
}
