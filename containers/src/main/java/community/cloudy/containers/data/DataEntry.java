package community.cloudy.containers.data;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One place of a {@link DataPlan}.
 *
 * @param place as helper containers mount it, with the key that backups have it under
 * @param name as people are told: a host path, or a volume's name
 * @param location where it really lies: a path without links, or the name of a volume in the
 *     engine's own folder
 * @param spellings all paths and names that mean it
 * @param exists false for a volume that the engine does not have yet
 * @param writable whether one of the stack's containers may write there
 * @param status whether backups hold it
 */
public record DataEntry(
    Place place,
    Owner owner,
    Path name,
    Path location,
    Set<Path> spellings,
    boolean exists,
    boolean writable,
    Status status,
    PathFacts facts) {
  /** Whose it is. */
  public enum Owner {
    /** The stack's alone. */
    STACK,
    /** The volume is the stack's, but it is bound to a host folder that others may use. */
    STACK_ON_HOST,
    /** A host path or an external volume. */
    OTHERS
  }

  /** Whether backups hold it, or why not. */
  public enum Status {
    SAVED,
    /** It is saved with a folder around it. */
    INSIDE_SAVED,
    EXCLUDED,
    /** The app's author has excluded it. */
    SKIPPED,
    /** It is the system's, a socket, or in memory. */
    NO_DATA,
    ABSENT,
    /** The owner of an upgraded node has not said yet whether it is to be saved. */
    UNANSWERED,
    /** It holds backups or the node itself, which a restore must not exchange. */
    HOLDS_NODE,
    /** It is behind a link that a container may have made, or that no grant covers. */
    UNSAFE_LINK;

    public boolean isSaved() {
      return this == SAVED || this == INSIDE_SAVED;
    }

    /** Tells whether the app may have data there, so that the owner can include or exclude it. */
    public boolean hasData() {
      return this != SKIPPED && this != NO_DATA && this != ABSENT;
    }
  }

  /** Tells whether its files may be somebody else's too. */
  public boolean isShared() {
    return owner != Owner.STACK;
  }

  /** Tells whether it is a host path that the stack only reads, and so cannot have changed. */
  public boolean isReadOnly() {
    return !writable && name.isAbsolute();
  }

  /** Tells whether a helper container can and may mount its {@link #place}. */
  public boolean isReadable() {
    return exists
        && status != Status.UNSAFE_LINK
        && (!isReadOnly() || status.isSaved())
        && (folder().isEmpty() || facts.type() != PathFacts.Type.ABSENT);
  }

  /** Returns its place, or the folder of a volume that is not there yet. */
  public Place reachable() {
    return exists
        ? place
        : folder().map(it -> SharedKey.of(Place.folder("", it.toString()))).orElse(place);
  }

  public boolean isHome() {
    return place.key().equals(Place.STACK_FOLDER);
  }

  /** Returns its folder on the host, unless it is a volume in the engine's own folder. */
  public Optional<Path> folder() {
    return Stream.of(name, location).filter(Path::isAbsolute).findFirst();
  }

  /** Returns it as manifests and lists show it. */
  public String label() {
    return name.isAbsolute() ? name.toString() : place.toString();
  }

  /** Returns a path relative to it, if that lies inside it in any spelling. */
  public Optional<Path> subfolder(Path path) {
    return spellings.stream()
        .filter(path::startsWith)
        .max(Comparator.comparingInt(Path::getNameCount))
        .filter(it -> !it.equals(path))
        .map(it -> it.relativize(path));
  }

  /** Returns it under each key that a backup may have it under. */
  Stream<Place> aliases() {
    return Stream.concat(
        Stream.of(place, SharedKey.of(place)),
        folder().stream()
            .map(Path::toString)
            .flatMap(it -> Stream.of(Place.folder("", it), Place.file("", it)))
            .map(SharedKey::of));
  }

  /**
   * Both must agree, because a new box gets its folders back by name, without the links to them.
   */
  boolean contains(DataEntry other) {
    return place.kind() == Place.Kind.FOLDER
        && other.place.kind() != Place.Kind.VOLUME
        && other.name.startsWith(name)
        && other.location.startsWith(location);
  }

  boolean overlaps(Path other) {
    return location.startsWith(other) || other.startsWith(location);
  }

  DataEntry with(Status other) {
    return new DataEntry(place, owner, name, location, spellings, exists, writable, other, facts);
  }
}
