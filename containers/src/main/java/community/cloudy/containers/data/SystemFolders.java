package community.cloudy.containers.data;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The folders of the host that belong to the operating system, and not to an app. */
public final class SystemFolders {
  private static final List<String> VIRTUAL = List.of("/dev", "/proc", "/sys", "/run", "/var/run");
  private static final Pattern INSTALLED =
      Pattern.compile(
          "/(boot|(usr/)?(s?bin|lib|lib32|lib64)|usr/share/(zoneinfo|ca-certificates))(/.*)?"
              + "|/usr|/var/log(/journal(/.*)?)?|/var/lib/dbus/machine-id"
              + "|/etc/(localtime|timezone|passwd|group|g?shadow|hosts|hostname|machine-id|os-release"
              + "|resolv\\.conf|nsswitch\\.conf|ssl/certs(/ca-certificates\\.crt)?)"
              // Docker's volumes hold the data of apps.
              + "|/var/lib/docker(?!/volumes/)(/.*)?",
          Pattern.DOTALL);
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
    return isVirtual(path) || INSTALLED.matcher(path.toString()).matches();
  }

  /** Tells whether the system may delete a path, for example at a reboot. */
  public static boolean isTemporary(Path path) {
    return isVirtual(path) || isIn(path, TEMPORARY);
  }

  private static boolean isIn(Path path, List<String> folders) {
    return folders.stream().anyMatch(path::startsWith);
  }
}
