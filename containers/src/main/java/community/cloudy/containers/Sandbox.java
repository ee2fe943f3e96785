package community.cloudy.containers;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.base.Mappers;
import community.cloudy.base.SafeFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the packaged systemd unit lets this process see of the node's files. A path that it hides
 * looks missing, and one that it protects looks like a disk that has turned read-only. Immutable.
 */
final class Sandbox {
  /** Root's list, which {@code cloudy box open} writes. */
  private static final Path OPENED = Path.of("/var/lib/cloudy-box/paths.json");

  private static final int MAX_BYTES = 1 << 20;
  private static final int MOST_LINKS = 40;
  private static final boolean IS_CONFINED = isUnit();
  private static final Sandbox NONE = new Sandbox(List.of(), Map.of());

  private final List<Mount> mounts;
  private final Map<Path, Boolean> opened;

  /** A line of mountinfo: see proc(5). */
  private record Mount(
      String id, String parent, Path place, String type, boolean readOnly, boolean diskReadOnly) {
    static Mount of(String line) {
      List<String> words = List.of(line.split(" ", -1));
      List<String> ofDisk = List.of(words.get(words.size() - 1).split(",", -1));
      return new Mount(
          words.get(0),
          words.get(1),
          Mounted.of(line).place(),
          words.get(words.indexOf("-") + 1),
          words.get(5).startsWith("ro"),
          ofDisk.contains("ro") || ofDisk.contains("emergency_ro"));
    }
  }

  /**
   * Describes one.
   *
   * @param opened the paths that root has opened, and whether for writing
   */
  Sandbox(List<String> mountinfo, Map<Path, Boolean> opened) {
    mounts = mountinfo.stream().map(Mount::of).toList();
    this.opened = Map.copyOf(opened);
  }

  /** Returns this process's; outside the unit, one that forbids nothing. */
  static Sandbox now() {
    try {
      return IS_CONFINED ? new Sandbox(lines(Path.of("/proc/self/mountinfo")), opened()) : NONE;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isUnit() {
    try {
      return lines(Path.of("/proc/self/cgroup")).stream()
          .anyMatch(line -> line.matches(".*/cloudy(-check-[0-9]+)?\\.service"));
    } catch (IOException e) {
      return false;
    }
  }

  private static List<String> lines(Path file) throws IOException {
    return new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().toList();
  }

  private static Map<Path, Boolean> opened() {
    Map<Path, Boolean> all = new HashMap<>();
    try {
      JsonNode list = Mappers.STRICT.readTree(SafeFile.read(OPENED, MAX_BYTES));
      list.properties()
          .forEach(it -> all.put(Path.of(it.getKey()), it.getValue().asText().equals("write")));
      return all;
    } catch (IOException e) {
      return Map.of();
    }
  }

  boolean isConfined() {
    return !mounts.isEmpty();
  }

  /**
   * Tells whether the unit has put a file system of its own there. An open path is never hidden: if
   * it cannot be seen, the node lacks it.
   */
  boolean hides(Path path) {
    return hidesIn(path, "/dev", "/tmp", "/var/tmp") || hidesHome(path);
  }

  boolean hidesHome(Path path) {
    return hidesIn(path, "/home", "/root", "/run/user");
  }

  private boolean hidesIn(Path path, String... places) {
    return mountOf(path)
            .filter(it -> it.type().equals("tmpfs"))
            .filter(it -> Stream.of(places).anyMatch(at -> real(Path.of(at)).equals(it.place())))
            .isPresent()
        && !isOpen(path, false);
  }

  /** Tells whether it is read-only for this process alone. */
  boolean protects(Path path) {
    return mountOf(path).filter(it -> it.readOnly() && !it.diskReadOnly()).isPresent()
        && !isOpen(path, true);
  }

  boolean isOpen(Path path, boolean writes) {
    Path real = real(path);
    return opened.entrySet().stream()
        .anyMatch(it -> real.startsWith(it.getKey()) && (it.getValue() || !writes));
  }

  /** Goes down as the kernel does, because the list also has mounts that others cover. */
  private Optional<Mount> mountOf(Path path) {
    if (!isConfined()) {
      return Optional.empty();
    }
    Path real = real(path);
    Optional<Mount> at =
        mounts.stream().filter(it -> it.place().getNameCount() == 0).reduce((lower, top) -> top);
    for (int depth = 1; depth <= real.getNameCount(); depth++) {
      Path place = real.getRoot().resolve(real.subpath(0, depth));
      for (Optional<Mount> on = child(at, place); on.isPresent(); on = child(at, place)) {
        at = on;
      }
    }
    return at;
  }

  private Optional<Mount> child(Optional<Mount> parent, Path place) {
    return parent.flatMap(
        below ->
            mounts.stream()
                .filter(it -> it.parent().equals(below.id()) && it.place().equals(place))
                .findFirst());
  }

  private static Path real(Path path) {
    return real(path.toAbsolutePath().normalize(), MOST_LINKS);
  }

  /** Also follows a link to what cannot be seen. */
  private static Path real(Path path, int links) {
    for (int depth = 1; links > 0 && depth <= path.getNameCount(); depth++) {
      Path part = path.getRoot().resolve(path.subpath(0, depth));
      if (Files.isSymbolicLink(part)) {
        try {
          Path target = part.resolveSibling(Files.readSymbolicLink(part));
          return real(target.resolve(part.relativize(path)).normalize(), links - 1);
        } catch (IOException e) {
          return path;
        }
      }
    }
    return path;
  }
}
