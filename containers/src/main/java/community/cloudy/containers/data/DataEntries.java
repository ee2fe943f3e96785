package community.cloudy.containers.data;

import community.cloudy.containers.data.DataEntry.Owner;
import community.cloudy.containers.data.DataEntry.Status;
import community.cloudy.containers.data.DeclaredMounts.DeclaredVolume;
import community.cloudy.containers.engine.Mount;
import community.cloudy.containers.engine.Volume;
import community.cloudy.containers.policy.Yaml;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Turns every spelling of a mount into the entries of a {@link DataPlan}. It observes nothing
 * itself.
 */
final class DataEntries {
  private final String stack;
  private final DeclaredMounts model;
  private final DataFacts facts;
  private final PathFacts home;
  private final Map<String, Volume> existing = new TreeMap<>();
  private final Map<String, DeclaredVolume> declared = new TreeMap<>();

  /** The keys of the stack's own volumes, by name. */
  private final Map<String, String> own = new TreeMap<>();

  /** Whether a container may write there, by host path or volume name. */
  private final Map<Path, Boolean> mounted = new TreeMap<>();

  private final Map<Path, Path> links = new TreeMap<>();

  DataEntries(String stack, Yaml.Fields run, DataFacts facts) {
    this.stack = stack;
    this.facts = facts;
    model = new DeclaredMounts(run);
    home = facts.paths().apply(facts.home());
    facts.volumes().forEach(it -> existing.put(it.name(), it));
    model.volumes(stack).forEach(it -> declared.put(it.name(), it));
  }

  DataPlan plan() {
    readModel();
    facts.mounts().forEach((service, mounts) -> mounts.forEach(it -> readMount(service, it)));
    List<DataEntry> entries = new ArrayList<>();
    own.forEach((name, key) -> entries.add(volume(Place.volume(key, name), true)));
    if (facts.homeHasData()) {
      entries.add(
          new DataEntry(
              Place.folder(Place.STACK_FOLDER, facts.home().toString()),
              Owner.STACK,
              facts.home(),
              home.real(),
              setOf(facts.home(), home.real()),
              true,
              true,
              Status.SAVED,
              home));
    }
    // By name, so that a folder comes before those in it.
    Map<String, DataEntry> others = new TreeMap<>();
    Stream.concat(mounted.keySet().stream(), declared.keySet().stream().map(Path::of))
        .distinct()
        .filter(it -> !own.containsKey(it.toString()))
        .flatMap(
            it ->
                it.isAbsolute()
                    ? onHost(it, Optional.empty(), Owner.OTHERS).stream()
                    : Stream.of(volume(SharedKey.of(Place.volume("", it.toString())), false)))
        .forEach(
            it ->
                others.merge(
                    it.place().source(), it, (one, other) -> one.writable() ? one : other));
    entries.addAll(others.values());
    return new DataPlan(entries, new LinkedFolders(links), facts.others(), Set.of());
  }

  private void readModel() {
    StackData.volumes(facts.volumes(), stack).forEach(it -> own.put(it.source(), it.key()));
    for (DeclaredVolume volume : declared.values()) {
      if (UnnamedVolumes.isNameless(volume.name())
          || !(volume.external() || existing.containsKey(volume.name()))) {
        own.put(volume.name(), volume.key());
      }
    }
    for (var mount : model.all()) {
      if (mount.kind().equals("volume") && !mount.source().isEmpty()) {
        add(model.volume(stack, mount.source()).name(), mount.readOnly());
      } else if (mount.source().startsWith("/")) {
        add(mount.source(), mount.readOnly());
      }
    }
    model.secretFiles().forEach(it -> add(it.toString(), true));
  }

  private void readMount(String service, Mount mount) {
    if (UnnamedVolumes.isNameless(mount)) {
      own.putIfAbsent(mount.source(), UnnamedVolumes.key(service, mount.target()));
    }
    if (mount.kind() == Mount.Kind.BIND
        || (mount.kind() == Mount.Kind.VOLUME && !mount.source().isEmpty())) {
      add(mount.source(), mount.readOnly());
    }
  }

  private void add(String source, boolean readOnly) {
    mounted.merge(Path.of(source).normalize(), !readOnly, Boolean::logicalOr);
  }

  private Map<String, String> options(String volume) {
    return Optional.ofNullable(existing.get(volume))
        .map(Volume::options)
        .or(() -> Optional.ofNullable(declared.get(volume)).map(DeclaredVolume::options))
        .orElse(Map.of());
  }

  private DataEntry volume(Place place, boolean isOwn) {
    Optional<Volume> there = Optional.ofNullable(existing.get(place.source()));
    Optional<Path> device = DeclaredMounts.device(options(place.source()));
    Optional<DataEntry> bound =
        device
            .filter(it -> there.flatMap(Moved::folder).isEmpty() && Moved.disk(it).isEmpty())
            .flatMap(
                it -> onHost(it, Optional.of(place), isOwn ? Owner.STACK_ON_HOST : Owner.OTHERS));
    if (bound.isPresent()) {
      return bound.get();
    }
    Path name = Path.of(place.source());
    PathFacts seen =
        device
            .or(() -> there.map(it -> Path.of(it.path())))
            .filter(Path::isAbsolute)
            .map(facts.paths())
            .orElse(new PathFacts(name, Set.of(), PathFacts.Type.ABSENT, List.of(), false));
    Path location = device.isPresent() ? seen.real() : name;
    Status status =
        "tmpfs".equals(options(place.source()).get("type")) ? Status.NO_DATA : Status.SAVED;
    return new DataEntry(
        place,
        isOwn ? Owner.STACK : Owner.OTHERS,
        name,
        location,
        setOf(name, location, device.orElse(name)),
        there.isPresent(),
        mounted.getOrDefault(name, false),
        there.isPresent() ? status : Status.ABSENT,
        seen);
  }

  /**
   * Returns the entry of a host path, bound directly or by a volume; none for a part of the stack's
   * folder.
   */
  private Optional<DataEntry> onHost(Path path, Optional<Place> volume, Owner owner) {
    Optional<Path> restored = facts.restored().target(facts.home(), path);
    PathFacts seen = facts.paths().apply(restored.orElse(path));
    boolean inHome = path.startsWith(facts.home());
    if (restored.isEmpty() && (inHome || volume.isPresent()) && staysInHome(seen)) {
      return Optional.empty();
    }
    boolean followed = restored.isPresent() || mayFollow(path, seen);
    Path name = inHome && followed ? seen.real() : path;
    if (inHome && followed) {
      links.put(facts.home().relativize(path), name);
    }
    Path source = volume.map(it -> Path.of(it.source())).orElse(path);
    Path location = followed ? seen.real() : path;
    Place.Kind kind = seen.type() == PathFacts.Type.FILE ? Place.Kind.FILE : Place.Kind.FOLDER;
    return Optional.of(
        new DataEntry(
            volume.orElseGet(() -> SharedKey.of(new Place(kind, "", name.toString()))),
            owner,
            name,
            location,
            setOf(source, path, location),
            volume.map(it -> existing.containsKey(it.source())).orElse(true),
            mounted.getOrDefault(source, false),
            followed ? status(name, seen) : Status.UNSAFE_LINK,
            seen));
  }

  private boolean staysInHome(PathFacts seen) {
    return seen.type() == PathFacts.Type.UNSEEN
        ? seen.real().startsWith(facts.home()) && home.links().containsAll(seen.links())
        : seen.real().startsWith(home.real());
  }

  /** A link that a container can write never widens what is read or restored. */
  private boolean mayFollow(Path path, PathFacts seen) {
    boolean inHome = path.startsWith(facts.home());
    if (!inHome && (seen.links().isEmpty() || SystemFolders.holdsNoData(path))) {
      return true;
    } else if (leadsOutOf(writableFolders(), seen)) {
      return false;
    } else if (inHome) {
      return seen.type() != PathFacts.Type.UNSEEN
          && LinkedFolders.isGranted(facts.granted().get(), path, seen.real());
    }
    return facts.granted().get().reach(seen.real())
        || !leadsOutOf(
            Stream.concat(
                facts.others().stacks().get().stream(), facts.others().containers().get().stream()),
            seen);
  }

  private static boolean leadsOutOf(Stream<Path> writable, PathFacts seen) {
    return writable.anyMatch(
        folder ->
            seen.links().stream().anyMatch(it -> it.startsWith(folder) && !it.equals(folder))
                && (seen.type() == PathFacts.Type.UNSEEN || !seen.real().startsWith(folder)));
  }

  private Stream<Path> writableFolders() {
    return mounted.entrySet().stream()
        .filter(Map.Entry::getValue)
        .map(it -> DeclaredMounts.device(options(it.getKey().toString())).orElse(it.getKey()))
        .filter(Path::isAbsolute)
        .map(it -> facts.paths().apply(it).real());
  }

  private static Status status(Path name, PathFacts seen) {
    if (SystemFolders.holdsNoData(name) || SystemFolders.holdsNoData(seen.real())) {
      return Status.NO_DATA;
    }
    return switch (seen.type()) {
      case FOLDER, FILE, UNSEEN -> Status.SAVED;
      case BACKUPS -> Status.HOLDS_NODE;
      case SPECIAL -> Status.NO_DATA;
      case ABSENT -> Status.ABSENT;
    };
  }

  private static Set<Path> setOf(Path... paths) {
    return Set.copyOf(List.of(paths));
  }
}
