package community.cloudy.agent.setup;

import community.cloudy.base.SafeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Whether the dashboard offers its guide for a new box. Only the first form and an admin open it,
 * so an upgraded box does not.
 *
 * @param state the node's state folder
 */
public record Guide(Path state) {
  /** Exists while it is open. */
  public static final String FILE = "guide-open";

  /** Tells whether it is neither finished nor dismissed. */
  public boolean isOpen() {
    return Files.exists(state.resolve(FILE));
  }

  /** Opens or closes it, for all browsers. */
  public void setOpen(boolean open) throws IOException {
    if (open) {
      SafeFile.write(state.resolve(FILE), new byte[0], "rw-------");
    } else {
      Files.deleteIfExists(state.resolve(FILE));
    }
  }
}
