package community.cloudy.agent.cli;

import community.cloudy.containers.Progress;
import community.cloudy.services.spi.cli.CliException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A new file for what the agent sends, which its owner alone may read. It is there whole or not at
 * all.
 */
record SavedTo(Cloudy cloudy, Path file) {
  /** Writes what is at {@code path} of the API. */
  void download(String path) {
    write(
        out ->
            cloudy
                .client()
                .download(path, out, TransferLines.of(cloudy, "Downloading", Progress.UNKNOWN)));
  }

  /** Writes a file's content. */
  interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  void write(Content content) {
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      throw new CliException(
          Cloudy.WRONG_USE, "Could not save: " + file + " exists. Name a new file.");
    }
    try {
      Path part =
          Files.createTempFile(file.toAbsolutePath().resolveSibling(""), "cloudy-", ".part");
      part.toFile().deleteOnExit();
      try {
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(part))) {
          content.writeTo(out);
        }
        Files.move(part, file);
      } finally {
        Files.deleteIfExists(part);
      }
    } catch (UncheckedIOException e) {
      throw failed(Optional.ofNullable(e.getCause()).orElseGet(IOException::new));
    } catch (IOException e) {
      throw failed(e);
    }
  }

  private CliException failed(IOException e) {
    return new CliException(
        Cloudy.FAILED, "Could not write %s: %s.".formatted(file, e.getMessage()));
  }
}
