package community.cloudy.containers.backup.repository;

import community.cloudy.base.SafeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;

/**
 * What makes a repository the same one on another disk: how it cuts files into pieces, and what
 * opens them. It lies beside the password, where the node's own backup has it. Cut otherwise, all
 * pieces would be others than those that neighbours have, and be sent there once more.
 *
 * @param folder where it is kept
 */
public record Origin(Path folder) {
  private static final String CONFIG = "config";
  private static final String KEYS = "keys";
  public static final String SHARED = "r--r-----";
  private static final int MOST = 64 * 1024;

  /** Returns that of the repository whose password is in {@code key}. */
  public static Origin beside(Path key) {
    return new Origin(key.resolveSibling(key.getFileName() + ".repository"));
  }

  /** Tells whether one is kept. */
  public boolean isKept() {
    return Files.exists(folder.resolve(CONFIG));
  }

  /** Keeps that of a repository, if none is kept. */
  public void keep(Path repository) throws IOException {
    if (!isKept()) {
      SafeFile.createFolder(folder.resolve(KEYS));
      // The configuration comes last: without it nothing is kept.
      copy(repository, folder, "rw-------");
    }
  }

  /**
   * Puts back the configuration and key files of a repository, and tells whether one was damaged.
   */
  public boolean repair(Restic restic) throws IOException {
    Path repository = restic.repository();
    boolean repaired = false;
    boolean same = false;
    for (Path kept : isKept() ? keys(folder) : List.<Path>of()) {
      Path key = repository.resolve(KEYS).resolve(kept.getFileName());
      // Another node's repository in this folder has other keys, and must not be touched.
      same |= Files.exists(key);
      if (Packs.damaged(List.of(key, kept)).equals(List.of(key))) {
        copyFile(kept, key, SHARED);
        repaired = true;
      }
    }
    if (same && Files.mismatch(folder.resolve(CONFIG), repository.resolve(CONFIG)) >= 0) {
      try {
        String unused = restic.run("cat", "config", "--no-lock");
        copyFile(repository.resolve(CONFIG), folder.resolve(CONFIG), "rw-------");
      } catch (IOException e) {
        if (!String.valueOf(e.getMessage()).contains("verification failed")) {
          throw e;
        }
        copyFile(folder.resolve(CONFIG), repository.resolve(CONFIG), SHARED);
        repaired = true;
      }
    }
    return repaired;
  }

  /** Makes an empty repository the one that is kept. */
  public void lay(Path repository) throws IOException {
    removeKeys(repository);
    copy(folder, repository, SHARED);
  }

  /** Has {@code key} alone open an empty repository. */
  public static void replaceKeys(Path repository, String name, byte[] key) throws IOException {
    removeKeys(repository);
    write(repository.resolve(KEYS).resolve(name), key, SHARED);
  }

  private static void removeKeys(Path repository) throws IOException {
    for (Path key : keys(repository)) {
      Files.delete(key);
    }
  }

  private static void copy(Path from, Path to, String mode) throws IOException {
    for (Path key : keys(from)) {
      copyFile(key, to.resolve(KEYS).resolve(key.getFileName()), mode);
    }
    copyFile(from.resolve(CONFIG), to.resolve(CONFIG), mode);
  }

  private static void copyFile(Path from, Path to, String mode) throws IOException {
    write(to, SafeFile.read(from, MOST), mode);
  }

  private static void write(Path to, byte[] content, String mode) throws IOException {
    SafeFile.write(to, content, mode);
    // Whatever this process keeps from others: restic gives new files the mode of these.
    Files.setPosixFilePermissions(to, PosixFilePermissions.fromString(mode));
  }

  private static List<Path> keys(Path repository) throws IOException {
    try (Stream<Path> keys = Files.list(repository.resolve(KEYS))) {
      return keys.toList();
    }
  }
}
