package community.cloudy.gossip.discovery.store;

import java.io.IOException;
import java.nio.file.Path;

/**
 * The name by which plug-ins of the first releases know {@link community.cloudy.base.SafeFile}.
 *
 * @deprecated use that
 */
@Deprecated
@SuppressWarnings("InlineMeSuggester")
public final class SafeFile {
  private SafeFile() {}

  public static void createFolder(Path folder) throws IOException {
    community.cloudy.base.SafeFile.createFolder(folder);
  }

  public static void sync(Path folder) throws IOException {
    community.cloudy.base.SafeFile.sync(folder);
  }

  public static void write(Path file, byte[] content, String permissions) throws IOException {
    community.cloudy.base.SafeFile.write(file, content, permissions);
  }

  public static byte[] read(Path file, int most) throws IOException {
    return community.cloudy.base.SafeFile.read(file, most);
  }

  public static void deleteTree(Path root) throws IOException {
    community.cloudy.base.SafeFile.deleteTree(root);
  }
}
