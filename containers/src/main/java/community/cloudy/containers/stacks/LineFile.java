package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.base.state.StateFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;

/** A set of lines in a file, which is absent while the set is empty. */
record LineFile(Path file) {
  private static final int MAX_BYTES = 1 << 20;

  Set<String> read() {
    try {
      return new TreeSet<>(stored().read().lines().filter(Printable::isPlain).toList());
    } catch (IOException e) {
      throw StackStore.failed(Message.of("action-read"), file, e);
    }
  }

  void write(Set<String> lines) {
    try {
      if (lines.isEmpty()) {
        stored().delete();
      } else if (!lines.equals(read())) {
        stored().write(String.join("\n", lines) + "\n");
      }
    } catch (IOException e) {
      throw StackStore.failed(Message.of("action-write"), file, e);
    }
  }

  private StateFile<String> stored() {
    return StateFile.text(file, MAX_BYTES);
  }
}
