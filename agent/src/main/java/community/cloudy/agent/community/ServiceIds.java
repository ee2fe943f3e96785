package community.cloudy.agent.community;

import community.cloudy.base.SafeFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ids of services in a file, a line each. A file that cannot be read or written is told in the log
 * and stops nothing.
 */
public record ServiceIds(Path file) {
  private static final Logger log = LoggerFactory.getLogger(ServiceIds.class);
  private static final int MOST = 64 * 1024;

  /** Returns what is kept; nothing if there is no file yet. */
  public Collection<String> read() {
    try {
      return Files.exists(file)
          ? new String(SafeFile.read(file, MOST), StandardCharsets.UTF_8).lines().toList()
          : Set.of();
    } catch (IOException e) {
      log.warn("Could not read ids of services file={}", file, e);
      return Set.of();
    }
  }

  /** Keeps these ids in place of those before. */
  public void write(Collection<String> ids) {
    try {
      String text = String.join("\n", ids) + "\n";
      SafeFile.write(file, text.getBytes(StandardCharsets.UTF_8), "rw-------");
    } catch (IOException e) {
      log.warn("Could not keep ids of services file={}", file, e);
    }
  }
}
