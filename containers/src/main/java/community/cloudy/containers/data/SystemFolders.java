package community.cloudy.containers.data;

import java.nio.file.Path;
import java.util.List;

/** The folders of the host that belong to the operating system, and not to an app. */
public final class SystemFolders {
  private static final List<String> VIRTUAL = List.of("/dev", "/proc", "/sys", "/run", "/var/run");
  private static final List<String> INSTALLED =
      List.of("/boot", "/lib", "/usr/lib", "/usr/bin", "/var/lib/docker");
  private static final List<String> TEMPORARY = List.of("/tmp", "/var/tmp");

  /** Desktops mount removable disks there. */
  private static final List<String> REMOVABLE = List.of("/run/media", "/var/run/media");

  private SystemFolders() {}

  /** Tells whether a path is on no disk. */
  public static boolean isVirtual(Path path) {
    return isIn(path, VIRTUAL) && !isIn(path, REMOVABLE);
  }

  /** Tells whether each box has its own files there, so that no backup needs them. */
  public static boolean holdsNoData(Path path) {
    return isVirtual(path) || isIn(path, INSTALLED);
  }

  /** Tells whether the system may delete a path, for example at a reboot. */
  public static boolean isTemporary(Path path) {
    return isVirtual(path) || isIn(path, TEMPORARY);
  }

  private static boolean isIn(Path path, List<String> folders) {
    return folders.stream().anyMatch(path::startsWith);
  }
}
