package community.cloudy.containers.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds where images are stored, which Docker's API does not tell if containerd stores them. */
final class ImageFolder {
  static final Path CONTAINERD_CONFIG = Path.of("/etc/containerd/config.toml");
  private static final Path CONTAINERD_DEFAULT = Path.of("/var/lib/containerd");
  private static final Pattern ROOT = Pattern.compile("\\s*root\\s*=\\s*[\"'](/[^\"']*)[\"'].*");

  private ImageFolder() {}

  /** Reads the engine's answer to {@code /info}. */
  static Path of(Raw info, Path containerdConfig) {
    boolean byContainerd =
        String.valueOf(info.values().get("DriverStatus")).contains("io.containerd.snapshotter");
    // One that Docker has started itself has another socket, and stores below Docker's folder.
    boolean isSystemService =
        info.object("Containerd").text("Address").endsWith("/run/containerd/containerd.sock");
    return byContainerd && isSystemService
        ? containerdRoot(containerdConfig)
        : Path.of(info.text("DockerRootDir"));
  }

  private static Path containerdRoot(Path config) {
    try {
      return Files.readAllLines(config).stream()
          .takeWhile(line -> !line.strip().startsWith("["))
          .map(ROOT::matcher)
          .filter(Matcher::matches)
          .map(found -> Path.of(found.group(1)))
          .findFirst()
          .orElse(CONTAINERD_DEFAULT);
    } catch (IOException e) {
      return CONTAINERD_DEFAULT;
    }
  }
}
