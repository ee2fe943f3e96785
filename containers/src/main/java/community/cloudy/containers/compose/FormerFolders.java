package community.cloudy.containers.compose;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where a stack's folder has been, kept as {@value #NAME}. Files may name their own folder by its
 * absolute path. A restore puts the data into another one, and the mounts must follow them.
 */
public record FormerFolders(List<Path> folders) {
  public static final String NAME = ".cloudy-folders";

  static final FormerFolders NONE = new FormerFolders(List.of());

  /** Copies the list. */
  public FormerFolders {
    folders = List.copyOf(folders);
  }

  /** Reads the file: an absolute path on each line. */
  static FormerFolders read(String text) {
    return new FormerFolders(
        text.lines().filter(it -> it.matches("/[^\\x00]+")).map(Path::of).toList());
  }

  /**
   * Returns the file's content for {@code files} that depend on where {@code folder} is; else
   * nothing.
   */
  public static Optional<String> noting(Path folder, Map<String, byte[]> files) {
    String path = folder.toString();
    String fromHome = path.replaceFirst("^" + HostFolders.HOME + "/", "~/");
    if (files.entrySet().stream()
        .noneMatch(it -> names(it.getKey(), new String(it.getValue(), UTF_8), path, fromHome))) {
      return Optional.empty();
    }
    String before = new String(files.getOrDefault(NAME, new byte[0]), UTF_8);
    return Optional.of(
        Stream.concat(before.lines(), Stream.of(path))
            .distinct()
            .collect(Collectors.joining("\n", "", "\n")));
  }

  private static boolean names(String file, String text, String path, String fromHome) {
    return text.contains(path)
        || text.contains(fromHome)
        || (file.matches(".*\\.(ya?ml|env)") && text.contains("../"));
  }

  /**
   * Returns what a path beside {@code folder}, such as {@code ../shared}, meant when the files were
   * written.
   */
  Optional<Path> beside(Path path, Path folder) {
    return folders.stream()
        .findFirst()
        .map(first -> first.resolve(folder.relativize(path)).normalize());
  }

  /** Returns where a path within one of them is in {@code folder}. */
  Optional<Path> moved(Path path, Path folder) {
    return folders.stream()
        .filter(path::startsWith)
        .findFirst()
        .map(former -> folder.resolve(former.relativize(path)));
  }
}
