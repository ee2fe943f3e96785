package community.cloudy.containers.data;

import community.cloudy.containers.HostFiles;
import community.cloudy.containers.Links;
import community.cloudy.containers.Mounted;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What was observed of a host path.
 *
 * @param real where it leads; the path itself if the agent cannot look there
 * @param links where the symbolic links on its way really are
 * @param disks the mount points of other file systems inside it
 * @param readOnly whether its own file system takes no writes
 */
public record PathFacts(Path real, Set<Path> links, Type type, List<Path> disks, boolean readOnly) {
  /** What is there. */
  public enum Type {
    FOLDER,
    /** A folder with off-site backups. */
    BACKUPS,
    FILE,
    /** A socket, pipe or device. */
    SPECIAL,
    ABSENT,
    /** The agent may not look there, though the engine may. */
    UNSEEN
  }

  /** Looks at a path now. */
  public static PathFacts of(Path path, List<Mounted> mounted) {
    try {
      return of(path, Links.follow(path), type(path), mounted);
    } catch (UncheckedIOException e) {
      return of(path, path.normalize(), Type.UNSEEN, mounted);
    }
  }

  private static PathFacts of(Path path, Path real, Type type, List<Mounted> mounted) {
    Optional<Mounted> own =
        mounted.stream()
            .filter(it -> real.startsWith(it.place()))
            .reduce((one, later) -> later.place().startsWith(one.place()) ? later : one);
    // The agent's unit mounts folders on themselves, which are no other disks.
    List<Path> disks =
        type == Type.ABSENT
            ? List.of()
            : mounted.stream()
                .filter(it -> it.place().startsWith(real) && !it.place().equals(real))
                .filter(it -> own.filter(disk -> disk.device().equals(it.device())).isEmpty())
                .map(Mounted::place)
                .distinct()
                .toList();
    return new PathFacts(
        real,
        Links.passed(path),
        type,
        disks,
        type != Type.UNSEEN && own.filter(Mounted::readOnly).isPresent());
  }

  private static Type type(Path path) {
    if (Files.isDirectory(path)) {
      return Files.exists(path.resolve("cloudy-copies")) ? Type.BACKUPS : Type.FOLDER;
    } else if (Files.exists(path)) {
      return Files.isRegularFile(path) ? Type.FILE : Type.SPECIAL;
    }
    return HostFiles.isAbsent(path) ? Type.ABSENT : Type.UNSEEN;
  }
}
