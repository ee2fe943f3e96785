package community.cloudy.base.state;

import community.cloudy.base.SafeFile;
import community.cloudy.base.state.StateFormat.Conversion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/**
 * The state folder of a running agent. It connects each {@link StateFile} in it with the check of
 * the folder: only a file's reader knows which values are wrong, and only the check knows that a
 * missing file once existed. Thread-safe; whoever writes good copies synchronises on it.
 */
public final class WatchedFolder implements AutoCloseable {
  private static final List<WatchedFolder> OPEN = new CopyOnWriteArrayList<>();

  private final Path root;
  private final Path copies;
  private final Predicate<Path> isRequired;
  private final Map<Path, LastRead> reads = new ConcurrentHashMap<>();

  private record LastRead(Conversion<byte[], ?> reader, boolean failed) {}

  private WatchedFolder(Path root, Path copies, Predicate<Path> isRequired) {
    this.root = ClosedFiles.key(root);
    this.copies = copies;
    this.isRequired = isRequired;
  }

  /**
   * Watches {@code root} until it is closed. All names are relative to it.
   *
   * @param copies the folder that has the good copies, by the same names
   */
  public static WatchedFolder open(Path root, Path copies, Predicate<Path> isRequired) {
    WatchedFolder folder = new WatchedFolder(root, copies, isRequired);
    OPEN.add(folder);
    return folder;
  }

  /** Returns the one that a path is in, if its agent runs in this process. */
  public static Optional<WatchedFolder> of(Path path) {
    return OPEN.stream().filter(it -> ClosedFiles.key(path).startsWith(it.root)).findFirst();
  }

  private Path name(Path path) {
    return root.relativize(ClosedFiles.key(path));
  }

  /** Tells whether a file must exist, because it is required and has a good copy. */
  public static boolean expects(Path file) {
    return of(file)
        .filter(
            it ->
                Files.exists(it.copies.resolve(it.name(file))) && it.isRequired.test(it.name(file)))
        .isPresent();
  }

  /** Runs the intended deletion of a file or folder, which then does not count as damage. */
  public static void delete(Path path, SafeFile.Step deletion) throws IOException {
    Optional<WatchedFolder> folder = of(path);
    if (folder.isPresent()) {
      folder.get().deleteWithCopies(path, deletion);
    } else {
      deletion.run();
    }
  }

  private synchronized void deleteWithCopies(Path path, SafeFile.Step deletion) throws IOException {
    SafeFile.deleteTree(copies.resolve(name(path)));
    deletion.run();
    ClosedFiles.reopen(path);
  }

  static void noteRead(Path file, Conversion<byte[], ?> reader, boolean failed) {
    of(file).ifPresent(it -> it.reads.put(it.name(file), new LastRead(reader, failed)));
  }

  /** Tells whether a file's reader refused it when it last read it. */
  public boolean wasRefused(Path name) {
    LastRead last = reads.get(name);
    return last != null && last.failed();
  }

  /** Tells whether a file's reader would refuse this content; false if nobody has read the file. */
  public boolean refuses(Path name, byte[] content) {
    LastRead last = reads.get(name);
    try {
      if (last != null) {
        Object unused = last.reader().apply(content);
      }
      return false;
    } catch (IOException | RuntimeException e) {
      return true;
    }
  }

  /** Forgets the readers of files that will not be checked. */
  public void retainReaders(Predicate<Path> names) {
    reads.keySet().removeIf(names.negate());
  }

  @Override
  public void close() {
    OPEN.remove(this);
    ClosedFiles.reopen(root);
  }
}
