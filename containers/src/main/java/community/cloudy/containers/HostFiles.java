package community.cloudy.containers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Tells what the node has. Docker sees all of it, and the agent only what its unit lets it. */
public final class HostFiles {
  /** The kernel loads their drivers when they are first opened. */
  private static final Set<String> ON_DEMAND = Set.of("net/tun", "fuse", "uinput", "ppp");

  private HostFiles() {}

  /** Tells whether a path is known not to exist. One that the agent may not see is not. */
  public static boolean isAbsent(Path path) {
    return isAbsent(path, Sandbox::now, Path.of("/sys/dev"));
  }

  static boolean isAbsent(Path path, Supplier<Sandbox> sandbox, Path devices) {
    return Files.notExists(path)
        && (!sandbox.get().hides(path) || (path.startsWith("/dev") && !hasDevice(path, devices)));
  }

  /** Tells whether a path exists, or the agent cannot know. */
  public static boolean mayExist(Path path) {
    return !isAbsent(path);
  }

  /** Tells whether the unit hides the home folder that a path is in. */
  public static boolean isInHiddenHome(Path path) {
    return Sandbox.now().hidesHome(path);
  }

  /** Asks the kernel's list, which lacks udev's links such as {@code serial/by-id/NAME}. */
  private static boolean hasDevice(Path path, Path devices) {
    Path name = Path.of("/dev").relativize(path);
    if (ON_DEMAND.contains(name.toString()) || path.toString().contains("/by-")) {
      return true;
    }
    try (Stream<Path> all = Files.walk(devices, 2)) {
      return all.flatMap(device -> lines(device.resolve("uevent")).stream())
          .filter(line -> line.startsWith("DEVNAME="))
          .anyMatch(line -> Path.of(line.substring("DEVNAME=".length())).startsWith(name));
    } catch (IOException | UncheckedIOException e) {
      return true;
    }
  }

  private static List<String> lines(Path file) {
    try {
      return Files.readAllLines(file);
    } catch (IOException e) {
      return List.of();
    }
  }
}
