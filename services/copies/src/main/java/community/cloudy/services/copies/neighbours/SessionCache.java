package community.cloudy.services.copies.neighbours;

import community.cloudy.base.SafeFile;
import community.cloudy.gossip.discovery.store.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps what restic said of a store for as long as the files there are the same. They are named by
 * the hash of their content, so a list of names tells that without a run of restic.
 */
record SessionCache(Path folder) {
  private static final Logger log = LoggerFactory.getLogger(SessionCache.class);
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
    write(file, state, text);
    return text;
  }

  /** Keeps a text that holds whatever the files there are. */
  void put(String name, String text) {
    write(folder.resolve(hash(name)), "", text);
  }

  /** Returns what was {@link #put}. */
  Optional<String> get(String name) {
    return read(folder.resolve(hash(name)), "");
  }

  private void write(Path file, String state, String text) {
    try {
      SafeFile.createFolder(folder);
      SafeFile.write(
          file, (hash(state + text) + "\n" + text).getBytes(StandardCharsets.UTF_8), "rw-------");
    } catch (IOException e) {
      // A full disk must not stop a backup.
      log.debug("Could not write to the cache file={} reason={}", file, e.getMessage());
    }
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
