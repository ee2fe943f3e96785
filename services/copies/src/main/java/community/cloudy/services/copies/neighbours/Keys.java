package community.cloudy.services.copies.neighbours;

import community.cloudy.base.SafeFile;
import community.cloudy.gossip.discovery.store.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps here what opens the copies at a neighbour: a small file there, encrypted with their
 * password. Were it changed or gone, none of them could be read, though all else is whole.
 */
final class Keys {
  private static final String KIND = "keys";
  private static final int MOST = 64 * 1024;

  private final Stock stock;
  private final Path folder;

  /** Keeps them below {@code folder}. */
  Keys(Stock stock, Path folder) {
    this.stock = stock;
    this.folder = folder;
  }

  /**
   * Keeps them at the first visit, and puts back later what is changed or gone. Another key that
   * comes to light, left by a first visit that was cut, would be taken for theirs: it is removed.
   *
   * @return how many were put back
   */
  int mend() throws IOException {
    // A store that was made anew has others, and must not get the old.
    Path kept = folder.resolve(Sha256.of(stock.config()));
    Set<String> there = stock.names(KIND);
    Set<String> sound = new HashSet<>();
    for (String name : there) {
      if (stock.isAsNamed(KIND, name)) {
        sound.add(name);
      }
    }
    if (!Files.isDirectory(kept)) {
      keep(sound, kept);
      return 0;
    }
    int mended = 0;
    Set<String> own = names(kept);
    for (String name : own) {
      if (!sound.contains(name)) {
        if (there.contains(name)) {
          stock.remove(KIND, name);
        }
        stock.write(KIND, name, SafeFile.read(kept.resolve(name), MOST));
        mended++;
      }
    }
    for (String name : there) {
      if (!own.isEmpty() && !own.contains(name)) {
        stock.remove(KIND, name);
      }
    }
    return mended;
  }

  /** All or none are kept, whatever ends this. */
  private void keep(Set<String> names, Path kept) throws IOException {
    if (names.isEmpty()) {
      return;
    }
    Path beside = folder.resolve("new");
    SafeFile.deleteTree(beside);
    SafeFile.createFolder(beside);
    for (String name : names) {
      SafeFile.write(beside.resolve(name), stock.read(KIND, name), "rw-------");
    }
    Files.move(beside, kept, StandardCopyOption.ATOMIC_MOVE);
    SafeFile.sync(folder);
  }

  /** What this disk has changed counts for nothing. */
  private static Set<String> names(Path kept) throws IOException {
    Set<String> names = new HashSet<>();
    try (Stream<Path> files = Files.list(kept)) {
      for (Path file : files.toList()) {
        String name = String.valueOf(file.getFileName());
        if (Sha256.of(SafeFile.read(file, MOST)).equals(name)) {
          names.add(name);
        }
      }
    }
    return names;
  }
}
