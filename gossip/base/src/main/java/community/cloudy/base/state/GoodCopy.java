package community.cloudy.base.state;

import community.cloudy.base.SafeFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/** The last good version of a state file or of an input. */
public record GoodCopy(Path path, int maxBytes) {
  /** Writes it, for its owner only, unless it has this content. */
  public void keep(byte[] content) throws IOException {
    if (!has(content)) {
      SafeFile.createFolder(path.resolveSibling(""));
      SafeFile.write(path, content, "rw-------");
    }
  }

  /** Tells whether it exists with this content. */
  public boolean has(byte[] content) {
    return read().filter(it -> Arrays.equals(it, content)).isPresent();
  }

  /**
   * Tells whether {@code content} is this copy cut within a line. People may delete whole lines,
   * and their editor may drop the last line break.
   */
  public boolean isCutTo(byte[] content) {
    int end = content.length;
    return (end == 0 || content[end - 1] != '\n')
        && read()
            .filter(it -> it.length > end && it[end] != '\n' && Arrays.mismatch(it, content) == end)
            .isPresent();
  }

  private Optional<byte[]> read() {
    try {
      return Optional.of(SafeFile.read(path, maxBytes));
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
