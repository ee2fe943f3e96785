package community.cloudy.containers.backup;

import community.cloudy.containers.Progress;
import community.cloudy.containers.apps.App;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.stacks.Quiesce;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.Stacks;
import community.cloudy.containers.stacks.UpdateBackups;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Lends the node's backups to controllers that undo an update or a restore. */
record UpdateUndo(Backups backups, Stacks stacks) implements UpdateBackups {
  @Override
  public Optional<String> find(String stack, Instant since) {
    try {
      return backups.list().stream()
          .filter(
              it ->
                  it.stack().equals(stack) && it.made().getEpochSecond() >= since.getEpochSecond())
          .map(SavedStack::id)
          .filter(id -> backups.manifest(id).reason().equals(Backups.BEFORE_UPDATE))
          .findFirst();
    } catch (BackupException e) {
      // Without a backup the failed version stays, with its data.
      return Optional.empty();
    }
  }

  @Override
  public String saveFailedUpdate(String stack, Progress progress) {
    // The rollback replaces the volumes that the old version lists; the new one may list others.
    return save(stack, Manifest.FAILED_UPDATE, listed(stack, stacks.appliedFiles(stack)), progress);
  }

  @Override
  public String saveFailedRestore(String stack, List<Place> restored, Progress progress) {
    return save(stack, Manifest.FAILED_RESTORE, restored, progress);
  }

  private List<Place> listed(String stack, StackFiles files) {
    return Backups.saved(stacks.data(stack).own(), App.among(files.content()));
  }

  /** Leaves the baseline and the coverage alone: these data are about to be replaced. */
  private String save(String stack, String reason, List<Place> replaced, Progress progress) {
    StackFiles files = stacks.files(stack);
    Map<String, Place> places = new LinkedHashMap<>();
    Stream.concat(replaced.stream(), listed(stack, files).stream())
        .forEach(place -> places.putIfAbsent(place.key(), place));
    Content what =
        new Content(
            stack,
            reason,
            stacks.composeFile(stack),
            files,
            List.copyOf(places.values()),
            stacks.get(stack).swarm());
    return backups.write(what, new Quiesce.Stop(false), progress).id();
  }

  @Override
  public void putBack(String stack, String id, Progress progress) {
    backups.putBackData(stack, id, progress);
  }
}
