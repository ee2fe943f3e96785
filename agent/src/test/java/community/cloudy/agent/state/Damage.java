package community.cloudy.agent.state;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** What a failing disk does to a file. */
public enum Damage {
  ZEROED,
  TRUNCATED,
  DELETED;

  /** Damages the file; it is truncated within a line. */
  public void apply(Path file) throws IOException {
    byte[] content = Files.readAllBytes(file);
    switch (this) {
      case ZEROED -> Files.write(file, new byte[content.length]);
      case TRUNCATED -> Files.write(file, Arrays.copyOf(content, Math.min(3, content.length / 2)));
      case DELETED -> Files.delete(file);
    }
  }
}
