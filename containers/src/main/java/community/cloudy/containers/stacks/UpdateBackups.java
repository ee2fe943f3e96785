package community.cloudy.containers.stacks;

import community.cloudy.containers.Progress;
import community.cloudy.containers.data.Place;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The backups that a controller needs to undo an update or a restore. */
public interface UpdateBackups {
  /**
   * Returns the id of the newest backup that was made before an update, at {@code since} or later.
   */
  Optional<String> find(String stack, Instant since);

  /** Backs up the stopped stack as a failed update left it, and returns the backup's id. */
  String saveFailedUpdate(String stack, Progress progress);

  /** Does the same after a failed restore, which has filled {@code restored}. */
  String saveFailedRestore(String stack, List<Place> restored, Progress progress);

  /** Exchanges the stopped stack's data for those of a backup. */
  void putBack(String stack, String id, Progress progress);
}
