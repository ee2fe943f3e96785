package community.cloudy.containers.data;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The shell scripts that work on data, each a resource named after it. Values are passed only as
 * arguments.
 */
public enum Script {
  BEFORE_BACKUP,
  BETWEEN_PASSES,
  EXCHANGE,
  EXCHANGE_FILE,
  FILL_SPARSE,
  FIND_MARKERS,
  FINISH_RESTORE,
  FOLDER_OWNER,
  KEEP_DAMAGED,
  LIST_FILES,
  REDIRECT,
  SAMPLE_MOUNTS,
  SHARE_REPOSITORY,
  UNPACKED_REPLICA,
  WITH_STATUS;

  /**
   * Returns the command that runs it. The text goes along, since a container cannot see the jar.
   */
  public String[] argv(String... arguments) {
    String file = name().toLowerCase(Locale.ROOT).replace('_', '-') + ".sh";
    return Stream.concat(
            Stream.of("sh", "-c", text("common.sh") + text(file), file), Stream.of(arguments))
        .toArray(String[]::new);
  }

  private static String text(String file) {
    try (InputStream in = Objects.requireNonNull(Script.class.getResourceAsStream(file), file)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
