package community.cloudy.services.spi.restore;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * What a module has seen of the backups that it keeps off this box. Answers at once, from any
 * thread.
 */
public interface OffSite {
  /**
   * A copy that was there when its place was last visited.
   *
   * @param place the name of the neighbour or disk
   * @param backup the ID of the backup that it is of
   * @param made when that was made
   */
  record Held(String place, String backup, Instant made) {}

  /**
   * A restore test: a stack was started from a copy.
   *
   * @param problem why it did not become healthy; empty if it did
   */
  record Tested(Instant at, String problem) {}

  /** Returns the newest copy of a stack. */
  Optional<Held> newest(String stack);

  /** Tells whether a place lacks the node's own backup, which a new box needs before any stack. */
  default boolean lacksNode(String place) {
    return false;
  }

  /** Returns the name of the place whose copies are in that folder of a disk. */
  default Optional<String> placeAt(Path folder) {
    return Optional.empty();
  }

  /** Returns the last restore test of a stack that could be run. */
  Optional<Tested> tested(String stack);

  /** Returns the secret that opens the copies; empty while no place takes any. */
  Optional<String> recoveryKey();

  /** Returns the whole recovery sheet as a text to print. A secret. */
  String sheetText();
}
