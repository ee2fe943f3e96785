package community.cloudy.containers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Something that is mounted.
 *
 * @param device its number, which all mounts of one file system have
 */
public record Mounted(Path place, String device) {
  private static final Path MOUNTS = Path.of("/proc/self/mountinfo");

  /** Reads a line of the kernel's, in which a space is written {@code \040}. */
  public static Mounted of(String line) {
    String[] words = line.split(" ", 6);
    String place =
        words[4]
            .replace("\\040", " ")
            .replace("\\011", "\t")
            .replace("\\012", "\n")
            .replace("\\134", "\\");
    return new Mounted(Path.of(place), words[2]);
  }

  /** Returns what is mounted on this node, as its kernel says. */
  public static List<Mounted> all() {
    return lines().stream().map(Mounted::of).toList();
  }

  /**
   * Tells whether the file system at a mount point takes no writes from anybody. The mount's own
   * options would not tell, because the agent's sandbox makes most of them read-only.
   */
  public static boolean isReadOnly(Path place) {
    return lines().stream()
        .filter(line -> of(line).place().equals(place))
        .reduce((hidden, above) -> above)
        .map(line -> List.of(line.substring(line.lastIndexOf(' ') + 1).split(",", -1)))
        .filter(options -> options.contains("ro") || options.contains("emergency_ro"))
        .isPresent();
  }

  private static List<String> lines() {
    try {
      return Files.readAllLines(MOUNTS);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
