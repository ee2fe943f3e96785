package community.cloudy.containers.data;

import community.cloudy.containers.data.DataEntry.Owner;
import community.cloudy.containers.data.DataEntry.Status;
import community.cloudy.containers.policy.Yaml;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Where a stack's data really are, and what each operation does with each place. It is a function
 * of the resolved Compose model and of {@link DataFacts}; operations ask it, and decide none of
 * this themselves.
 *
 * @param entries the stack's own volumes, its folder, and then all else by name
 * @param links by which mounts in its folder lead elsewhere
 * @param excluded as in {@link BackupRules}
 */
public record DataPlan(
    List<DataEntry> entries, LinkedFolders links, OtherWriters writers, Set<Path> excluded) {
  /** Returns the plan before anybody's choices; {@code run} is empty if nothing was applied yet. */
  public static DataPlan of(String stack, Yaml.Fields run, DataFacts facts) {
    return new DataEntries(stack, run, facts).plan();
  }

  /** Returns it with what backups hold under these rules. */
  public DataPlan with(BackupRules rules) {
    List<DataEntry> decided = new ArrayList<>();
    for (DataEntry entry : entries) {
      decided.add(entry.with(status(entry, rules, decided)));
    }
    return new DataPlan(decided, links, writers, rules.excluded());
  }

  private static Status status(DataEntry entry, BackupRules rules, List<DataEntry> earlier) {
    // A folder that is only read may be left out, and no restore replaces it.
    Optional<DataEntry> outer =
        earlier.stream()
            .filter(it -> it.writable() || !entry.writable())
            .filter(it -> it.status() == Status.SAVED && it.contains(entry))
            .findFirst();
    if (entry.status() == Status.UNSAFE_LINK || entry.isHome()) {
      return entry.status();
    } else if (!Collections.disjoint(rules.excluded(), entry.spellings())) {
      return Status.EXCLUDED;
    } else if (entry.owner() != Owner.OTHERS
        && rules.skipped().contains(entry.place().key())
        && Collections.disjoint(rules.included(), entry.spellings())) {
      return Status.SKIPPED;
    } else if (!entry.status().hasData()) {
      return entry.status();
    } else if (outer.isPresent()) {
      return subfolders(outer.get(), rules.excluded())
              .map(outer.get().location()::resolve)
              .anyMatch(entry.location()::startsWith)
          ? Status.EXCLUDED
          : Status.INSIDE_SAVED;
    } else if (entry.isShared()
        && rules.nodeFolders().stream().anyMatch(it -> it.startsWith(entry.location()))) {
      return Status.HOLDS_NODE;
    }
    return rules.unanswered() && entry.owner() == Owner.OTHERS && entry.status() == Status.SAVED
        ? Status.UNANSWERED
        : entry.status();
  }

  private static Stream<Path> subfolders(DataEntry entry, Set<Path> excluded) {
    return excluded.stream()
        .flatMap(it -> entry.subfolder(it).stream())
        .filter(it -> Exclusions.isLiteral(it.toString()));
  }

  private Stream<DataEntry> present() {
    return entries.stream().filter(DataEntry::exists);
  }

  private List<Place> places(Predicate<DataEntry> which) {
    return present().filter(which).map(DataEntry::place).toList();
  }

  /** Returns the entries that people are shown as the stack's data. */
  public List<DataEntry> shown() {
    return present().filter(it -> !isSystemInput(it)).toList();
  }

  /** Each box has its own, such as {@code /etc/localtime}. */
  private static boolean isSystemInput(DataEntry it) {
    return it.owner() == Owner.OTHERS && it.isReadOnly() && it.status() == Status.NO_DATA;
  }

  /** Tells whether a change of the stack could change any data. */
  public boolean hasData() {
    return present().anyMatch(it -> !it.isReadOnly());
  }

  /** Returns what a backup holds. */
  public List<Place> saved() {
    return places(it -> it.status() == Status.SAVED);
  }

  /** Returns the part of it that a removal or a restore destroys without being asked to. */
  public List<Place> savedAndOwn() {
    return places(it -> it.status() == Status.SAVED && !it.isShared());
  }

  /** Returns the entries that a backup of these places does not hold. */
  public List<DataEntry> leftOutOf(Collection<Place> saved) {
    List<DataEntry> held = saved.stream().flatMap(it -> entry(it).stream()).toList();
    return shown().stream()
        .filter(it -> !held.contains(it) && it.status() != Status.NO_DATA)
        .filter(
            it ->
                it.status() == Status.UNSAFE_LINK
                    || it.status() == Status.EXCLUDED
                    || held.stream().noneMatch(outer -> outer.contains(it)))
        .toList();
  }

  /** Returns the excluded folders inside these places. */
  public Exclusions excludedIn(Collection<Place> places) {
    Map<String, List<String>> folders = new HashMap<>();
    for (Place place : places) {
      entry(place)
          .ifPresent(
              it ->
                  folders.put(
                      place.key(), subfolders(it, excluded).map(Path::toString).sorted().toList()));
    }
    return new Exclusions(folders);
  }

  /** Returns the host folders that a backup would hold, and that are gone. */
  public List<Place> vanished() {
    return places(it -> it.status() == Status.ABSENT);
  }

  /**
   * Returns the shared places that only {@code next}, the plan of a new version, may have data in.
   */
  public List<DataEntry> addedBy(DataPlan next) {
    return next.entries.stream()
        .filter(it -> it.isShared() && it.status().hasData() && it.status() != Status.INSIDE_SAVED)
        .filter(it -> !it.isReadOnly())
        .filter(
            it ->
                present()
                    .filter(now -> !now.isReadOnly())
                    .noneMatch(now -> now.location().equals(it.location()) || now.contains(it)))
        .toList();
  }

  /** Tells whether a backup holds a part of another plan's entry. */
  public boolean savesPartOf(DataEntry other) {
    return present()
        .anyMatch(
            it -> it.status() == Status.SAVED && !it.isReadOnly() && it.overlaps(other.location()));
  }

  /** Returns what a failover replica holds, whatever backups leave out. */
  public List<Place> replicated() {
    return places(DataPlan::isReplicated);
  }

  private static boolean isReplicated(DataEntry entry) {
    return entry.owner() != Owner.OTHERS && entry.status() != Status.UNSAFE_LINK;
  }

  /** Returns the names of what a standby node will lack. It has its own {@code /etc}. */
  public List<String> notReplicated() {
    return entries.stream()
        .filter(it -> !isReplicated(it) && (it.writable() || !it.name().startsWith("/etc")))
        .map(it -> it.name().toString())
        .distinct()
        .sorted()
        .toList();
  }

  /**
   * Returns what goes with the stack. A host folder stays when the volume goes that is bound to it.
   */
  public List<DataEntry> removed() {
    return present().filter(it -> it.owner() != Owner.OTHERS && !isLent(it)).toList();
  }

  /** Tells whether it is a volume of the stack's own that another stack writes too. */
  public boolean isLent(DataEntry entry) {
    return !entry.isShared()
        && !entry.isHome()
        && writers.stacks().get().stream().anyMatch(it -> it.startsWith(entry.location()));
  }

  /** Returns the volumes that can go to another disk: not those that the Compose file places. */
  public List<DataEntry> movable() {
    return present()
        .filter(
            it ->
                !it.isShared()
                    && !it.isHome()
                    && it.status() != Status.NO_DATA
                    && it.facts().disks().isEmpty())
        .filter(
            it ->
                it.folder().isEmpty()
                    || it.spellings().stream().anyMatch(at -> Moved.disk(at).isPresent()))
        .toList();
  }

  /**
   * Returns the stack's own volume of that key, if the engine has it. Of several, one that is in
   * use.
   */
  public Optional<Place> ownVolume(String key) {
    return present()
        .filter(it -> it.place().key().equals(key))
        .max(Comparator.comparing(DataEntry::writable))
        .map(DataEntry::place);
  }

  /** Returns the folders that the Compose file binds volumes to. */
  public List<Path> volumeFolders() {
    return entries.stream()
        .filter(it -> it.place().kind() == Place.Kind.VOLUME && it.status() != Status.UNSAFE_LINK)
        .filter(it -> it.owner() == Owner.STACK_ON_HOST || isInHome(it))
        .flatMap(it -> it.folder().stream())
        .toList();
  }

  /** Returns the entry of a place that this plan has named. */
  public Optional<DataEntry> entry(Place place) {
    return entries.stream()
        .filter(it -> it.place().source().equals(place.source()))
        .findFirst()
        .or(
            () ->
                entries.stream()
                    .filter(it -> it.spellings().contains(Path.of(place.source())))
                    .findFirst());
  }

  /**
   * Returns where the data go that a backup has under a key; nowhere if the stack does not mount
   * that. Any stack may read some of the system's files, so these are never a target.
   */
  public Optional<Place> target(String key) {
    return entries.stream()
        .filter(
            it ->
                it.status() != Status.UNSAFE_LINK
                    && (it.status() != Status.NO_DATA || it.place().kind() == Place.Kind.VOLUME))
        .flatMap(DataEntry::aliases)
        .filter(it -> it.key().equals(key))
        .findFirst();
  }

  /**
   * Tells whether a restore replaces files there only when asked to, since no backup of the stack
   * need have them.
   */
  public boolean isKeptByRestore(DataEntry entry) {
    return entry.isShared() || entry.status() == Status.EXCLUDED || isLent(entry);
  }

  /**
   * Tells whether another stack, any other container or Syncthing writes there, which a rollback
   * must not undo.
   */
  public boolean hasOtherWriters(DataEntry entry) {
    return writers.stacks().get().stream().anyMatch(entry::overlaps)
        || writers.containers().get().stream().anyMatch(entry::overlaps)
        || writers.synced().test(entry);
  }

  /** Tells whether it is a volume that is bound to a part of the stack's folder. */
  public boolean isInHome(DataEntry entry) {
    return !entry.isShared()
        && entries.stream()
            .anyMatch(it -> it.isHome() && entry.location().startsWith(it.location()));
  }

  /**
   * Returns the places that a restore of all these writes. A host folder that is mounted twice, or
   * lies in another, must be exchanged only once.
   */
  public List<Place> outermost(List<Place> places, Exclusions leftAlone) {
    List<Place> written = new ArrayList<>(places);
    for (Place place : places) {
      if (written.stream().anyMatch(it -> !it.equals(place) && covers(it, place, leftAlone))) {
        written.remove(place);
      }
    }
    return written;
  }

  private boolean covers(Place outer, Place inner, Exclusions leftAlone) {
    Optional<Path> location = entry(inner).filter(DataEntry::isShared).map(DataEntry::location);
    return location.isPresent()
        && entry(outer)
            .map(DataEntry::location)
            .filter(location.get()::startsWith)
            .filter(
                it ->
                    leftAlone.in(outer).stream()
                        .map(it::resolve)
                        .noneMatch(location.get()::startsWith))
            .isPresent();
  }

  /** Returns the data that a rollback would leave as they are. */
  public List<DataEntry> notRolledBack() {
    return shown().stream()
        .filter(it -> it.status().hasData() && it.status() != Status.INSIDE_SAVED)
        .filter(it -> !it.isReadOnly())
        .filter(it -> it.status() != Status.SAVED || (isKeptByRestore(it) && hasOtherWriters(it)))
        .toList();
  }

  /**
   * Returns the data of others that the stack can reach. A restore test must have none.
   *
   * @param mayRead whether only those count that it can write
   */
  public List<DataEntry> unconfined(boolean mayRead) {
    return entries.stream()
        .filter(it -> it.writable() || (!mayRead && it.status() != Status.NO_DATA))
        .filter(
            it ->
                it.isShared()
                    || (!it.isHome() && writers.containers().get().contains(it.location())))
        .toList();
  }
}
