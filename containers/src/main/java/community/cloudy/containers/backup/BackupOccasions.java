package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.Progress;
import community.cloudy.containers.apps.App;
import community.cloudy.containers.apps.UpgradeRecord;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.stacks.Quiesce;
import community.cloudy.containers.stacks.Saving;
import community.cloudy.containers.stacks.StackException;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.Stacks;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides what is saved at each occasion: by request, or before an update, a removal or a restore.
 */
final class BackupOccasions {

  private final Backups backups;
  private final Shelf shelf;
  private final UpdateUndo undo;
  private final Stacks stacks;

  BackupOccasions(Backups backups, Shelf shelf, UpdateUndo undo, Stacks stacks) {
    this.backups = backups;
    this.shelf = shelf;
    this.undo = undo;
    this.stacks = stacks;
  }

  SavedStack create(String stack, String reason, Progress progress) {
    SavedStack made =
        stacks
            .forBackups()
            .backUp(
                stack,
                () ->
                    saveSurveyed(
                        stack,
                        reason,
                        stacks.forBackups().filesInUse(stack, progress),
                        List.of(),
                        true,
                        progress));
    backups.tenants().trim(made, progress);
    return made;
  }

  Saving saving(String stack, Progress progress) {
    return new Saving() {
      private Optional<SavedStack> saved = Optional.empty();

      @Override
      public void before() {
        saved = saveBeforeUpdate(stack, progress);
        saved
            .filter(it -> it.form() == Form.ARCHIVE)
            .ifPresent(it -> undo.requireSpace(stack, it.id()));
      }

      @Override
      public Optional<String> backup() {
        return saved.map(SavedStack::id);
      }

      @Override
      public boolean putBack() {
        saved.ifPresent(backup -> undo.putBack(stack, backup.id(), Optional.empty(), progress));
        return saved.isPresent();
      }
    };
  }

  Optional<SavedStack> beforeRemoval(String stack, Progress progress) {
    if (backups.coverage().plan(stack).savedAndOwn().isEmpty()) {
      return Optional.empty();
    }
    SavedStack saved;
    try {
      saved =
          stacks
              .forBackups()
              .backUp(
                  stack,
                  () ->
                      saveDiscarded(
                          stack, BackupKind.BEFORE_REMOVAL.reason(), List.of(), progress));
    } catch (BackupException | StackException | EngineException e) {
      throw new BackupException(
          RefusedException.Code.FAILED, Message.of("not-removed-without-backup", stack, e), e);
    }
    shelf.keepThree(stack, BackupKind.BEFORE_REMOVAL.reason());
    return Optional.of(saved);
  }

  Manifest saveLeft(String name, List<Place> left, Progress progress) {
    StackFiles none = new StackFiles(new TreeMap<>());
    Content what = new Content(name, BackupKind.BEFORE_RESTORE.reason(), "", none, left, false);
    return backups.manifest(backups.write(what, new Quiesce.Stop(false), progress).id());
  }

  SavedStack setAside(String stack) {
    Content what =
        Content.of(
            stacks,
            stack,
            BackupKind.DIVERGED.reason(),
            stacks.appliedFiles(stack),
            stacks.dataPlan(stack).replicated(),
            false);
    return stacks
        .forBackups()
        .backUp(
            stack,
            () ->
                stacks.asJob(
                    "backup.create",
                    stack,
                    Progress.NONE,
                    job -> backups.write(what, new Quiesce.Stop(true), job)));
  }

  Optional<SavedStack> saveBeforeUpdate(String stack, Progress progress) {
    if (stacks.get(stack).applied() == 0) {
      return Optional.empty();
    }
    Coverage.Update update = backups.coverage().ofUpdate(stack);
    if (!update.notRolledBack().isEmpty()) {
      progress.warn(Message.of("rollback-leaves", String.join(", ", update.notRolledBack())));
    }
    StackFiles files = stacks.appliedFiles(stack);
    if (update.added().isEmpty() && backups.coverage().plan(stack, files).saved().isEmpty()) {
      return Optional.empty();
    }
    SavedStack saved;
    try {
      saved =
          stacks
              .forBackups()
              .backUp(
                  stack,
                  () ->
                      saveSurveyed(
                          stack, Backups.BEFORE_UPDATE, files, update.added(), false, progress));
    } catch (BackupException | StackException | EngineException e) {
      RefusedException.Code code =
          e instanceof BackupException refused ? refused.reason() : RefusedException.Code.FAILED;
      throw new BackupException(code, Message.of("not-changed-without-backup", stack, e), e);
    }
    if (backups.baseline(stack).pinned().isEmpty() && backups.mayPrune(stack)) {
      // Retries of a failing update must not displace the way back from the last good one.
      shelf.keepThree(
          stack,
          Backups.BEFORE_UPDATE,
          List.of(
              UpgradeRecord.of(stacks, stack).backup(),
              shelf.ofVersionBefore(saved.id()).orElse("")));
    }
    return Optional.of(saved);
  }

  /** Returns a backup that has the data exactly as the restore finds them. */
  Manifest saveBeforeRestore(String stack, List<Place> shared, Progress progress) {
    SavedStack saved = saveDiscarded(stack, BackupKind.BEFORE_RESTORE.reason(), shared, progress);
    if (saved.form() == Form.REPOSITORY
        && App.among(stacks.files(stack).content())
            .flatMap(it -> it.backup().before())
            .isPresent()) {
      // An app with its own backup command has run on, and has taken writes since.
      List<Place> own = backups.coverage().plan(stack, StackFiles.NONE).savedAndOwn();
      List<Place> all = Stream.concat(own.stream(), shared.stream()).toList();
      return backups.manifest(
          undo.saveStopped(stack, BackupKind.BEFORE_RESTORE.reason(), all, progress));
    }
    return backups.manifest(saved.id());
  }

  /** Saves what is about to be replaced or removed, and leaves the stack stopped. */
  private SavedStack saveDiscarded(
      String stack, String reason, List<Place> shared, Progress progress) {
    StackFiles files = stacks.files(stack);
    List<Place> own = backups.coverage().plan(stack, files).savedAndOwn();
    try (ContainerFiles inside = ContainerFiles.of(stacks, stack)) {
      List<Place> places =
          Stream.of(own, shared, inside.places()).flatMap(List::stream).distinct().toList();
      return save(content(stack, reason, files, places), false, progress);
    }
  }

  private SavedStack saveSurveyed(
      String name,
      String reason,
      StackFiles files,
      List<Place> more,
      boolean goOn,
      Progress progress) {
    if (!stacks.get(name).managed()) {
      throw new BackupException(
          RefusedException.Code.CONFLICT, Message.of("stack-not-adopted-yet", name));
    }
    if (stacks.storage().awaitsData(name)) {
      throw new BackupException(
          RefusedException.Code.UNAVAILABLE, Message.of("backup-awaited-not-saved", name));
    }
    backups.disk().checkWritable(Message.of("action-save", name));
    return stacks.asJob(
        "backup.create",
        name,
        progress,
        job ->
            backups
                .survey()
                .around(
                    name,
                    reason,
                    files,
                    (places, counting) -> {
                      List<Place> all =
                          Stream.concat(places.stream(), more.stream()).distinct().toList();
                      return save(content(name, reason, files, all).with(counting), goOn, job);
                    }));
  }

  private Content content(String name, String reason, StackFiles files, List<Place> places) {
    return Content.of(stacks, name, reason, files, places, stacks.get(name).swarm());
  }

  private SavedStack save(Content what, boolean goOn, Progress progress) {
    Optional<App> app = App.among(what.files().content());
    return backups.write(what, Quiescing.how(app, new Quiesce.Stop(goOn)), progress);
  }
}
