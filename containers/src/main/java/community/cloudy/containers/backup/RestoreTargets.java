package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.HostFiles;
import community.cloudy.containers.Links;
import community.cloudy.containers.data.DataEntry;
import community.cloudy.containers.data.DataPlan;
import community.cloudy.containers.data.DeclaredMounts;
import community.cloudy.containers.data.Exclusions;
import community.cloudy.containers.data.HostWrites;
import community.cloudy.containers.data.LinkedFolders;
import community.cloudy.containers.data.Moved;
import community.cloudy.containers.data.PathFacts;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.data.Sizes;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.stacks.StackStorage;
import community.cloudy.containers.stacks.Stacks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Where the data of a backup go on this box. A backup may come from anywhere, so only the Compose
 * model that the policy allowed and the stack's grants decide which host folders are written.
 */
final class RestoreTargets {
  private final Engine engine;
  private final Stacks stacks;
  private final String stack;
  private final Yaml.Fields run;
  private final RestoredLinks links;
  private final DataPlan plan;
  private final boolean copy;
  private final boolean overwrite;
  private final List<Target> all = new ArrayList<>();
  private final List<String> unmounted = new ArrayList<>();
  private final List<String> created = new ArrayList<>();
  private Exclusions excluded = Exclusions.NONE;

  /**
   * One place of the backup.
   *
   * @param folder where it lies, unless that is in the engine's own folder
   * @param occupied whether files are there that others may need, or that are newer than any backup
   */
  record Target(Manifest.Data data, Place place, Optional<Path> folder, boolean occupied) {}

  /**
   * Changes nothing yet.
   *
   * @param saved the links that the backup brings back
   * @param copy whether the stack has another name than in the backup
   * @param overwrite whether occupied places are replaced too
   */
  RestoreTargets(
      Engine engine,
      Stacks stacks,
      String stack,
      Yaml.Fields run,
      LinkedFolders saved,
      boolean copy,
      boolean overwrite) {
    this.engine = engine;
    this.stacks = stacks;
    this.stack = stack;
    this.run = run;
    this.copy = copy;
    this.overwrite = overwrite;
    Path home = stacks.queries().home(stack);
    links = new RestoredLinks(home, run, stacks.granted(stack), saved);
    plan =
        Coverage.withExclusions(
            stacks, stack, stacks.storage().planAfter(stack, home, run, links.allowed()));
  }

  RestoredLinks links() {
    return links;
  }

  /** Finds the target of each of these places of a backup. */
  void find(List<Manifest.Data> places) throws IOException {
    // Only the containers know the volumes that the engine has named.
    DataPlan now =
        stacks.keeps(stack) ? Coverage.withExclusions(stacks, stack, stacks.dataPlan(stack)) : plan;
    boolean withHome = places.stream().anyMatch(it -> it.volume().equals(Place.STACK_FOLDER));
    for (Manifest.Data data : places) {
      if (!data.shared().isEmpty()) {
        findShared(data);
      } else if (data.volume().equals(Place.STACK_FOLDER)) {
        all.add(
            new Target(
                data, plan.target(data.volume()).orElseThrow(), Optional.of(links.home()), false));
      } else {
        Place place =
            now.ownVolume(data.volume())
                .filter(any -> stacks.keeps(stack))
                .orElse(Place.volume(data.volume(), name(stack, data, copy)));
        Optional<DataEntry> entry = plan.entry(place).or(() -> now.entry(place));
        if (entry.filter(it -> it.status() == DataEntry.Status.UNSAFE_LINK).isPresent()) {
          unmounted.add(entry.orElseThrow().label());
        } else if (!withHome || entry.filter(plan::isInHome).isEmpty()) {
          all.add(volume(data, place, entry));
        }
      }
    }
    excluded = now.excludedIn(all.stream().map(Target::place).toList());
  }

  /** Returns the engine's name for a volume of the stack's own. */
  static String name(String stack, Manifest.Data data, boolean copy) {
    return data.name().isEmpty() || copy ? stack + "_" + data.volume() : data.name();
  }

  private void findShared(Manifest.Data data) throws IOException {
    Optional<Place> place = plan.target(data.volume());
    if (place.isEmpty()) {
      unmounted.add(data.shared());
      return;
    }
    DataEntry entry = plan.entry(place.get()).orElseThrow();
    boolean isFile = place.get().kind() == Place.Kind.FILE;
    all.add(
        new Target(
            data,
            place.get(),
            isFile ? Optional.ofNullable(entry.location().getParent()) : entry.folder(),
            (isFile && entry.facts().type() == PathFacts.Type.FILE) || hasFiles(entry)));
  }

  private Target volume(Manifest.Data data, Place place, Optional<DataEntry> entry)
      throws IOException {
    Optional<Path> bound = entry.flatMap(DataEntry::folder);
    if (bound.filter(plan.links().targets()::containsValue).isPresent()) {
      // The volume would be mounted through a link that is not back yet.
      return new Target(
          data,
          Place.folder(place.key(), bound.orElseThrow().toString()),
          bound,
          hasFiles(bound.orElseThrow()));
    } else if (entry.filter(DataEntry::exists).isPresent()) {
      boolean kept =
          plan.isKeptByRestore(entry.orElseThrow())
              || (bound.isPresent() && stacks.storage().awaitsData(stack));
      return new Target(data, place, bound, kept && hasFiles(entry.orElseThrow()));
    }
    Optional<Path> folder =
        stacks
            .tenancy()
            .volumes(stack)
            .map(it -> it.resolve(place.source()))
            .or(() -> bound)
            .or(() -> moved(data, place));
    return new Target(data, place, folder, folder.isPresent() && hasFiles(folder.get()));
  }

  private boolean hasFiles(DataEntry entry) throws IOException {
    if (entry.facts().type() == PathFacts.Type.FILE) {
      throw new BackupException(
          RefusedException.Code.CONFLICT, Message.of("restore-target-is-file", entry.name()));
    }
    return entry.folder().isPresent()
        ? hasFiles(entry.folder().get())
        : entry.exists() && HostWrites.hasFiles(engine, entry.place());
  }

  private boolean hasFiles(Path folder) throws IOException {
    return HostFiles.mayExist(folder)
        && HostWrites.hasFiles(engine, Place.folder("", folder.toString()));
  }

  private Map<String, String> options(Place volume) {
    return new DeclaredMounts(run).volume(stack, volume.key()).options();
  }

  /**
   * Returns the folder of a volume that was moved, if its disk is here and the stack may use it.
   */
  private Optional<Path> moved(Manifest.Data data, Place place) {
    Path folder =
        Moved.in(stack, stacks.storage().lastRun(stack))
            .getOrDefault(place, Path.of(data.moved()))
            .normalize()
            .resolveSibling(place.source());
    return Moved.disk(folder)
        .filter(disk -> Files.exists(folder.resolveSibling("")) || StackStorage.isOnOtherDisk(disk))
        .filter(disk -> stacks.granted(stack).reach(folder) && Links.follow(folder).equals(folder))
        .map(disk -> folder);
  }

  /** Tells whether the stack's folder is among the targets. */
  boolean hasHome() {
    return all.stream().anyMatch(it -> it.place().key().equals(Place.STACK_FOLDER));
  }

  /** Returns the places that get the backup's data. */
  List<Target> written() {
    List<Target> free = all.stream().filter(it -> overwrite || !it.occupied()).toList();
    Map<String, List<String>> unsaved = new HashMap<>();
    free.forEach(it -> unsaved.put(it.place().key(), it.data().excluded()));
    List<Place> outermost =
        plan.outermost(
            free.stream().map(Target::place).toList(), excluded.and(new Exclusions(unsaved)));
    return free.stream().filter(it -> outermost.contains(it.place())).toList();
  }

  /**
   * Returns the folders that stay: those that the backup lacks, and those that the one before the
   * restore will.
   */
  Exclusions leftAlone(Manifest backup) {
    return backup.kind().isReplica() ? Exclusions.NONE : backup.excluded().and(excluded);
  }

  /** Returns the occupied places among them, which must be saved first. */
  List<Place> overwritten() {
    return written().stream().filter(Target::occupied).map(Target::place).toList();
  }

  /** Returns the places of the backup that stay as they are, for people. */
  List<String> kept() {
    return Stream.concat(
            unmounted.stream(), occupied().stream().filter(any -> !overwrite).map(this::label))
        .toList();
  }

  /**
   * Leaves alone what the stack only reads, unless it is missing or empty: others write there. On a
   * new box, the stack that does brings it back.
   */
  void leaveReadOnly() {
    all.removeIf(
        it ->
            plan.entry(it.place())
                .filter(entry -> entry.isReadOnly() && (it.occupied() || isAwaitedByWriter(entry)))
                .isPresent());
  }

  private boolean isAwaitedByWriter(DataEntry entry) {
    return stacks.names().stream()
        .filter(it -> stacks.queries().isReadable(it) && stacks.storage().awaitsData(it))
        .flatMap(it -> new DeclaredMounts(stacks.storage().lastRun(it)).writable().stream())
        .anyMatch(entry.location()::startsWith);
  }

  /** Has places count as occupied only if something else writes there too. */
  void claimUnshared() {

    all.replaceAll(
        it ->
            new Target(
                it.data(),
                it.place(),
                it.folder(),
                it.occupied() && plan.entry(it.place()).filter(plan::hasOtherWriters).isPresent()));
  }

  List<Place> occupied() {
    return all.stream().filter(Target::occupied).map(Target::place).toList();
  }

  /** Returns the folder of a place, or else its volume's name. */
  String label(Place place) {
    return all.stream()
        .filter(it -> it.place().equals(place) && place.kind() != Place.Kind.FILE)
        .flatMap(it -> it.folder().stream())
        .findFirst()
        .map(Path::toString)
        .orElse(place.source());
  }

  /** Refuses, while the app still runs, if a disk takes no writes. */
  void requireWritable() {
    for (Target target : written()) {
      if (plan.entry(target.place()).filter(it -> it.facts().readOnly()).isPresent()) {
        throw new BackupException(
            RefusedException.Code.CONFLICT,
            Message.of("restore-target-read-only", label(target.place())));
      }
    }
  }

  static BackupException noSpace(Manifest manifest, String where, long needed, long room) {
    return new BackupException(
        RefusedException.Code.FULL,
        Message.of(
            "no-room-to-restore",
            SavedStack.idOf(manifest.stack(), manifest.made()) + " (" + where + ")",
            needed >> 20,
            room >> 20));
  }

  /** Refuses unless each disk has space for the images, and for all data of {@code unpacked}. */
  void checkSpace(Manifest manifest, DiskFloor floor, List<Target> unpacked) {
    Path root = Path.of(engine.info().root());
    Path images = engine.imageFolder();
    Map<Object, Long> needed = new HashMap<>();
    BiConsumer<Path, Long> add =
        (path, size) -> {
          long sum = size + needed.getOrDefault(disk(path), 0L);
          needed.put(disk(path), sum);
          long room = path.equals(images) ? floor.room(path) : room(floor, path, root);
          if (sum > room || sum < 0) {
            throw noSpace(manifest, path.toString(), sum, room);
          }
        };
    manifest.savedImages().stream()
        .filter(image -> !engine.images().isHere(image.name()))
        .forEach(image -> add.accept(images, image.part().size()));
    unpacked.forEach(
        it ->
            add.accept(
                it.folder().map(HostWrites::existing).orElse(root), it.data().part().size()));
  }

  /** Refuses unless the disk of one target has space for so many bytes. */
  void checkSpace(Manifest manifest, DiskFloor floor, Target target, long bytes) {
    Path root = Path.of(engine.info().root());
    Path path = target.folder().map(HostWrites::existing).orElse(root);
    long room = room(floor, path, root);
    if (bytes > room) {
      throw noSpace(manifest, path.toString(), bytes, room);
    }
  }

  /** A tenant may use all of their own disk. */
  private long room(DiskFloor floor, Path path, Path root) {
    boolean isTheirs = stacks.tenancy().owner(stack).isPresent() && !path.equals(root);
    return (isTheirs ? new DiskFloor(0) : floor).room(path);
  }

  private static Object disk(Path path) {
    try {
      return Files.getAttribute(path, "unix:dev");
    } catch (IOException e) {
      // The agent may not see it; then its free space is unknown too.
      return path;
    }
  }

  /** Creates missing folders, and the volumes that are more than a plain one of the stack. */
  void create() throws IOException {
    // Docker creates none for a volume, and the backup may have left it out.
    for (Path folder : plan.volumeFolders()) {
      HostWrites.createFolder(engine, folder);
    }
    for (Target target : all) {
      if (target.folder().isPresent()) {
        HostWrites.createFolder(engine, target.folder().get());
      }
      Place place = target.place();
      if (place.kind() == Place.Kind.VOLUME && engine.volumes().find(place.source()).isEmpty()) {
        createVolume(target, place);
      }
    }
  }

  private void createVolume(Target target, Place place) {
    if (!target.data().shared().isEmpty()) {
      engine.volumes().create(place.source(), Map.of());
    } else if (!options(place).isEmpty()) {
      engine
          .volumes()
          .create(
              place.source(),
              Map.of(ComposeLabels.PROJECT, stack, ComposeLabels.VOLUME, place.key()),
              options(place));
      created.add(place.source());
    } else if (target.folder().isPresent()) {
      Moved.make(engine, stack, place, target.folder().get());
      created.add(place.source());
    }
  }

  /** Removes the volumes that {@link #create} bound to folders; the folders stay. */
  void removeCreated() {
    created.forEach(volume -> Sizes.removeVolume(engine, volume));
  }
}
