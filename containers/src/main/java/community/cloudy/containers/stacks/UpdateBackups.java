package community.cloudy.containers.stacks;

import community.cloudy.containers.Progress;
import community.cloudy.containers.data.Exchanges;
import community.cloudy.containers.data.Place;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The backups that a controller needs to undo an update or a restore. */
public interface UpdateBackups {
  /** The code of a refusal to put data back that no retry overcomes. */
  String SHARED_DATA_CHANGED = "rollback-shared-data";

  /**
   * Returns the id of the newest backup that was made before an update, at {@code since} or later.
   */
  Optional<String> find(String stack, Instant since);

  /** Returns the id of the newest backup of data that these images worked with. */
  Optional<String> newestWith(String stack, List<ImagePin> images);

  /**
   * Backs up the stopped stack as a failed update left it, with every place of the backup {@code
   * before}, and returns the new backup's id.
   */
  String saveFailedUpdate(String stack, String before, Progress progress);

  /** Does the same after a failed restore, which has filled {@code restored}. */
  String saveFailedRestore(String stack, List<Place> restored, Progress progress);

  /**
   * Exchanges the stopped stack's data for those of a backup.
   *
   * @param present the id of a backup that has the data exactly as they are
   * @throws StackException with {@link #SHARED_DATA_CHANGED} if only the owner can decide that
   */
  void putBack(String stack, String id, Optional<String> present, Progress progress);

  /** Makes the places of an exchange that cannot be moved back equal to its backup, for good. */
  void recover(String stack, Exchanges.Partial exchange, Progress progress);
}
