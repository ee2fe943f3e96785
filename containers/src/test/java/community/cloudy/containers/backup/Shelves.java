package community.cloudy.containers.backup;

import community.cloudy.containers.backup.repository.Repository;
import java.nio.file.Path;
import java.time.InstantSource;

/** Gives the tests of subpackages a shelf without an engine. */
public final class Shelves {
  private Shelves() {}

  public static Shelf in(Path folder, Repository repository, InstantSource clock) {
    return new Shelf(folder, repository, clock);
  }
}
