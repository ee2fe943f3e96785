package community.cloudy.containers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * Something that is mounted.
 *
 * @param device its number, which all mounts of one file system have
 * @param readOnly whether the file system takes no writes from anybody. The mount's own options
 *     would not tell, because the agent's sandbox makes most of them read-only
 */
public record Mounted(Path place, String device, boolean readOnly) {
  private static final Path MOUNTS = Path.of("/proc/self/mountinfo");

  /** NTFS by FUSE is "fuseblk". */
  private static final Set<String> WITHOUT_OWNERS =
      Set.of("vfat", "msdos", "exfat", "ntfs", "ntfs3", "fuseblk");

  /** Describes one that is writable. */
  public Mounted(Path place, String device) {
    this(place, device, false);
  }

  /** Reads a line of the kernel's, in which a space is written {@code \040}. */
  public static Mounted of(String line) {
    String[] words = line.split(" ", 6);
    String place =
        words[4]
            .replace("\\040", " ")
            .replace("\\011", "\t")
            .replace("\\012", "\n")
            .replace("\\134", "\\");
    List<String> options = List.of(line.substring(line.lastIndexOf(' ') + 1).split(",", -1));
    return new Mounted(
        Path.of(place), words[2], options.contains("ro") || options.contains("emergency_ro"));
  }

  /** Returns what is mounted on this node, as its kernel says. */
  public static List<Mounted> all() {
    try {
      return Files.readAllLines(MOUNTS).stream().map(Mounted::of).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Tells whether a type of file system keeps owners and modes; a copy to another loses them. */
  public static boolean keepsOwners(String type) {
    return !WITHOUT_OWNERS.contains(type);
  }

  /** Tells whether the uppermost file system at a mount point is read-only. */
  public static boolean isReadOnly(Path place, List<Mounted> all) {
    return all.stream()
        .filter(it -> it.place().equals(place))
        .reduce((hidden, above) -> above)
        .filter(it -> it.readOnly())
        .isPresent();
  }
}
