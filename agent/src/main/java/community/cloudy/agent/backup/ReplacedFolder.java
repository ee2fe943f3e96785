package community.cloudy.agent.backup;

import community.cloudy.base.SafeFile;
import community.cloudy.containers.Mounted;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A folder that a restore replaces, by renames on its own disk. A link to it is followed and stays.
 * A mount point cannot be renamed, so its contents are exchanged, and what otherwise lies beside it
 * lies inside.
 */
final class ReplacedFolder {
  static final String FETCHED = ".fetched";

  private static final String STAGED = ".restored";
  private static final String ASIDE = ".before-restore";
  private static final int MOST_ASIDE = 1000;

  private final Path path;
  private final List<Path> mounts = Mounted.all().stream().map(Mounted::place).toList();
  private final Deque<Move> moved = new ArrayDeque<>();

  private record Move(Path from, Path to) {}

  ReplacedFolder(Path folder) {
    path = real(folder.toAbsolutePath().normalize());
  }

  private static Path real(Path folder) {
    try {
      return folder.toRealPath();
    } catch (IOException e) {
      // It is not there yet, or its first use will say what is wrong.
      return folder;
    }
  }

  /** Tells whether an entry directly in such a folder belongs to its disk or to a restore. */
  static boolean isForeign(Path entry) {
    String name = StackFolders.name(entry);
    return name.startsWith(ASIDE) || List.of(STAGED, FETCHED, "lost+found").contains(name);
  }

  /** Returns a place on the same disk that is no part of its contents. */
  Path beside(String suffix) {
    return mounts.contains(path)
        ? path.resolve(suffix)
        : path.resolveSibling(path.getFileName() + suffix);
  }

  /** Returns where the new contents are prepared. */
  Path staged() {
    return beside(STAGED);
  }

  private Path aside(int number) {
    return beside(number == 1 ? ASIDE : ASIDE + "-" + number);
  }

  private IntStream numbers() {
    return IntStream.iterate(MOST_ASIDE, it -> it > 0, it -> it - 1)
        .filter(it -> Files.exists(aside(it)));
  }

  /** Returns what restores have moved aside, the newest first. */
  List<Path> older() {
    return numbers().mapToObj(this::aside).toList();
  }

  /**
   * Puts what is staged in place. If that fails, call {@link #undo}.
   *
   * @return where the contents are now that it had
   */
  Optional<Path> replace() throws IOException {
    Path old = aside(numbers().findFirst().orElse(0) + 1);
    boolean isThere = Files.exists(path);
    if (mounts.contains(path)) {
      exchangeContents(old);
    } else {
      if (isThere) {
        move(path, old);
      }
      move(staged(), path);
    }
    SafeFile.sync(old.resolveSibling("."));
    return Optional.of(old).filter(it -> isThere);
  }

  private void exchangeContents(Path old) throws IOException {
    SafeFile.createFolder(old);
    List<Path> entries = new ArrayList<>(StackFolders.list(path));
    entries.removeIf(it -> isForeign(it) || mounts.contains(it));
    // The lock keeps an agent out until the end, and must go then: it may be root's.
    Path lock = path.resolve(NodeBackup.LOCK);
    boolean isLocked = entries.remove(lock);
    for (Path entry : entries) {
      move(entry, old.resolve(entry.getFileName()));
    }
    for (Path entry : StackFolders.list(staged())) {
      if (!isForeign(entry)) {
        move(entry, path.resolve(entry.getFileName()));
      }
    }
    for (String attribute : List.of("unix:uid", "unix:gid", "unix:mode")) {
      Object value = Files.getAttribute(staged(), attribute);
      if (!value.equals(Files.getAttribute(path, attribute))) {
        Files.setAttribute(path, attribute, value);
      }
    }
    if (isLocked) {
      move(lock, old.resolve(NodeBackup.LOCK));
    }
    SafeFile.sync(old);
  }

  private void move(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    moved.push(new Move(from, to));
  }

  /** Takes back as much as {@link #replace} has done. */
  void undo() throws IOException {
    while (!moved.isEmpty()) {
      Move last = moved.pop();
      Files.move(last.to(), last.from(), StandardCopyOption.ATOMIC_MOVE);
    }
  }
}
