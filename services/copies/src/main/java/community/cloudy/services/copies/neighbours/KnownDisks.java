package community.cloudy.services.copies.neighbours;

import community.cloudy.services.copies.store.DiskStore;
import community.cloudy.services.spi.json.StateFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Knows each disk for copies by an ID that is written on it, so that disks can take turns at one
 * folder, or come back at another. Thread-safe.
 */
final class KnownDisks {
  private final StateFile<Ids> ids;
  private final RandomGenerator random;

  /** IDs by the name of the place. */
  record Ids(Map<String, String> places) {}

  KnownDisks(Path folder, RandomGenerator random) {
    ids = new StateFile<>(folder.resolve("disks.json"), Ids.class, new Ids(Map.of()));
    this.random = random;
  }

  /** Returns the place whose disk is at that folder now. */
  Optional<String> placeAt(Path folder) {
    Optional<String> id = DiskStore.id(folder);
    return ids.get().places().entrySet().stream()
        .filter(it -> id.equals(Optional.of(it.getValue())))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** Makes the disk at that folder the one of a place. */
  void claim(String place, Path folder) throws IOException {
    String id = DiskStore.identify(folder, random);
    change(all -> all.put(place, id));
  }

  void forget(String place) {
    change(all -> all.remove(place));
  }

  private void change(Consumer<Map<String, String>> change) {
    Ids unused =
        ids.change(
            it -> {
              Map<String, String> all = new TreeMap<>(it.places());
              change.accept(all);
              return new Ids(all);
            });
  }

  /**
   * Returns where the disk of a place is: at its folder, or mounted beside that.
   *
   * @param access the public half of this node's key
   */
  synchronized Optional<Path> find(String place, Path folder, String access) throws IOException {
    // Earlier versions wrote no ID.
    if (!ids.get().places().containsKey(place)
        && placeAt(folder).isEmpty()
        && DiskStore.isPrepared(folder, access)) {
      claim(place, folder);
    }
    return Stream.concat(
            Stream.of(folder), Stream.of(folder).flatMap(it -> mountedBeside(it).stream()))
        .filter(it -> placeAt(it).equals(Optional.of(place)))
        .findFirst();
  }

  private static List<Path> mountedBeside(Path folder) {
    Path parent = folder.resolveSibling("");
    List<Path> mounted = new ArrayList<>();
    try (DirectoryStream<Path> all =
        Files.newDirectoryStream(parent, it -> DiskStore.id(it).isPresent())) {
      for (Path one : all) {
        if (!Files.getAttribute(one, "unix:dev").equals(Files.getAttribute(parent, "unix:dev"))) {
          mounted.add(one);
        }
      }
      return mounted;
    } catch (IOException e) {
      return mounted;
    }
  }
}
