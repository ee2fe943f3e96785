package community.cloudy.containers.stacks.store;

import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.base.SafeFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;

/** A set of lines in a file, which is absent while the set is empty. */
public record LineFile(Path file) {
  private static final int MAX_BYTES = 1 << 20;

  public Set<String> read() {
    try {
      return Files.exists(file)
          ? new TreeSet<>(
              new String(SafeFile.read(file, MAX_BYTES), StandardCharsets.UTF_8)
                  .lines()
                  .filter(Printable::isPlain)
                  .toList())
          : Set.of();
    } catch (IOException e) {
      throw StackStore.failed(Message.of("action-read"), file, e);
    }
  }

  public void write(Set<String> lines) {
    try {
      if (lines.isEmpty()) {
        Files.deleteIfExists(file);
      } else if (!lines.equals(read())) {
        SafeFile.write(
            file, String.join("\n", lines).getBytes(StandardCharsets.UTF_8), "rw-------");
      }
    } catch (IOException e) {
      throw StackStore.failed(Message.of("action-write"), file, e);
    }
  }
}
