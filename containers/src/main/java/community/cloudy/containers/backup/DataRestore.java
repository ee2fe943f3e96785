package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.containers.Progress;
import community.cloudy.containers.data.Exchanges;
import community.cloudy.containers.data.Exclusions;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.engine.Engine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Puts a backup's data into the places of an exchange. Where a backup has a place's present data,
 * only the files that differ are restored; otherwise all are unpacked beside the present ones.
 *
 * @param data what each of {@code places} gets
 * @param damaged gets the names of damaged files; without it, one fails the restore
 */
record DataRestore(
    Engine engine,
    Path pipes,
    Opened backup,
    List<Manifest.Data> data,
    List<Place> places,
    Exclusions excluded,
    Optional<List<String>> damaged,
    Progress progress) {
  private static final Logger LOG = LoggerFactory.getLogger(DataRestore.class);

  /** Why data are restored. */
  enum Purpose {
    /** Somebody asked, perhaps because files are corrupt. It must be possible to undo it. */
    RESTORE,
    /** An update failed. */
    ROLLBACK,
    /** An exchange failed halfway, so there is nothing left to protect. */
    RECOVERY
  }

  /** Returns the restore of those places that a backup has, each from the data of the same key. */
  static DataRestore of(
      Engine engine,
      Path pipes,
      Opened backup,
      List<Place> places,
      Optional<List<String>> damaged,
      Progress progress) {
    List<Place> saved = saved(places, backup.manifest());
    List<Manifest.Data> data =
        saved.stream()
            .flatMap(
                place ->
                    backup.manifest().data().stream()
                        .filter(it -> it.volume().equals(place.key()))
                        .limit(1))
            .toList();
    return new DataRestore(
        engine, pipes, backup, data, saved, backup.manifest().excluded(), damaged, progress);
  }

  static List<Place> saved(List<Place> places, Manifest manifest) {
    return places.stream()
        .filter(place -> manifest.data().stream().anyMatch(it -> it.volume().equals(place.key())))
        .toList();
  }

  /** Tells whether the places are known to be as in the backup. */
  boolean isUnchanged() {
    Optional<Difference> difference = compare(places, Optional.empty(), false);
    difference.ifPresent(Difference::close);
    return difference.filter(Difference::isEmpty).isPresent();
  }

  /**
   * Restores them.
   *
   * @param fallback the backup that the places get if the exchange cannot be moved back
   * @param present a backup of the places as they are now
   * @param requireSpace throws unless there is space to unpack everything
   */
  void run(
      Exchanges exchanges,
      Purpose purpose,
      Optional<Manifest> fallback,
      Optional<Manifest> present,
      Runnable requireSpace)
      throws IOException {
    List<Place> folders = places.stream().filter(it -> it.kind() != Place.Kind.FILE).toList();
    List<Place> compared = fallback.map(it -> saved(folders, it)).orElse(List.of());
    Optional<Difference> found =
        compare(
            compared,
            present.filter(it -> saved(compared, it).equals(compared)).map(DataRestore::id),
            purpose == Purpose.RESTORE);
    if (found.isEmpty()) {
      requireSpace.run();
      exchange(exchanges, it -> backup.data(it, damaged), key -> Optional.empty());
      return;
    }
    try (Difference difference = found.get()) {
      boolean deletes = mustDelete(exchanges, difference, purpose);
      exchanges.limit(new Exchanges.Partial(id(fallback.orElseThrow()), compared, deletes));
      for (Place place : deletes ? compared : List.<Place>of()) {
        exchanges.discard(
            places.indexOf(place), difference.mountedLists(place.key()).orElseThrow());
      }
      exchange(exchanges, it -> difference.data(it, damaged), difference::mountedLists);
    }
  }

  private static String id(Manifest manifest) {
    return SavedStack.idOf(manifest.stack(), manifest.made());
  }

  /** A repository that is read-only or partly damaged can still be unpacked. */
  private Optional<Difference> compare(
      List<Place> compared, Optional<String> saved, boolean reread) {
    if (compared.isEmpty() || !(backup instanceof Night night)) {
      return Optional.empty();
    }
    try {
      Difference difference = new Difference(night);
      try {
        difference.compare(engine, pipes, compared, excluded, saved, reread, progress);
        return Optional.of(difference);
      } catch (IOException | RuntimeException e) {
        difference.close();
        throw e;
      }
    } catch (IOException e) {
      LOG.warn("files not compared id={} reason={}", id(backup.manifest()), e.getMessage());
      return Optional.empty();
    }
  }

  /**
   * Tells whether the old files must go before the new ones come; throws if even that does not
   * help.
   */
  private boolean mustDelete(Exchanges exchanges, Difference difference, Purpose purpose)
      throws IOException {
    List<Exchanges.Space> spaces = new ArrayList<>();
    Map<String, Long> written = new HashMap<>();
    for (int i = 0; i < places.size(); i++) {
      String key = places.get(i).key();
      spaces.add(exchanges.space(i, difference.mountedLists(key)));
      written.put(key, difference.bytes(key).orElse(data.get(i).part().size()));
    }
    // The old files stay until the app is healthy, and it needs space to start.
    if (spaces.stream().allMatch(it -> onDisk(it, spaces, written) <= it.free() / 2)) {
      return false;
    }
    difference.keepHoles();
    written.replaceAll((key, whole) -> difference.bytes(key).orElse(whole));
    requireSpace(spaces, written);
    if (purpose != Purpose.RECOVERY) {
      progress.report(Message.of("step-check-backup"), 0, Progress.UNKNOWN);
      Map<String, Long> undo = difference.verify();
      requireSpace(spaces, purpose == Purpose.RESTORE ? undo : Map.of());
    }
    return true;
  }

  private void requireSpace(List<Exchanges.Space> spaces, Map<String, Long> written) {
    for (Exchanges.Space space : spaces) {
      long needed = onDisk(space, spaces, written);
      long room =
          space.free()
              + spaces.stream()
                  .filter(it -> it.disk() == space.disk())
                  .mapToLong(Exchanges.Space::replaced)
                  .sum();
      if (needed > room) {
        throw RestoreTargets.noSpace(
            backup.manifest(), places.get(spaces.indexOf(space)).source(), needed, room);
      }
    }
  }

  private long onDisk(Exchanges.Space disk, List<Exchanges.Space> spaces, Map<String, Long> bytes) {
    return IntStream.range(0, places.size())
        .filter(i -> spaces.get(i).disk() == disk.disk())
        .mapToLong(i -> bytes.getOrDefault(places.get(i).key(), 0L))
        .sum();
  }

  private void exchange(
      Exchanges exchanges,
      Function<Manifest.Data, Opened.Data> source,
      Function<String, Optional<String>> lists)
      throws IOException {
    List<String> roots = new ArrayList<>();
    long done = 0;
    for (int i = 0; i < data.size(); i++) {
      progress.report(
          Message.of("step-restore", data.get(i).volume()), done, backup.manifest().size());
      Opened.Data one = source.apply(data.get(i));
      exchanges.prepare(i, one.filling());
      roots.add(one.root());
      done += data.get(i).part().size();
    }
    for (int i = 0; i < data.size(); i++) {
      exchanges.change(i, roots.get(i), lists.apply(places.get(i).key()));
    }
  }
}
