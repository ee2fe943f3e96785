package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.data.Census;
import community.cloudy.containers.data.Counting;
import community.cloudy.containers.data.DataPlan;
import community.cloudy.containers.data.HostWrites;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.Stacks;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Leaves out of a backup what does not fit, and compares its files with the {@link Baseline}. */
record Survey(
    Engine engine, Stacks stacks, Coverage coverage, Shelf shelf, DiskFloor floor, Path folder) {
  private static final Census NOTHING = new Census(0, 0, List.of());

  /**
   * Has {@code save} back up the right places while nobody else changes the stack, and notes them.
   */
  SavedStack around(
      String stack,
      String reason,
      StackFiles files,
      BiFunction<List<Place>, Counting, SavedStack> save) {
    stacks.storage().requireVolumes(stack);
    DataPlan plan = coverage.plan(stack, files);
    List<Place> wanted = coverage.wanted(stack, plan);
    Counting counting = new Counting(wanted, plan.excludedIn(wanted));
    List<Place> places = wanted.stream().filter(it -> fits(stack, plan, it, counting)).toList();
    if (BackupKind.of(reason).undoesUpdate()) {
      requireAll(stack, plan, places);
    }

    BackupWitness witness =
        new BackupWitness(
            engine,
            stacks.queries().home(stack),
            stacks.work(),
            Coverage.skipped(files),
            coverage.of(stack).declined(),
            coverage.of(stack).included());
    Map<String, List<String>> unsaved = new HashMap<>();
    SavedStack saved;
    try (ContainerFiles inside = ContainerFiles.of(stacks, stack)) {
      saved =
          save.apply(Stream.concat(places.stream(), inside.places().stream()).toList(), counting);
      if (!inside.isWhole()) {
        unsaved.put(Message.of("part-container-files").toString(), List.of());
      }
    }
    Map<Place, Census> census = counting.counted();
    census.keySet().retainAll(places);
    plan.vanished().forEach(place -> census.put(place, NOTHING));
    Baseline.file(stacks, stack).changeIfIntact(it -> it.after(saved.made(), reason, census));
    unsaved.putAll(witness.unsaved(() -> shelf.open(saved.id())));
    coverage.saved(stack, shelf.manifest(saved.id()), unsaved);
    return saved;
  }

  /** Otherwise a rollback would start the old version on data that the new one has migrated. */
  private void requireAll(String stack, DataPlan plan, List<Place> fitting) {
    for (Place place : plan.saved()) {
      if (!fitting.contains(place) && !plan.entry(place).orElseThrow().isReadOnly()) {
        throw new BackupException(
            RefusedException.Code.FULL,
            Message.of(
                "backup-place-too-large", place, stack, plan.entry(place).orElseThrow().name()));
      }
    }
  }

  /** Returns about how many bytes a stack's data have grown since its last good backup. */
  long growth(String stack) {
    DataPlan plan = coverage.plan(stack);
    List<Place> wanted = coverage.wanted(stack, plan);
    Counting counting = new Counting(wanted, plan.excludedIn(wanted));
    Map<Place, Census> census = census(stack, counting);
    census.keySet().removeIf(it -> !fits(stack, plan, it, counting));
    return Baseline.bytes(census.values())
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
  private boolean fits(String stack, DataPlan plan, Place place, Counting counting) {
    return !plan.entry(place).orElseThrow().isShared()
        || wasSaved(stack, place)
        || census(stack, counting).getOrDefault(place, NOTHING).bytes() <= floor.room(target());
  }

  private Path target() {
    return HostWrites.existing(folder.toAbsolutePath());
  }

  private Map<Place, Census> census(String stack, Counting counting) {
    try {
      counting.finish(engine, stacks.work());
      return counting.counted();
    } catch (IOException e) {
      floor.check(Message.of("action-save", stack), target(), 0);
      throw Shelf.failed(Message.of("action-save", stack), e);
    } catch (EngineException e) {
      floor.check(Message.of("action-save", stack), target(), 0);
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
