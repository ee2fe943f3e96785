package community.cloudy.containers.backup.schedule;

import community.cloudy.base.Message;
import community.cloudy.containers.apps.App;
import community.cloudy.containers.backup.Backups;
import community.cloudy.containers.backup.Coverage;
import community.cloudy.containers.backup.DiskFloor;
import community.cloudy.containers.backup.Form;
import community.cloudy.containers.backup.SavedStack;
import community.cloudy.containers.backup.Shelf;
import community.cloudy.containers.data.Census;
import community.cloudy.containers.data.HostWrites;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.Stacks;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Decides which places a backup holds, and compares their files with the {@link Baseline}. */
public record Survey(
    Engine engine, Stacks stacks, Coverage coverage, Shelf shelf, DiskFloor floor, Path folder) {
  private static final Census NOTHING = new Census(0, 0, List.of());

  /**
   * Has {@code save} back up the right places while nobody else changes the stack, and notes them.
   */
  public SavedStack around(
      String stack, String reason, StackFiles files, Function<List<Place>, SavedStack> save) {
    stacks.storage().requireVolumes(stack);
    if (!reason.equals(Backups.BEFORE_UPDATE)) {
      stacks.storage().layers().check(stack);
    }
    Map<Place, Census> census = census(stack, files);
    List<Place> places = List.copyOf(census.keySet());
    coverage.vanished(stack).forEach(place -> census.put(place, NOTHING));
    SavedStack saved = save.apply(places);
    Baseline.file(stacks, stack).changeIfIntact(it -> it.after(saved.made(), reason, census));
    coverage.saved(stack, shelf.manifest(saved.id()));
    return saved;
  }

  public List<Place> wanted(String stack, StackFiles files) {
    return Stream.concat(
            Backups.saved(stacks.data(stack).own(), App.among(files.content())).stream(),
            coverage.wanted(stack).stream())
        .toList();
  }

  /** Returns about how many bytes a stack's data have grown since its last good backup. */
  long growth(String stack) {
    return Baseline.bytes(census(stack, stacks.files(stack)).values())
        - Baseline.bytes(Baseline.file(stacks, stack).get().places().values());
  }

  /** Returns by how many bytes the disk is fuller than it may be. */
  long overdraft() {
    return Math.max(0, floor.bytes() - DiskFloor.free(folder).orElse(Long.MAX_VALUE));
  }

  /**
   * A shared place that was never saved and does not fit is left out: a film library must not keep
   * the app's database from being saved.
   */
  private Map<Place, Census> census(String stack, StackFiles files) {
    Path target = HostWrites.existing(folder.toAbsolutePath());
    try {
      Map<Place, Census> census = Census.of(engine, wanted(stack, files), stacks.work());
      census
          .entrySet()
          .removeIf(
              it ->
                  Coverage.isShared(it.getKey())
                      && it.getValue().bytes() > floor.room(target)
                      && !wasSaved(stack, it.getKey()));
      return census;
    } catch (IOException e) {
      floor.check(Message.of("action-save", stack), target, 0);
      throw Shelf.failed(Message.of("action-save", stack), e);
    } catch (EngineException e) {
      floor.check(Message.of("action-save", stack), target, 0);
      throw e;
    }
  }

  private boolean wasSaved(String stack, Place place) {
    return Baseline.file(stacks, stack).get().places().getOrDefault(place.key(), NOTHING).files()
            > 0
        || shelf.list().stream()
            .filter(it -> it.stack().equals(stack) && it.form() == Form.REPOSITORY)
            .flatMap(it -> shelf.manifest(it.id()).data().stream())
            .anyMatch(it -> it.volume().equals(place.key()));
  }
}
