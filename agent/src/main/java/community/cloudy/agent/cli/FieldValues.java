package community.cloudy.agent.cli;

import community.cloudy.containers.compose.EnvFile;
import community.cloudy.containers.compose.FormerSyntax;
import community.cloudy.services.spi.cli.CliException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;

/** Values of a form from a file, since what stands on a command line everybody can see. */
final class FieldValues {
  private static final int MAX_BYTES = 64 * 1024;

  private FieldValues() {}

  /** Reads lines of {@code FIELD=VALUE} as in {@code .env}; {@code -} is {@code standard}. */
  static Map<String, String> read(String file, InputStream standard) {
    try {
      if (file.equals("-")) {
        return parse(standard);
      }
      try (InputStream in = Files.newInputStream(Path.of(file))) {
        return parse(in);
      }
    } catch (IOException e) {
      throw new CliException(Cloudy.FAILED, "Could not read the values: " + e.getMessage() + ".");
    }
  }

  private static Map<String, String> parse(InputStream in) throws IOException {
    byte[] bytes = in.readNBytes(MAX_BYTES + 1);
    if (bytes.length > MAX_BYTES) {
      throw new IOException("they have more than 64 KiB");
    }
    String text = StackSource.text("the values", bytes).lines().collect(Collectors.joining("\n"));
    if (!EnvFile.isWellFormed(text)) {
      throw new CliException(
          Cloudy.WRONG_USE, "Each line of the values must be FIELD=VALUE; one is not.");
    }
    // Compose never reads this file, and the same file must give the same password again.
    return FormerSyntax.RELEASED.read(text);
  }
}
