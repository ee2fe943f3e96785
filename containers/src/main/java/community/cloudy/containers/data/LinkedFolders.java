package community.cloudy.containers.data;

import community.cloudy.containers.Links;
import community.cloudy.containers.engine.Mount;
import community.cloudy.containers.policy.Exceptions;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.policy.Yaml;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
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

  private static final String UNFOLLOWED = "unfollowed link";

  /** Copies and sorts them. */
  public LinkedFolders {
    targets = Collections.unmodifiableMap(new TreeMap<>(targets));
  }

  /**
   * Finds them. It follows no link in a folder that the stack may write, where a container may have
   * made it.
   *
   * @param made what the stack's containers mount
   */
  public static LinkedFolders find(
      Path home, Yaml.Fields run, List<Mount> made, Supplier<Exceptions> granted) {
    Set<Path> mounted = new HashSet<>(HostData.folders(run));
    Set<Path> writable = new HashSet<>(HostData.writable(run));
    for (Mount mount : made) {
      if (mount.kind() == Mount.Kind.BIND) {
        mounted.add(Path.of(mount.source()));
        if (!mount.readOnly()) {
          writable.add(Path.of(mount.source()));
        }
      }
    }
    Map<Path, Path> targets = new TreeMap<>();
    for (Path mount : mounted) {
      if (mount.startsWith(home) && leaves(home, mount)) {
        Path real = Links.followIfSeen(mount);
        List<Path> open = writable.stream().map(Links::followIfSeen).toList();
        if (Links.passed(real).isEmpty()
            && isGranted(granted.get(), mount, real)
            && Links.passed(mount).stream()
                .noneMatch(it -> open.stream().anyMatch(it::startsWith))) {
          targets.put(home.relativize(mount), real);
        }
      }
    }
    return new LinkedFolders(targets);
  }

  /**
   * Tells whether a path leads out of {@code home}, or by a link to where the agent cannot look.
   */
  public static boolean leaves(Path home, Path path) {
    try {
      return !Links.follow(path).startsWith(Links.followIfSeen(home));
    } catch (UncheckedIOException e) {
      return !path.startsWith(home) || !Links.passed(home).containsAll(Links.passed(path));
    }
  }

  /** Like the policy, wants a grant of exactly the target, or of a folder that has both ends. */
  public static boolean isGranted(Exceptions granted, Path mount, Path real) {
    return granted.granted().stream()
        .map(Exceptions.Granted::grant)
        .filter(it -> it.kind() == Grant.Kind.BIND)
        .map(it -> Path.of(it.value()))
        .anyMatch(it -> real.equals(it) || (real.startsWith(it) && mount.startsWith(it)));
  }

  /** Returns the place outside the stack's folder that a mount reaches, if any. */
  Optional<Place> place(Path home, String source) {
    Path mount = Path.of(source);
    if (!mount.startsWith(home)) {
      return Optional.of(Place.folder(source, source));
    }
    return target(home, mount)
        .map(it -> Place.folder(it.toString(), it.toString()))
        .or(() -> Optional.of(Place.folder(UNFOLLOWED, source)).filter(any -> leaves(home, mount)));
  }

  /** Returns where a mount leads, if it is one of these. */
  public Optional<Path> target(Path home, Path mount) {
    return mount.startsWith(home)
        ? Optional.ofNullable(targets.get(home.relativize(mount)))
        : Optional.empty();
  }

  /** Tells whether a place is a link that is only named to people, and never read or written. */
  public static boolean isUnfollowed(Place place) {
    return place.key().equals(UNFOLLOWED);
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
