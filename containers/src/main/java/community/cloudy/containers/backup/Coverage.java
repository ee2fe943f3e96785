package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.base.SafeFile;
import community.cloudy.base.state.StateFile;
import community.cloudy.containers.HostFiles;
import community.cloudy.containers.apps.App;
import community.cloudy.containers.data.HostData;
import community.cloudy.containers.data.HostWrites;
import community.cloudy.containers.data.LinkedFolders;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.data.Sizes;
import community.cloudy.containers.data.StackData;
import community.cloudy.containers.data.SystemFolders;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.stacks.StackException;
import community.cloudy.containers.stacks.Stacks;
import community.cloudy.gossip.discovery.store.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Which shared places backups hold: the host folders and external volumes that a stack may write.
 * All are saved unless the owner declines. Thread-safe.
 */
public final class Coverage {
  private static final Logger LOG = LoggerFactory.getLogger(Coverage.class);

  private static final long MOST_ADDED_BYTES = 1L << 30;

  private final Engine engine;
  private final Stacks stacks;
  private final Path backups;

  /**
   * What was decided and seen of one stack. Places are named by their path or volume name.
   *
   * @param open whether the stack is older than this rule, and its owner has not answered yet
   * @param declined places that the owner wants in no backup
   * @param missing bytes by place, of those that are neither declined nor in the newest backup
   */
  public record State(boolean open, Set<String> declined, Map<String, Long> missing) {
    /** Copies and sorts both. */
    public State {
      declined = Collections.unmodifiableSet(new TreeSet<>(declined));
      missing = Collections.unmodifiableMap(new TreeMap<>(missing));
    }
  }

  Coverage(Engine engine, Stacks stacks, Path backups) {
    this.engine = engine;
    this.stacks = stacks;
    this.backups = backups.toAbsolutePath();
    Path upgraded = stacks.work().resolveSibling("backups.shared");
    try {
      if (!Files.exists(upgraded)) {
        for (String stack : stacks.names()) {
          file(stack).changeOrFail(it -> new State(true, it.declined(), it.missing()));
        }
        SafeFile.write(upgraded, new byte[0], "rw-------");
      }
    } catch (IOException e) {
      LOG.warn("Could not write {}: {}", upgraded, e.getMessage());
    }
  }

  private StateFile<State> file(String stack) {
    return StateFile.of(
        stacks.storage().stateFile(stack, "backup-places.json"),
        State.class,
        new State(false, Set.of(), Map.of()));
  }

  /** Returns what is known of a stack, without asking the engine. */
  public State of(String stack) {
    return file(stack).get();
  }

  /** Returns a shared place with the key under which backups have it. */
  public static Place keyed(Place place) {
    String hash = Sha256.of(place.source().getBytes(StandardCharsets.UTF_8)).substring(0, 8);
    String words = ("shared/" + place.source()).replaceAll("[^A-Za-z0-9]+", "-");
    return new Place(
        place.kind(),
        words.substring(0, Math.min(100, words.length())) + "-" + hash,
        place.source());
  }

  public static boolean isShared(Place place) {
    return place.equals(keyed(place));
  }

  /** Tells whether a place is one of {@code saved}, or lies in one. */
  static boolean holds(Collection<Place> saved, Place place) {
    return !LinkedFolders.isUnfollowed(place)
        && saved.stream().anyMatch(it -> Path.of(place.source()).startsWith(it.source()));
  }

  /** Returns the shared places of a stack that may have data. */
  private List<Place> shared(String stack) {
    return stacks.data(stack).others().stream().filter(this::hasData).toList();
  }

  /**
   * Returns the host folder that a volume of the stack is bound to, and any other place as it is.
   * Backups and replicas hold such a volume as the stack's own, but the rules for shared places
   * apply to it, by the folder's path.
   */
  static Place located(Engine engine, Path home, Place own) {
    return Optional.of(own)
        .filter(it -> it.kind() == Place.Kind.VOLUME && !isShared(it))
        .flatMap(it -> engine.volumes().find(it.source()))
        .flatMap(it -> HostData.shared(it, home))
        .map(it -> keyed(Place.folder("", it.toString())))
        .orElse(own);
  }

  /** Does the same for a place that a backup of {@code stack} would hold. */
  public Place located(String stack, Place place) {
    return located(engine, stacks.queries().home(stack), place);
  }

  /** Returns the host folders behind the volumes that the stack counts as data. */
  private List<Place> bound(String stack) {
    return Backups.saved(stacks.data(stack).own(), App.among(stacks.files(stack).content()))
        .stream()
        .map(it -> located(stack, it))
        .filter(Coverage::isShared)
        .toList();
  }

  private List<Place> excludable(String stack) {
    return Stream.concat(shared(stack).stream(), bound(stack).stream()).toList();
  }

  /** Returns a stack's own places without the host folders that are declined. */
  public List<Place> withoutDeclined(String stack, List<Place> own) {
    return without(stack, own, of(stack).declined());
  }

  /** Returns them also without those that did not fit into the newest backup. */
  public List<Place> withoutLeftOut(String stack, List<Place> own) {
    return without(stack, withoutDeclined(stack, own), of(stack).missing().keySet());
  }

  private List<Place> without(String stack, List<Place> own, Set<String> paths) {
    return own.stream()
        .filter(
            it -> {
              Place folder = paths.isEmpty() ? it : located(stack, it);
              return !isShared(folder) || !paths.contains(folder.source());
            })
        .toList();
  }

  private boolean hasData(Place place) {
    if (place.kind() == Place.Kind.VOLUME) {
      return engine.volumes().find(place.source()).isPresent();
    }
    Path path = Path.of(place.source());

    boolean isSpecial =
        Files.exists(path) && !Files.isDirectory(path) && !Files.isRegularFile(path);
    return !SystemFolders.holdsNoData(path) && !isSpecial && HostFiles.mayExist(path);
  }

  /** A restore exchanges folders; one that holds the backups or the node itself cannot be. */
  private boolean canBeSaved(Place place) {
    Path path = Path.of(place.source());
    return place.kind() == Place.Kind.VOLUME
        || !(Files.isRegularFile(path)
            || LinkedFolders.isUnfollowed(place)
            || Files.exists(path.resolve("cloudy-copies"))
            || Stream.of(backups, stacks.work(), Path.of("/etc"), Path.of(engine.info().root()))
                .anyMatch(own -> own.startsWith(path)));
  }

  /** Returns the shared places that a backup of the stack is to hold. */
  public List<Place> wanted(String stack) {
    State state = of(stack);
    List<Place> wanted = new ArrayList<>();
    // Sorted by path, so a folder comes before those in it.
    for (Place place : shared(stack)) {
      if (!state.open()
          && !state.declined().contains(place.source())
          && canBeSaved(place)
          && !holds(wanted, place)) {
        wanted.add(keyed(place));
      }
    }
    return wanted;
  }

  /**
   * What an update may write beyond the places that the stack's backups hold.
   *
   * @param added those that only the new version mounts or lists, and that its backup is to hold
   *     too
   * @param unsaved those that its backup will lack
   */
  public record Update(List<Place> added, List<Place> unsaved) {}

  /** A large added folder is not saved: its owner has had no chance to exclude it. */
  Update ofUpdate(String stack) {
    StackData data = stacks.data(stack);
    State state = of(stack);
    List<Place> saved = wanted(stack);
    List<Place> added = new ArrayList<>();
    List<Place> unsaved = new ArrayList<>(data.others().stream().filter(this::hasData).toList());
    unsaved.removeIf(it -> holds(saved, it) && !state.missing().containsKey(it.source()));
    for (Place place : stacks.storage().nextPlaces(stack).stream().distinct().toList()) {
      if (holds(data.own(), place)
          || holds(data.others(), place)
          || holds(added, place)
          || !hasData(place)
          || isEmpty(place)) {
        continue;
      }
      long size = Sizes.of(engine, List.of(place)).getOrDefault(place, Sizes.UNKNOWN);
      boolean overlaps =
          Stream.concat(saved.stream(), added.stream()).anyMatch(it -> holds(List.of(place), it));
      boolean fits = size != Sizes.UNKNOWN && size <= MOST_ADDED_BYTES;
      if (fits && !overlaps && canBeSaved(place) && !state.declined().contains(place.source())) {
        added.add(keyed(place));
      } else {
        unsaved.add(keyed(place));
      }
    }
    bound(stack).stream()
        .filter(it -> state.declined().contains(it.source()))
        .forEach(unsaved::add);
    added.addAll(withoutDeclined(stack, newlyListed(stack, data.own())));
    return new Update(added, unsaved);
  }

  /** Returns the volumes that an app's new version counts as data, and the present one does not. */
  private List<Place> newlyListed(String stack, List<Place> own) {
    List<Place> listed = Backups.saved(own, App.among(stacks.appliedFiles(stack).content()));
    return stacks.storage().nextFiles(stack).stream()
        .flatMap(next -> Backups.saved(own, App.among(next.content())).stream())
        .filter(it -> !listed.contains(it))
        .toList();
  }

  private boolean isEmpty(Place place) {
    try {
      return !LinkedFolders.isUnfollowed(place) && !HostWrites.hasFiles(engine, place);
    } catch (IOException | EngineException e) {
      return false;
    }
  }

  /** Returns the host folders that it would hold, and that are not there. */
  public List<Place> vanished(String stack) {
    Set<String> declined = of(stack).declined();
    return stacks.data(stack).others().stream()
        .filter(it -> it.kind() == Place.Kind.FOLDER && HostFiles.isAbsent(Path.of(it.source())))
        .filter(it -> !declined.contains(it.source()))
        .map(Coverage::keyed)
        .toList();
  }

  /** Notes what a new backup lacks. */
  public void saved(String stack, Manifest manifest) {
    Map<String, Long> missing = new TreeMap<>();
    for (Place place : manifest.leftOut().isEmpty() ? List.<Place>of() : excludable(stack)) {
      manifest.leftOut().stream()
          .filter(it -> it.place().equals(place.toString()))
          .forEach(it -> missing.put(place.source(), it.size()));
    }
    noteMissing(stack, missing);
  }

  private void noteMissing(String stack, Map<String, Long> missing) {
    missing.keySet().removeAll(of(stack).declined());
    file(stack)
        .changeIfIntact(it -> new State(it.open() && !missing.isEmpty(), it.declined(), missing));
  }

  /** Measures the places that the owner of an upgraded node is asked about, once. */
  void measureOpen(String stack) {
    State state = of(stack);
    try {
      if (state.open() && state.missing().isEmpty()) {
        noteMissing(stack, sizes(shared(stack)));
      }
    } catch (StackException | EngineException e) {
      LOG.debug("shared places not measured name={} reason={}", stack, e.getMessage());
    }
  }

  private Map<String, Long> sizes(List<Place> places) {
    Map<String, Long> sizes = new TreeMap<>();
    Sizes.of(engine, places).forEach((place, size) -> sizes.put(place.source(), size));
    return sizes;
  }

  /**
   * Says whether shared places of a stack are backed up. This answers the question of an upgraded
   * node: places that were not declined are saved from then on.
   *
   * @param names paths or names of volumes; none means all
   * @throws BackupException if the stack has no such place, or it cannot be saved
   */
  public void choose(String stack, List<String> names, boolean saved) {
    List<Place> shared = excludable(stack);
    List<Place> chosen =
        names.isEmpty() ? shared : names.stream().map(name -> find(stack, shared, name)).toList();
    State before = of(stack);
    Set<String> declined = new TreeSet<>(before.declined());
    Map<String, Long> missing = new TreeMap<>(before.missing());
    for (Place place : chosen) {
      if (!saved) {
        declined.add(place.source());
        missing.remove(place.source());
      } else if (LinkedFolders.isUnfollowed(place)) {
        throw new BackupException(
            RefusedException.Code.UNFIT, Message.of("backup-link-not-followed", place));
      } else if (!canBeSaved(place)) {
        throw new BackupException(
            RefusedException.Code.UNFIT, Message.of("backup-place-unfit", place));
      } else if (declined.remove(place.source())) {
        missing.putAll(sizes(List.of(place)));
      }
    }
    try {
      file(stack).changeOrFail(it -> new State(false, declined, missing));
    } catch (IOException e) {
      throw Shelf.failed(Message.of("action-save-choice"), e);
    }
  }

  private static Place find(String stack, List<Place> shared, String name) {
    String plain = name.replaceAll("/+", "/").replaceFirst("(?<=.)/$", "");
    return shared.stream()
        .filter(it -> it.source().equals(plain))
        .findFirst()
        .orElseThrow(
            () ->
                new BackupException(
                    RefusedException.Code.NOT_FOUND,
                    Message.of("backup-place-unknown", name, stack)));
  }
}
