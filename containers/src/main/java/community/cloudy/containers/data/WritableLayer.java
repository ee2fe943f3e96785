package community.cloudy.containers.data;

import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.Mount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds data that a container keeps in its own layer, where no backup reads them and from where
 * they go with it. Nearly every program writes something there, so only two signs count: a database
 * while a volume is empty or there is none, and many bytes while all volumes are empty.
 *
 * @param pipes a folder of the agent's own, on a disk that the engine sees as well
 */
public record WritableLayer(Engine engine, String container, Path pipes) {
  private static final long LEAST_BYTES = 256 << 10;
  private static final long BLOCK = 4096;

  /** What a volume with only a few empty folders takes at most. */
  private static final long EMPTY_BYTES = 128 << 10;

  private static final int MOST_PATHS = 10_000;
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

  /** Returns a folder with such data, if there is one. */
  public Optional<String> dataFolder() throws IOException {
    List<Mount> mounts = engine.containers().inspect(container).mounts();
    List<String> paths =
        engine
            .containers()
            .changedPaths(
                container,
                path ->
                    isData(path)
                        && mounts.stream()
                            .noneMatch(
                                it ->
                                    (path + "/").startsWith(it.target() + "/")
                                        || it.target().startsWith(path + "/")),
                MOST_PATHS);
    Set<String> folders = paths.stream().map(WritableLayer::folder).collect(Collectors.toSet());
    List<String> files = paths.stream().filter(it -> !folders.contains(it)).sorted().toList();
    List<Place> places = mounts.stream().flatMap(it -> place(it).stream()).distinct().toList();
    Optional<String> database =
        files.stream().filter(DATABASE.asPredicate()).min(Comparator.comparingInt(String::length));
    if (database.isPresent()) {
      return places.isEmpty() || countEmpty(places) > 0
          ? database.map(WritableLayer::folder)
          : Optional.empty();
    }
    Optional<String> fullest = places.isEmpty() ? Optional.empty() : fullest(files);
    return fullest.isPresent() && countEmpty(places) == places.size() ? fullest : Optional.empty();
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
  private long countEmpty(List<Place> places) throws IOException {
    Map<Place, Long> small = Sizes.of(engine, places);
    small.values().removeIf(size -> size == Sizes.UNKNOWN || size > EMPTY_BYTES);
    return Census.of(engine, List.copyOf(small.keySet()), pipes, Exclusions.NONE).values().stream()
        .filter(it -> it.bytes() == 0)
        .count();
  }
}
