package community.cloudy.services.copies.neighbours;

import community.cloudy.base.SafeFile;
import community.cloudy.gossip.discovery.store.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * Keeps what restic said of a store for as long as the files there are the same. They are named by
 * the hash of their content, so a list of names tells that without a run of restic.
 */
record SessionCache(Path folder) {
  private static final int MAX_BYTES = 16 << 20;

  /** Asks restic or the store. */
  interface Source {
    String get() throws IOException;
  }

  /** Returns what was kept as {@code name} for the same state, or else asks and keeps. */
  String get(String name, Source stateNow, BiPredicate<String, String> isWhole, Source source)
      throws IOException {
    String state;
    try {
      state = stateNow.get();
    } catch (IOException e) {
      // Restic waits for a neighbour that is restarting.
      return source.get();
    }
    Path file = folder.resolve(hash(name));
    Optional<String> kept = read(file, state).filter(text -> isWhole.test(state, text));
    if (kept.isPresent()) {
      return kept.get();
    }
    String text = source.get();
    try {
      SafeFile.createFolder(folder);
      SafeFile.write(
          file, (hash(state + text) + "\n" + text).getBytes(StandardCharsets.UTF_8), "rw-------");
    } catch (IOException e) {
      // A full disk only makes the next visit slower.
      return text;
    }
    return text;
  }

  private static Optional<String> read(Path file, String state) {
    try {
      String[] parts =
          new String(SafeFile.read(file, MAX_BYTES), StandardCharsets.UTF_8).split("\n", 2);
      return parts.length == 2 && parts[0].equals(hash(state + parts[1]))
          ? Optional.of(parts[1])
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static String hash(String text) {
    return Sha256.of(text.getBytes(StandardCharsets.UTF_8));
  }
}
