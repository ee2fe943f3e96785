package community.cloudy.containers.data;

import community.cloudy.containers.Links;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The host folders and external volumes that a restore test has copies of, in its own folder.
 *
 * @param sources their paths or names
 */
public record ScratchPlaces(List<String> sources) {
  /** Has the copies, each in a folder named by its position. */
  public static final String FOLDER = ".cloudy-scratch";

  /** Lists them among the stack's files, so that each resolving of these finds them. */
  public static final String FILE = FOLDER + ".list";

  public static ScratchPlaces among(Function<String, Optional<byte[]>> files) {
    return new ScratchPlaces(
        files
            .apply(FILE)
            .map(it -> List.of(new String(it, StandardCharsets.UTF_8).split("\0", -1)))
            .orElse(List.of()));
  }

  /** Returns the content of {@link #FILE}. */
  public String text() {
    return String.join("\0", sources);
  }

  /** Returns the folder, which Docker creates, that stands for what the backup lacks. */
  public static Path empty(Path home, String source) {
    return home.resolve(FOLDER).resolve(SharedKey.of(Place.folder("", source)).key());
  }

  /** Returns where the copy of a volume or a path is, if there is one. */
  public Optional<Path> copy(Path home, String source) {
    Path path = Path.of(source).normalize();
    // The policy resolves links, so backups have the real path.
    for (Path spelling : List.of(path, path.isAbsolute() ? Links.followIfSeen(path) : path)) {
      for (int i = 0; i < sources.size(); i++) {
        if (spelling.startsWith(sources.get(i))) {
          return Optional.of(
              home.resolve(FOLDER + "/" + i).resolve(Path.of(sources.get(i)).relativize(spelling)));
        }
      }
    }
    return Optional.empty();
  }
}
