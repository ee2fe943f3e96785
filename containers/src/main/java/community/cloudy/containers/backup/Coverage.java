package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.base.SafeFile;
import community.cloudy.base.state.StateFile;
import community.cloudy.containers.Links;
import community.cloudy.containers.apps.App;
import community.cloudy.containers.data.BackupRules;
import community.cloudy.containers.data.DataEntry;
import community.cloudy.containers.data.DataEntry.Status;
import community.cloudy.containers.data.DataPlan;
import community.cloudy.containers.data.HostWrites;
import community.cloudy.containers.data.PathFacts;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.data.Sizes;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.stacks.StackException;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.Stacks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The owner's choices of what backups hold, and what the newest backup lacks. Thread-safe. */
public final class Coverage {
  private static final Logger LOG = LoggerFactory.getLogger(Coverage.class);

  private static final long MOST_ADDED_BYTES = 1L << 30;
  private static final long MOST_READ_ONLY_BYTES = 256L << 20;

  /** Each is an argument of restic and a line of the manifest. */
  private static final int MOST_EXCLUDED = 128;

  private final Engine engine;
  private final Stacks stacks;
  private final Path backups;

  /**
   * What was decided and seen of one stack. Places are named by their path or volume name.
   *
   * @param open whether the stack is older than this rule, and its owner has not answered yet
   * @param declined places that the owner wants in no backup
   * @param included places that the owner wants saved, although the app's author skips them or they
   *     are large and only read
   * @param missing bytes by place, of those that are neither declined nor in the newest backup
   */
  public record State(
      boolean open, Set<String> declined, Set<String> included, Map<String, Long> missing) {
    /** Copies and sorts them. Earlier releases stored no {@code included}. */
    public State {
      declined = Collections.unmodifiableSet(new TreeSet<>(declined));
      included = included == null ? Set.of() : Collections.unmodifiableSet(new TreeSet<>(included));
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
          file(stack)
              .changeOrFail(it -> new State(true, it.declined(), it.included(), it.missing()));
        }
        SafeFile.write(upgraded, new byte[0], "rw-------");
      }
    } catch (IOException e) {
      LOG.warn("Could not write {}: {}", upgraded, e.getMessage());
    }
  }

  private StateFile<State> file(String stack) {
    return file(stacks, stack);
  }

  private static StateFile<State> file(Stacks stacks, String stack) {
    return StateFile.of(
        stacks.storage().stateFile(stack, "backup-places.json"),
        State.class,
        new State(false, Set.of(), Set.of(), Map.of()));
  }

  /** Returns what is known of a stack, without asking the engine. */
  public State of(String stack) {
    return file(stack).get();
  }

  /** Returns the plan of a backup of the stack as it is. */
  public DataPlan plan(String stack) {
    return plan(stack, stacks.files(stack));
  }

  /** Returns the same for the app that {@code files} describe. */
  public DataPlan plan(String stack, StackFiles files) {
    return stacks.dataPlan(stack).with(rules(stack, files, of(stack).open()));
  }

  /** Returns a plan with only the owner's exclusions, for those who have their places already. */
  public static DataPlan withExclusions(Stacks stacks, String stack, DataPlan plan) {
    return plan.with(
        new BackupRules(
            List.of(), paths(file(stacks, stack).get().declined()), Set.of(), false, List.of()));
  }

  private static Set<Path> paths(Set<String> names) {
    return names.stream().map(Path::of).collect(Collectors.toSet());
  }

  private BackupRules rules(String stack, StackFiles files, boolean unanswered) {
    State state = of(stack);
    return new BackupRules(
        skipped(files),
        paths(state.declined()),
        paths(state.included()),
        unanswered,
        nodeFolders());
  }

  static List<String> skipped(StackFiles files) {
    return App.among(files.content()).map(it -> it.backup().skip()).orElse(List.of());
  }

  /**
   * Returns those of a plan's places that are to be saved. What the stack only reads may be a film
   * library, so the owner decides once it is large.
   */
  List<Place> wanted(String stack, DataPlan plan) {
    Set<Path> included = paths(of(stack).included());
    List<DataEntry> unasked =
        plan.shown().stream()
            .filter(it -> it.isReadOnly() && it.status() == Status.SAVED)
            .filter(it -> Collections.disjoint(included, it.spellings()))
            .toList();
    List<Place> wanted = new ArrayList<>(plan.saved());
    Sizes.ofEntries(engine, unasked)
        .forEach(
            (it, size) -> {
              // Where the agent cannot look, it cannot tell a file from a folder.
              if (size == Sizes.UNKNOWN
                  || size > MOST_READ_ONLY_BYTES
                  || it.facts().type() == PathFacts.Type.UNSEEN) {
                wanted.remove(it.place());
              }
            });
    return wanted;
  }

  private List<Path> nodeFolders() {
    return Stream.of(backups, stacks.work(), Path.of("/etc"), Path.of(engine.info().root()))
        .flatMap(it -> Stream.of(it, Links.followIfSeen(it)))
        .toList();
  }

  private static List<DataEntry> shared(DataPlan plan) {
    return plan.shown().stream().filter(it -> it.isShared() && it.status().hasData()).toList();
  }

  /**
   * What an update may write beyond the places that the stack's backups hold.
   *
   * @param added those that only the new version mounts or saves, and that its backup is to hold
   *     too
   * @param notRolledBack the names of those that its backup will lack, or that others write
   */
  public record Update(List<Place> added, Set<String> notRolledBack) {}

  /** A large added folder is not saved: its owner has had no chance to exclude it. */
  Update ofUpdate(String stack) {
    DataPlan now = plan(stack, stacks.appliedFiles(stack));
    StackFiles files =
        stacks.storage().nextFiles(stack).orElseGet(() -> stacks.appliedFiles(stack));
    DataPlan next =
        stacks.storage().nextPlan(stack).map(it -> it.with(rules(stack, files, false))).orElse(now);
    List<Place> added = new ArrayList<>(plan(stack, files).saved());
    added.removeAll(now.saved());
    Set<String> left = new TreeSet<>(of(stack).missing().keySet());
    now.shown().stream().filter(DataEntry::isReadOnly).forEach(it -> left.remove("" + it.name()));
    now.notRolledBack().forEach(it -> left.add(it.name().toString()));
    for (DataEntry it : now.addedBy(next).stream().filter(this::mayHaveFiles).toList()) {
      boolean saved =
          it.status() == Status.SAVED && !now.savesPartOf(it) && isSmall(it.reachable());
      if (saved) {
        added.add(it.reachable());
      }
      if (!saved || now.hasOtherWriters(it)) {
        left.add(it.name().toString());
      }
    }
    return new Update(added, left);
  }

  private boolean isSmall(Place place) {
    long size = Sizes.of(engine, List.of(place)).getOrDefault(place, Sizes.UNKNOWN);
    return size != Sizes.UNKNOWN && size <= MOST_ADDED_BYTES;
  }

  private boolean mayHaveFiles(DataEntry entry) {
    try {
      return entry.status() != Status.SAVED || HostWrites.hasFiles(engine, entry.reachable());
    } catch (IOException | EngineException e) {
      return true;
    }
  }

  /**
   * Notes what a new backup lacks.
   *
   * @param unsaved the spellings of each place that the witness has not found in it
   */
  public void saved(String stack, Manifest manifest, Map<String, List<String>> unsaved) {
    Map<String, Long> missing = new TreeMap<>();
    for (DataEntry entry :
        manifest.leftOut().isEmpty() ? List.<DataEntry>of() : shared(plan(stack))) {
      manifest.leftOut().stream()
          .filter(it -> it.place().equals(entry.label()) && entry.status() != Status.EXCLUDED)
          .forEach(it -> missing.put(entry.name().toString(), it.size()));
    }
    unsaved.forEach(
        (place, spellings) -> {
          if (spellings.stream().noneMatch(missing::containsKey)) {
            missing.put(place, Sizes.UNKNOWN);
          }
        });
    noteMissing(stack, missing);
  }

  private void noteMissing(String stack, Map<String, Long> missing) {
    missing.keySet().removeAll(of(stack).declined());
    file(stack)
        .changeIfIntact(
            it ->
                new State(it.open() && !missing.isEmpty(), it.declined(), it.included(), missing));
  }

  /** Measures the places that the owner of an upgraded node is asked about, once. */
  void measureOpen(String stack) {
    State state = of(stack);
    try {
      if (state.open() && state.missing().isEmpty()) {
        noteMissing(
            stack,
            sizes(shared(plan(stack)).stream().filter(it -> !it.status().isSaved()).toList()));
      }
    } catch (StackException | EngineException e) {
      LOG.debug("shared places not measured name={} reason={}", stack, e.getMessage());
    }
  }

  private Map<String, Long> sizes(List<DataEntry> entries) {
    Map<String, Long> sizes = new TreeMap<>();
    Sizes.ofEntries(engine, entries).forEach((it, size) -> sizes.put(it.name().toString(), size));
    return sizes;
  }

  /**
   * Says whether places of a stack are backed up. This answers the question of an upgraded node:
   * places that were not declined are saved from then on.
   *
   * @param names host paths, volumes, or folders in either; none excludes all shared places, or
   *     includes everything
   * @throws BackupException if the stack has no such place, or it cannot be saved
   */
  public void choose(String stack, List<String> names, boolean saved) {
    PlaceNames places = names(stack);
    State before = of(stack);
    Set<String> declined = new TreeSet<>(before.declined());
    Set<String> included = new TreeSet<>(before.included());
    Map<String, Long> missing = new TreeMap<>(before.missing());
    Stream<String> all =
        Stream.concat(
            shared(places.plan()).stream().map(it -> it.name().toString()),
            before.declined().stream());
    try {
      for (Path path :
          (names.isEmpty() ? all : names.stream()).map(places::canonical).distinct().toList()) {
        boolean wasDeclined = declined.removeIf(it -> places.canonical(it).equals(path));
        if (!wasDeclined && !missing.containsKey(path.toString())) {
          places.requireKnown(path);
        }
        Optional<DataEntry> entry = places.whole(path);
        if (!saved) {
          declined.add(path.toString());
          included.remove(path.toString());
          missing.keySet().removeIf(it -> places.canonical(it).equals(path));
        } else if (entry
            .filter(it -> it.status().hasData() && !it.status().isSaved())
            .isPresent()) {
          throw unfit(entry.orElseThrow());
        } else if (include(stack, entry, included) || wasDeclined) {
          missing.putAll(
              entry.map(it -> sizes(List.of(it))).orElse(Map.of(path.toString(), Sizes.UNKNOWN)));
        }
      }
      if (declined.size() > MOST_EXCLUDED) {
        throw new BackupException(
            RefusedException.Code.UNFIT, Message.of("backup-exclude-too-many", MOST_EXCLUDED));
      }
      file(stack).changeOrFail(it -> new State(false, declined, included, missing));
    } catch (IOException e) {
      throw Shelf.failed(Message.of("action-save-choice"), e);
    }
  }

  /** Notes the wish where it makes a difference, and tells whether the author's choice ends. */
  private boolean include(String stack, Optional<DataEntry> entry, Set<String> included) {
    List<String> skipped = skipped(stacks.files(stack));
    return entry
        .filter(it -> it.isReadOnly() || skipped.contains(it.place().key()))
        .map(it -> included.add(it.name().toString()) && !it.isReadOnly())
        .orElse(false);
  }

  /**
   * Returns the stack's folders that are marked as caches now. They are excluded by name, so that a
   * marker that appears later hides nothing.
   *
   * @throws BackupException if there is none
   */
  public List<String> caches(String stack) {
    try {
      return Optional.of(names(stack).caches())
          .filter(it -> !it.isEmpty())
          .orElseThrow(
              () ->
                  new BackupException(
                      RefusedException.Code.NOT_FOUND,
                      Message.of("backup-exclude-no-cache", stack)));
    } catch (IOException e) {
      throw Shelf.failed(Message.of("action-save-choice"), e);
    }
  }

  private PlaceNames names(String stack) {
    BackupRules all = new BackupRules(List.of(), Set.of(), Set.of(), false, nodeFolders());
    return new PlaceNames(
        engine, stack, stacks.queries().home(stack), stacks.dataPlan(stack).with(all));
  }

  private static BackupException unfit(DataEntry entry) {
    return new BackupException(
        RefusedException.Code.UNFIT,
        entry.status() == Status.UNSAFE_LINK
            ? Message.of("backup-link-not-followed", entry.name())
            : Message.of("backup-place-unfit", entry.name()));
  }
}
