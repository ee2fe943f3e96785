package community.cloudy.containers.process;

import community.cloudy.base.SafeFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The programs of some names in some folders: equal for as long as none was installed, replaced or
 * removed. Links are followed.
 */
public record Installed(List<String> files) {
  /** Copies the list. */
  public Installed {
    files = List.copyOf(files);
  }

  /** Looks what is there; what cannot be read is not. */
  public static Installed look(Collection<Path> folders, Collection<String> names) {
    List<String> files = new ArrayList<>();
    for (Path folder : folders) {
      for (String name : names) {
        Path file = folder.resolve(name);
        try {
          files.add(file + " " + SafeFile.stamp(file));
        } catch (IOException e) {
          // There is none.
        }
      }
    }
    return new Installed(files);
  }
}
