package community.cloudy.agent.backup;

import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.StackStorage;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tells the versioned files in a stack's folder from its data, which only the stack's own backup
 * holds. Reads the files alone, so that it works beside a running agent.
 *
 * @param state a node's state folder
 */
record StackFolders(Path state) {
  /** An empty entry in the backup of a stack's folder, which says that the folder had data. */
  static final String HAD_DATA = ".data-left-out";

  Path root() {
    return state.resolve("stacks");
  }

  /** Tells whether {@code path} is the folder of a stack. */
  boolean isFolder(Path path) {
    return path.resolveSibling("").equals(root()) && !name(path).startsWith(".");
  }

  /** Returns the folder of the stack below which {@code path} lies. */
  Optional<Path> folderOf(Path path) {
    return Stream.iterate(path.getParent(), Objects::nonNull, Path::getParent)
        .filter(this::isFolder)
        .findFirst();
  }

  /** Returns the paths in a stack's folder that any version has, with the folders on the way. */
  Set<Path> versioned(Path folder) {
    Set<Path> paths = new HashSet<>();
    paths.add(folder.resolve(StackFiles.ENV));
    StackFiles.COMPOSE_FILES.forEach(file -> paths.add(folder.resolve(file)));
    Path versions = StackStorage.recordFolder(root(), name(folder)).resolve("versions");
    for (File version : files(versions.toFile())) {
      collect(new File(version, "files"), folder, paths);
    }
    return paths;
  }

  private static void collect(File version, Path folder, Set<Path> paths) {
    for (File file : files(version)) {
      paths.add(folder.resolve(file.getName()));
      collect(file, folder.resolve(file.getName()), paths);
    }
  }

  /** A running agent removes old versions, so one that cannot be listed has no files. */
  private static File[] files(File folder) {
    return Objects.requireNonNullElse(folder.listFiles(), new File[0]);
  }

  /** Tells whether the folder of this stack holds more than its versioned files. */
  boolean hasData(String stack) throws IOException {
    Path folder = root().resolve(stack);
    return isPlainFolder(folder) && holdsMore(folder, versioned(folder));
  }

  private static boolean holdsMore(Path folder, Set<Path> versioned) throws IOException {
    for (Path path : list(folder)) {
      if (!versioned.contains(path) || (isPlainFolder(path) && holdsMore(path, versioned))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Takes a stack's folder back from an earlier state, and puts the restored files into it. The
   * folder itself moves, because running containers may have it mounted. Whatever the restored
   * files replace stays in {@code before}.
   *
   * @return whether data of an old backup stay there too, because the box has its own
   */
  boolean takeBack(String stack, StackFolders before) throws IOException {
    Path folder = root().resolve(stack);
    Path old = before.root().resolve(stack);
    Path swap = before.root().resolve("." + stack + ".restored");
    move(folder, swap);
    try {
      move(old, folder);
    } catch (IOException e) {
      move(swap, folder);
      throw e;
    }
    move(swap, old);
    return exchange(old, folder, versioned(folder));
  }

  /**
   * The data in an old backup only fill what the box lacks. Two databases must never be mixed, so a
   * data folder is taken whole or not at all, and so are the data files of one folder.
   */
  private static boolean exchange(Path restored, Path folder, Set<Path> versioned)
      throws IOException {
    boolean hasDataFiles =
        list(folder).stream().anyMatch(it -> !versioned.contains(it) && !isPlainFolder(it));
    boolean isAnyLeft = false;
    for (Path from : list(restored)) {
      Path to = folder.resolve(from.getFileName());
      if (versioned.contains(to) && isPlainFolder(from) && isPlainFolder(to)) {
        isAnyLeft |= exchange(from, to, versioned);
      } else if (!versioned.contains(to)
          && (isFilled(to) || (hasDataFiles && !isPlainFolder(from)))) {
        isAnyLeft = true;
      } else if (Files.exists(to, LinkOption.NOFOLLOW_LINKS)) {
        Path swap = Files.createTempDirectory(restored, ".replaced").resolve(to.getFileName());
        move(to, swap);
        move(from, to);
        move(swap, from);
        Files.delete(swap.resolveSibling(""));
      } else {
        move(from, to);
      }
    }
    return isAnyLeft;
  }

  /** Docker makes an empty folder for a mount that is missing. */
  private static boolean isFilled(Path path) throws IOException {
    return isPlainFolder(path)
        ? !list(path).isEmpty()
        : Files.exists(path, LinkOption.NOFOLLOW_LINKS);
  }

  /** Returns the names of the stacks that have a folder. */
  List<String> names() throws IOException {
    return Files.isDirectory(root())
        ? list(root()).stream()
            .filter(it -> isFolder(it) && isPlainFolder(it))
            .map(StackFolders::name)
            .toList()
        : List.of();
  }

  static String name(Path path) {
    return String.valueOf(path.getFileName());
  }

  private static boolean isPlainFolder(Path path) {
    return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS);
  }

  static List<Path> list(Path folder) throws IOException {
    try (Stream<Path> paths = Files.list(folder)) {
      return paths.sorted().toList();
    }
  }

  private static void move(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
  }
}
