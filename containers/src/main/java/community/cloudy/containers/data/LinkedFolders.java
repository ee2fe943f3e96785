package community.cloudy.containers.data;

import community.cloudy.containers.policy.Exceptions;
import community.cloudy.containers.policy.Grant;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The mounts in a stack's folder that symbolic links lead out of it, to granted host folders.
 *
 * @param targets real paths, by the mount's path relative to the stack's folder
 */
public record LinkedFolders(Map<Path, Path> targets) {
  /** Lists them among a backup's files: a restore must know them before it has made the links. */
  public static final String FILE = ".cloudy-links";

  public static final LinkedFolders NONE = new LinkedFolders(Map.of());

  /** Copies and sorts them. */
  public LinkedFolders {
    targets = Collections.unmodifiableMap(new TreeMap<>(targets));
  }

  /** Like the policy, wants a grant of exactly the target, or of a folder that has both ends. */
  public static boolean isGranted(Exceptions granted, Path mount, Path real) {
    return granted.granted().stream()
        .map(Exceptions.Granted::grant)
        .filter(it -> it.kind() == Grant.Kind.BIND)
        .map(it -> Path.of(it.value()))
        .anyMatch(it -> real.equals(it) || (real.startsWith(it) && mount.startsWith(it)));
  }

  /** Returns where a mount leads, if it is one of these. */
  public Optional<Path> target(Path home, Path mount) {
    return mount.startsWith(home)
        ? Optional.ofNullable(targets.get(home.relativize(mount)))
        : Optional.empty();
  }

  /** Returns the content of {@link #FILE}. */
  public String text() {
    return targets.entrySet().stream()
        .map(it -> it.getKey() + "\0" + it.getValue() + "\0")
        .collect(Collectors.joining());
  }

  /** Reads {@link #FILE}. A backup may come from anywhere, so its targets still need grants. */
  public static LinkedFolders among(Function<String, Optional<byte[]>> files) {
    String[] paths =
        new String(files.apply(FILE).orElse(new byte[0]), StandardCharsets.UTF_8).split("\0", -1);
    Map<Path, Path> targets = new TreeMap<>();
    for (int i = 0; i + 1 < paths.length; i += 2) {
      if (!paths[i].isEmpty() && paths[i + 1].startsWith("/")) {
        targets.put(Path.of(paths[i]), Path.of(paths[i + 1]).normalize());
      }
    }
    return new LinkedFolders(targets);
  }
}
