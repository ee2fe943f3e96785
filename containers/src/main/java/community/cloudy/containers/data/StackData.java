package community.cloudy.containers.data;

import community.cloudy.base.Message;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.engine.Mount;
import community.cloudy.containers.engine.Volume;
import community.cloudy.containers.policy.Exceptions;
import community.cloudy.containers.policy.Yaml;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Where a stack's data live.
 *
 * @param own places that are the stack's alone: what saves it saves them, and with them it goes
 * @param others places that it may write, and that others may have or need: they are never removed
 * @param links by which mounts in its folder lead elsewhere
 */
public record StackData(List<Place> own, List<Place> others, LinkedFolders links) {
  /** Makes one without links. */
  public StackData(List<Place> own, List<Place> others) {
    this(own, others, LinkedFolders.NONE);
  }

  /** Copies the lists. */
  public StackData {
    own = List.copyOf(own);
    others = List.copyOf(others);
  }

  /** Tells whether a change of the stack could change any data. */
  public boolean isEmpty() {
    return own.isEmpty() && others.isEmpty();
  }

  /**
   * Finds them, by what the engine has and by what the stack is made of.
   *
   * @param folder the stack's own, if data lie in it
   * @param run what is executed; an object without services if nothing was yet
   */
  public static StackData find(
      Engine engine,
      String stack,
      Path home,
      Optional<Path> folder,
      Yaml.Fields run,
      Supplier<Exceptions> granted) {
    Map<String, Place> own = new TreeMap<>();
    Map<String, Place> others = new TreeMap<>();
    volumes(engine, stack).forEach(place -> own.put(place.source(), place));
    UnnamedVolumes.kept(run)
        .forEach(
            (key, name) -> {
              // One that nothing mounts may have been pruned.
              if (UnnamedVolumes.isMounted(run, key) || engine.volumes().find(name).isPresent()) {
                own.put(name, Place.volume(key, name));
              }
            });
    List<Mount> made = new ArrayList<>();
    for (Container container : engine.containers().list(Map.of(ComposeLabels.PROJECT, stack))) {
      String service = container.service();
      for (Mount mount : mounts(engine, container)) {
        boolean nameless = UnnamedVolumes.isNameless(mount);
        if (nameless && !own.containsKey(mount.source())) {
          String key = UnnamedVolumes.key(service, mount.target());
          own.put(mount.source(), Place.volume(key, mount.source()));
        } else if (!own.containsKey(mount.source())) {
          made.add(mount);
        }
      }
    }
    LinkedFolders links = LinkedFolders.find(home, run, made, granted);
    made.stream()
        .filter(mount -> !mount.readOnly())
        .flatMap(mount -> other(mount, home, links).stream())
        .forEach(place -> others.put(place.source(), place));
    declared(run, stack, home, links).forEach(place -> others.putIfAbsent(place.source(), place));
    others.keySet().removeAll(own.keySet());
    List<Place> all = new ArrayList<>(own.values());
    folder.ifPresent(path -> all.add(Place.folder(Place.STACK_FOLDER, path.toString())));
    return new StackData(all, List.copyOf(others.values()), links);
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

  private static Optional<Place> other(Mount mount, Path home, LinkedFolders links) {
    return switch (mount.kind()) {
      case VOLUME -> Optional.of(Place.volume(mount.source(), mount.source()));
      case BIND -> links.place(home, mount.source());
      case TMPFS, OTHER -> Optional.empty();
    };
  }

  /** Returns what the stack may write by what it is made of: its containers may not be there. */
  public static List<Place> declared(
      Yaml.Fields run, String stack, Path home, LinkedFolders links) {
    List<Place> found = new ArrayList<>();
    Yaml.Fields services = run.object("services");
    for (String service : services.fields().keySet()) {
      for (community.cloudy.containers.policy.Mount mount :
          UnnamedVolumes.mounts(services.object(service))) {
        if (mount.kind().equals("bind") && !mount.readOnly()) {
          links.place(home, mount.source()).ifPresent(found::add);
        }
      }
    }
    Yaml.Fields volumes = run.object("volumes");
    for (String key : volumes.fields().keySet()) {
      String name = volumes.object(key).text("name").orElse(stack + "_" + key);
      if (!name.startsWith(stack + "_") && !UnnamedVolumes.isNameless(name)) {
        found.add(Place.volume(key, name));
      }
    }
    return found;
  }
}
