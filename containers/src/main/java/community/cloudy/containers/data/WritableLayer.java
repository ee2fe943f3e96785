package community.cloudy.containers.data;

import community.cloudy.containers.engine.ContainerDetail;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.Mount;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a container has written outside its mounts, and what therefore goes with it.
 *
 * @param paths its files and their folders, without the standard temporary, cache and log folders
 */
public record WritableLayer(
    Engine engine, String container, List<Mount> mounts, NavigableSet<String> paths) {
  /** With the mount point of Docker's own init. */
  private static final Pattern TEMPORARY =
      Pattern.compile(
          "^/(dev|proc|sys|tmp|run|var/(tmp|run|lock|cache|log))(/|$)|/(\\.cache|__pycache__)(/|$)"
              + "|^(/usr)?/sbin/docker-init$");

  private static final long LEAST_BYTES = 256 << 10;
  private static final long BLOCK = 4096;

  /** What a volume with only a few empty folders takes at most. */
  private static final long EMPTY_BYTES = 128 << 10;

  private static final int MOST_MEASURED = 128;

  /**
   * The system's folders; folders of caches, logs and libraries; and such files and program code.
   */
  private static final Pattern REPLACEABLE =
      Pattern.compile(
          "(?i)^/(s?bin|dev|etc|lib\\w*|proc|sys|usr/(local/)?(s?bin|etc|include|lib\\w*)|usr/share"
              + "|var/(lock|lib/(apt|dpkg|nginx|php|rpm|systemd)))(/|$)"
              + "|/(([^/]*[._-])?(te?mp|logs?)|[^/]*cache[^/]*|run|sessions?|node_modules|site-packages|vendor"
              + "|assets|static|build|dist|\\.?venv|\\.(git|gradle|m2|mozilla|next|npm|pki|yarn)|\\.?pnpm[^/]*)(/|$)"
              + "|\\.(log[.-][^/]*|pid|lock|sock|pyc?|php|[cm]?js|css|map|class|jar|so|mo|mmdb)$");

  private static final Pattern DATABASE =
      Pattern.compile("/(PG_VERSION|ibdata1|WiredTiger|[^/]+\\.sqlite3?)$");

  /** Asks the engine, which takes seconds with a large image. */
  public static WritableLayer of(Engine engine, String container) {
    ContainerDetail detail = engine.containers().inspect(container);
    Set<String> mounted = new HashSet<>();
    detail.mounts().forEach(it -> mounted.add(it.target()));
    if (detail.hostConfig().get("Tmpfs") instanceof Map<?, ?> tmpfs) {
      tmpfs.keySet().forEach(it -> mounted.add(it.toString()));
    }
    Set<String> folders = new HashSet<>();
    List<String> written = new ArrayList<>();
    engine
        .containers()
        .changedPaths(
            container,
            (path, deleted) -> {
              folders.add(folder(path));
              if (!deleted
                  && !TEMPORARY.matcher(path).find()
                  && withFolders(path).noneMatch(mounted::contains)) {
                written.add(path);
              }
            });
    // A folder counts as changed if anything in it is, also a mount point or a log.
    written.removeIf(folders::contains);
    NavigableSet<String> paths = new TreeSet<>();
    written.stream().flatMap(WritableLayer::withFolders).forEach(paths::add);
    return new WritableLayer(engine, container, detail.mounts(), paths);
  }

  private static Stream<String> withFolders(String path) {
    return Stream.iterate(path, it -> it.length() > 1, WritableLayer::folder);
  }

  /** Writes them as a tar, which unpacks at a container's root. */
  public void write(OutputStream out) throws IOException {
    engine.containers().copyOut(container, paths, out);
  }

  /**
   * Guesses whether the app's main data are among them, and returns their folder. Nearly every
   * program writes something, so two signs count: a database, and many bytes while all volumes are
   * empty.
   *
   * @param pipes a folder of the agent's own, on a disk that the engine sees as well
   */
  public Optional<String> dataFolder(Path pipes) throws IOException {
    Set<String> folders = paths.stream().map(WritableLayer::folder).collect(Collectors.toSet());
    List<String> files = paths.stream().filter(it -> isData(it) && !folders.contains(it)).toList();
    List<Place> places = mounts.stream().flatMap(it -> place(it).stream()).distinct().toList();
    Optional<String> database =
        files.stream().filter(this::isDatabase).min(Comparator.comparingInt(String::length));
    if (database.isPresent()) {
      return isCopied(database.get(), places)
          ? Optional.empty()
          : database.map(WritableLayer::folder);
    }
    Optional<String> fullest = places.isEmpty() ? Optional.empty() : fullest(files);
    return fullest.isPresent() && countEmpty(places, pipes) == places.size()
        ? fullest
        : Optional.empty();
  }

  /** SQLite keeps its newest rows beside a database, also if that is one mounted file. */
  private boolean isDatabase(String file) {
    return DATABASE.matcher(file).find()
        || mounts.stream().anyMatch(it -> file.equals(it.target() + "-wal"));
  }

  /** Tells whether the owner has stopped it, and copied the file to where it stays. */
  private boolean isCopied(String file, List<Place> places) throws IOException {
    if (places.isEmpty() || engine.containers().inspect(container).summary().state().isUp()) {
      return false;
    }
    String size = engine.containers().fileSize(container, file) + "c";
    String name = file.substring(file.lastIndexOf('/') + 1).replaceAll("[\\[*?\\\\]", "?");
    try (Carrier carrier = Carrier.at(engine, places)) {
      for (int i = 0; i < places.size(); i++) {
        String root = carrier.within(i, "");
        if (!carrier
            .run("find", root, "-maxdepth", "4", "-name", name, "-size", size, "-print", "-quit")
            .isEmpty()) {
          return true;
        }
      }
    }
    return false;
  }

  static boolean isData(String path) {
    return !REPLACEABLE.matcher(path).find();
  }

  private static String folder(String path) {
    return path.substring(0, Math.max(1, path.lastIndexOf('/')));
  }

  /** Returns the folder with most bytes, once the files have enough together. */
  private Optional<String> fullest(List<String> files) {
    Map<String, Long> bytes = new TreeMap<>();
    long total = 0;
    for (String file : files.subList(0, Math.min(files.size(), MOST_MEASURED))) {
      long size = engine.containers().fileSize(container, file);
      // A database that is named so counts however small it is.
      long weight = size == 0 ? 0 : Math.max(size, file.endsWith(".db") ? LEAST_BYTES : BLOCK);
      bytes.merge(folder(file), weight, Long::sum);
      total += weight;
      if (total >= LEAST_BYTES) {
        return bytes.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
      }
    }
    return Optional.empty();
  }

  private static Optional<Place> place(Mount mount) {
    if (mount.readOnly()) {
      return Optional.empty();
    }
    return switch (mount.kind()) {
      case VOLUME -> Optional.of(Place.volume(mount.source(), mount.source()));
      case BIND ->
          Optional.of(Path.of(mount.source()))
              .filter(it -> Files.isDirectory(it) || !Files.exists(it))
              .map(it -> Place.folder(mount.source(), mount.source()));
      case TMPFS, OTHER -> Optional.empty();
    };
  }

  /** The sizes come first, because they give up on a large library. */
  private long countEmpty(List<Place> places, Path pipes) throws IOException {
    Map<Place, Long> small = Sizes.of(engine, places);
    small.values().removeIf(size -> size == Sizes.UNKNOWN || size > EMPTY_BYTES);
    return Census.of(engine, List.copyOf(small.keySet()), pipes, Exclusions.NONE).values().stream()
        .filter(it -> it.bytes() == 0)
        .count();
  }
}
