package community.cloudy.containers.data;

import community.cloudy.base.Message;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.engine.Mount;
import community.cloudy.containers.engine.Volume;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Where a stack's data live.
 *
 * @param own places that are the stack's alone: what saves it saves them, and with them it goes
 * @param others places that it may write, and that others may have or need: they are never removed
 */
public record StackData(List<Place> own, List<Place> others) {

  /** Copies the lists. */
  public StackData {
    own = List.copyOf(own);
    others = List.copyOf(others);
  }

  /** Returns the places of a plan. */
  public static StackData of(DataPlan plan) {
    Map<Boolean, List<Place>> theirs =
        plan.shown().stream()
            .filter(it -> it.owner() != DataEntry.Owner.OTHERS || !it.isReadOnly())
            .collect(
                Collectors.partitioningBy(
                    it -> it.owner() == DataEntry.Owner.OTHERS,
                    Collectors.mapping(DataEntry::place, Collectors.toList())));
    return new StackData(
        theirs.getOrDefault(false, List.of()),
        theirs.getOrDefault(true, List.of()).stream()
            .map(it -> new Place(it.kind(), it.source(), it.source()))
            .toList());
  }

  /** Returns the volumes of a Compose project, whether or not it is still there. */
  public static List<Place> volumes(Engine engine, String stack) {
    return volumes(engine.volumes().list(), stack);
  }

  static List<Place> volumes(List<Volume> all, String stack) {
    return all.stream()
        .filter(it -> stack.equals(it.labels().get(ComposeLabels.PROJECT)))
        .map(
            it ->
                Place.volume(it.labels().getOrDefault(ComposeLabels.VOLUME, it.name()), it.name()))
        .toList();
  }

  /**
   * Removes what is the stack's alone. Nothing of it may run.
   *
   * @param folder whether the stack's folder is emptied, too
   */
  public void remove(Engine engine, boolean folder) {
    List<Place> folders =
        own.stream().filter(place -> folder && place.kind() == Place.Kind.FOLDER).toList();
    if (!folders.isEmpty()) {
      try (Carrier carrier = Carrier.at(engine, folders)) {
        for (int i = 0; i < folders.size(); i++) {
          carrier.empty(i);
        }
      } catch (IOException e) {
        throw notRemoved(folders, e);
      }
    }
    List<Place> volumes = own.stream().filter(place -> place.kind() == Place.Kind.VOLUME).toList();
    List<Volume> all = volumes.isEmpty() ? List.of() : engine.volumes().list();
    for (Place place : volumes) {
      Optional<Path> moved =
          all.stream()
              .filter(it -> it.name().equals(place.source()))
              .findFirst()
              .flatMap(Moved::folder);
      Sizes.removeVolume(engine, place.source());
      try {
        if (moved.isPresent()) {
          Moved.delete(engine, moved.get());
        }
      } catch (IOException e) {
        throw notRemoved(List.of(place), e);
      }
    }
  }

  private static EngineException notRemoved(List<Place> places, IOException e) {
    return new EngineException(
        EngineException.Code.FAILED, Message.of("data-not-removed", places, e), e);
  }

  /** Returns the mounts of a container; none if it is gone. */
  public static List<Mount> mounts(Engine engine, Container container) {
    try {
      return engine.containers().inspect(container.id()).mounts();
    } catch (EngineException e) {
      if (e.code() == EngineException.Code.NOT_FOUND) {
        return List.of();
      }
      throw e;
    }
  }
}
