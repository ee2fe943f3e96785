package community.cloudy.base.state;

import community.cloudy.base.Message;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.LoggerFactory;

/**
 * The state files that were damaged when the agent started. {@link StateFile} neither reads nor
 * writes them until the next start, even if they are repaired: their parts run without the content,
 * and would overwrite it. Kept for the whole process, because many parts open a file at each use.
 */
public final class ClosedFiles {
  private static final Map<Path, Path> CAUSES = new ConcurrentHashMap<>();

  private ClosedFiles() {}

  /** Closes a damaged file. */
  public static void close(Path file) {
    close(file, file);
  }

  /** Closes a file that is not safe to use without the damaged file {@code cause}. */
  public static void close(Path file, Path cause) {
    CAUSES.putIfAbsent(key(file), key(cause));
  }

  /** Closes a file that its reader has refused, and logs why. */
  public static void closeUnreadable(Path file, Exception reason) {
    LoggerFactory.getLogger(ClosedFiles.class)
        .error("Could not read {}: {}", file, reason.getMessage());
    close(file);
  }

  /** Tells whether the file is closed. */
  public static boolean has(Path file) {
    return !CAUSES.isEmpty() && CAUSES.containsKey(key(file));
  }

  /** Returns the damaged files at or below {@code path}, as absolute paths. */
  public static List<Path> damagedIn(Path path) {
    return CAUSES.values().stream()
        .filter(it -> it.startsWith(key(path)))
        .distinct()
        .sorted()
        .toList();
  }

  /** Opens all files below {@code folder}, whose readers have stopped. */
  public static void reopen(Path folder) {
    CAUSES.keySet().removeIf(it -> it.startsWith(key(folder)));
  }

  /** Throws if the file is closed. */
  public static void requireOpen(Path file) throws IOException {
    Path cause = CAUSES.isEmpty() ? null : CAUSES.get(key(file));
    if (cause != null) {
      throw new IOException(Message.of("state-closed", cause).toString());
    }
  }

  static Path key(Path file) {
    return file.toAbsolutePath().normalize();
  }
}
