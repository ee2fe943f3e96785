package community.cloudy.agent.backup;

import community.cloudy.base.SafeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A folder for what comes from elsewhere on its way into a node's state, on the same disk.
 *
 * @param folder for its owner alone; gone when this is closed, unless {@link #UNFINISHED} is in it
 */
public record Fetched(Path folder) implements AutoCloseable {
  /** The file by which one that was interrupted goes on. */
  public static final String UNFINISHED = "unfinished.json";

  /** Makes one beside the folder of the state, or takes that of one that was interrupted. */
  public static Fetched beside(Path state) throws IOException {
    Path folder = new ReplacedFolder(state).beside(ReplacedFolder.FETCHED);
    if (!Files.exists(folder.resolve(UNFINISHED))) {
      SafeFile.deleteTree(folder);
    }
    SafeFile.createFolder(folder);
    return new Fetched(folder);
  }

  @Override
  public void close() throws IOException {
    if (!Files.exists(folder.resolve(UNFINISHED))) {
      SafeFile.deleteTree(folder);
    }
  }
}
