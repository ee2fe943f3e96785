package community.cloudy.containers.data;

import community.cloudy.containers.Links;
import community.cloudy.containers.Mounted;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.Mount;
import community.cloudy.containers.engine.Volume;
import community.cloudy.containers.policy.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Who writes beside one stack. Locations are as in {@link DataEntry#location}.
 *
 * @param stacks where the node's other stacks may write, also those that are down
 * @param containers where all other containers may
 * @param synced whether Syncthing shares a place, a part of it, or a folder around it
 */
public record OtherWriters(
    Supplier<Set<Path>> stacks, Supplier<Set<Path>> containers, Predicate<DataEntry> synced) {
  private static final String SYNCTHING_MARKER = ".stfolder";

  /** Returns what asks the engine and the disks; {@code models} has the other stacks by name. */
  public static OtherWriters observing(
      Engine engine, String stack, Supplier<Map<String, Yaml.Fields>> models) {
    return new OtherWriters(
        once(
            () ->
                locations(
                    engine,
                    models.get().entrySet().stream()
                        .flatMap(it -> declared(it.getKey(), new DeclaredMounts(it.getValue()))))),
        once(
            () ->
                locations(
                    engine,
                    mounted(engine, stack).filter(it -> !it.readOnly()).map(Mount::source))),
        entry -> isSynced(engine, entry));
  }

  /**
   * Returns what the host or other containers mount inside each of these places, relative to it.
   */
  static List<List<Path>> mountedInside(Engine engine, String stack, List<Place> places) {
    Function<String, Path> location = locator(engine);
    Set<Path> mounted =
        mounted(engine, stack)
            .map(Mount::source)
            .map(location)
            .collect(Collectors.toCollection(HashSet::new));
    // A bound volume does not show the disks in it, and deleting their folders would unmount them.
    Mounted.all().forEach(it -> mounted.add(it.place()));
    return places.stream()
        .map(Place::source)
        .map(location)
        .map(
            outer ->
                mounted.stream()
                    .filter(it -> it.startsWith(outer) && !it.equals(outer))
                    .map(outer::relativize)
                    .toList())
        .toList();
  }

  private static Supplier<Set<Path>> once(Supplier<Set<Path>> observe) {
    AtomicReference<Optional<Set<Path>>> seen = new AtomicReference<>(Optional.empty());
    return () -> seen.updateAndGet(it -> it.or(() -> Optional.of(observe.get()))).orElseThrow();
  }

  private static Stream<String> declared(String stack, DeclaredMounts model) {
    return model.all().stream()
        .filter(it -> !it.readOnly() && !it.source().isEmpty())
        .map(
            it ->
                model
                    .folder(it)
                    .map(Path::toString)
                    .orElseGet(() -> model.volume(stack, it.source()).name()));
  }

  private static Stream<Mount> mounted(Engine engine, String stack) {
    return engine.containers().list(Map.of()).stream()
        .filter(
            it ->
                !stack.equals(it.labels().get(ComposeLabels.PROJECT))
                    && !it.labels().containsKey(Carrier.LABEL))
        .flatMap(it -> StackData.mounts(engine, it).stream())
        .filter(it -> !it.source().isEmpty());
  }

  private static Set<Path> locations(Engine engine, Stream<String> sources) {
    return sources.map(locator(engine)).collect(Collectors.toSet());
  }

  private static Function<String, Path> locator(Engine engine) {
    Map<String, Path> bound = new HashMap<>();
    for (Volume volume : engine.volumes().list()) {
      DeclaredMounts.device(volume.options()).ifPresent(it -> bound.put(volume.name(), it));
    }
    return source -> {
      Path path = bound.getOrDefault(source, Path.of(source));
      return path.isAbsolute() ? Links.followIfSeen(path) : path;
    };
  }

  private static boolean isSynced(Engine engine, DataEntry entry) {
    if (!entry.location().isAbsolute()) {
      return false;
    }
    for (Path at = entry.location(); at != null; at = at.getParent()) {
      if (Files.exists(at.resolve(SYNCTHING_MARKER))) {
        return true;
      }
    }
    if (entry.place().kind() == Place.Kind.FILE) {
      return false;
    }
    try (Carrier carrier =
        Carrier.at(engine, List.of(Place.folder("", entry.location().toString())))) {
      return !carrier.foldersWith(0, SYNCTHING_MARKER).isEmpty();
    } catch (IOException e) {
      // A rollback there might be sent to every other device.
      return true;
    }
  }
}
