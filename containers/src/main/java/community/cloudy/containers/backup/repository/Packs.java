package community.cloudy.containers.backup.repository;

import community.cloudy.base.Message;
import community.cloudy.containers.Progress;
import community.cloudy.gossip.discovery.store.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** The files of a repository, each of which restic names by the hash of what is in it. */
public final class Packs {
  private static final List<String> FOLDERS = List.of("data", "index", "snapshots");
  private static final Duration READABLE_PAUSE = Duration.ofMillis(50);
  private static final int READABLE_TRIES = 400;

  private final Path repository;
  private final Set<Path> before;

  /** Remembers which there are. */
  public Packs(Path repository) throws IOException {
    this.repository = repository;
    before = all();
  }

  private Set<Path> all() throws IOException {
    Set<Path> all = new HashSet<>();
    for (String folder : FOLDERS) {
      all.addAll(files(repository, folder));
    }
    return all;
  }

  /** Returns the files of one kind, such as {@code data}, in order of their names. */
  public static List<Path> files(Path repository, String kind) throws IOException {
    List<Path> found = new ArrayList<>();
    // Not by a walk, which fails at each file that restic renames meanwhile.
    try (Stream<Path> files = Files.list(repository.resolve(kind))) {
      for (Path file : files.sorted().toList()) {
        String name = String.valueOf(file.getFileName());
        if (name.matches("[0-9a-f]{64}") && !name.equals(LostBlobs.PLACEHOLDER)) {
          found.add(file);
        } else if (kind.equals("data") && name.matches("[0-9a-f]{2}")) {
          found.addAll(files(repository, kind + "/" + name));
        }
      }
    }
    return found;
  }

  /**
   * Returns the remembered files that restic has named, but not given to the group. It does that
   * last, and only if the group may read the repository's configuration.
   */
  public List<Path> unshared() {
    return isUnshared(repository.resolve("config"))
        ? List.of()
        : before.stream().filter(Packs::isUnshared).toList();
  }

  private static boolean isUnshared(Path file) {
    try {
      return !Files.getPosixFilePermissions(file).contains(PosixFilePermission.GROUP_READ);
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns where the pack of that name lies. */
  public static Path pack(Path repository, String name) {
    return repository.resolve("data").resolve(name.substring(0, 2)).resolve(name);
  }

  /** Reads files, and returns which are not what their names say. */
  public static List<Path> damaged(List<Path> files) throws IOException {
    List<Path> damaged = new ArrayList<>();
    for (Path file : files) {
      boolean isReadable = awaitReadable(file);
      if (!(isReadable && isWhole(file)) && Files.exists(file)) {
        if (Thread.currentThread().isInterrupted() || !isReadable) {
          throw new IOException(file + " was not read");
        }
        damaged.add(file);
      }
    }
    return damaged;
  }

  /** Reads those that came since, and returns which are not what was written. */
  public List<Path> damaged(Progress progress) throws IOException {
    Set<Path> added = all();
    added.removeAll(before);
    List<Path> damaged = new ArrayList<>();
    long done = 0;
    for (Path file : added) {
      progress.report(Message.of("step-check-saved"), done++, added.size());
      damaged.addAll(damaged(List.of(file)));
    }
    return damaged;
  }

  /** Restic gives a file its name before the group may read it; another backup may be at that. */
  private static boolean awaitReadable(Path file) {
    for (int i = 0; i < READABLE_TRIES; i++) {
      if (Files.isReadable(file)) {
        return true;
      }
      if (!Files.exists(file) || Thread.currentThread().isInterrupted()) {
        return false;
      }
      LockSupport.parkNanos(READABLE_PAUSE.toNanos());
    }
    return false;
  }

  private static boolean isWhole(Path file) {
    try {
      return Sha256.of(file).equals(String.valueOf(file.getFileName()));
    } catch (IOException e) {
      return false;
    }
  }
}
