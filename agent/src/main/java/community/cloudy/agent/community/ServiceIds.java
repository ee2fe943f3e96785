package community.cloudy.agent.community;

import community.cloudy.base.state.StateFile;
import java.nio.file.Path;
import java.util.Collection;

/**
 * Ids of services in a file, a line each. A file that cannot be read or written is told in the log
 * and stops nothing.
 */
public record ServiceIds(Path file) {

  private static final int MOST = 64 * 1024;

  /** Returns what is kept; nothing if there is no file yet. */
  public Collection<String> read() {
    return StateFile.text(file, MOST).get().lines().toList();
  }

  /** Keeps these ids in place of those before. */
  public void write(Collection<String> ids) {
    StateFile.text(file, MOST).tryWrite(String.join("\n", ids) + "\n");
  }
}
