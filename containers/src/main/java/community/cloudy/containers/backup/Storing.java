package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.Progress;
import community.cloudy.containers.backup.repository.Packs;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.stacks.Stacks;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Saves a stack into the repository, which stands still for what changed since it began alone. */
record Storing(
    Repository repository, Engine engine, Stacks stacks, DiskFloor floor, InstantSource clock) {
  /**
   * Does it.
   *
   * @param silence makes the data keep still
   * @param taken tells whether there is a backup of that ID
   * @param watched ends it when the disk is full
   */
  SavedStack run(
      Content what, Quiescing silence, Predicate<String> taken, Progress watched, Progress progress)
      throws IOException {
    repository.mend();
    return repository.using(
        () -> {
          Packs packs = new Packs(repository.restic().repository());
          Snapshot made;
          try (Stage stage = new Stage(repository.room("stage"))) {
            made = save(what, stage, packs, silence, taken, watched);
          }
          repository.verify(made, packs, progress);
          return made.saved().orElseThrow();
        });
  }

  private Snapshot save(
      Content what,
      Stage stage,
      Packs packs,
      Quiescing silence,
      Predicate<String> taken,
      Progress progress)
      throws IOException {
    List<Manifest.LeftOut> leftOut = new ArrayList<>(what.leftOut(engine, stacks));
    List<Manifest.Part> files = what.writeFiles(stage);
    OwnImages.Written images =
        new OwnImages(engine, stacks)
            .write(what, stage, () -> floor.room(stage.folder()), leftOut, progress);
    Path pipes = stacks.work();
    try (Passes passes = new Passes(repository, what, stage, engine, pipes, progress)) {
      passes.prepare(packs);
      // Before a rollback the app is down already, and a first pass would only prolong that.
      // But a pass that stores lost parts again ends as if it could not read those files.
      Optional<Snapshot> first =
          BackupKind.of(what.reason()).isRolledBack()
                  && repository.scrub().damage().incomplete().isEmpty()
              ? Optional.empty()
              : Optional.of(passes.first());
      try {
        Manifest unused =
            silence.during(
                () -> {
                  Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
                  if (taken.test(SavedStack.idOf(what.stack(), now))) {
                    throw new BackupException(
                        RefusedException.Code.CONFLICT, Message.of("saved-just-now", what.stack()));
                  }
                  List<Manifest.Data> data = what.stored(passes.sizes());
                  Manifest manifest =
                      what.manifest(now, files, data, leftOut, images, engine).withAccess(stacks);
                  stage.add(manifest);
                  passes.second(first, manifest);
                  return manifest;
                });
      } catch (RuntimeException e) {
        // An app that does not start again needs this backup all the more.
        passes.finishDespite(e);
        throw e;
      }
      Snapshot made = passes.finish();
      for (Snapshot one : repository.all()) {
        if (one.manifest().isEmpty() && one.stack().equals(what.stack())) {
          repository.notes().remove(one.name());
        }
      }
      return made;
    }
  }
}
