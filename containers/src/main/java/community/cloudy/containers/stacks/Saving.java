package community.cloudy.containers.stacks;

import community.cloudy.containers.policy.Yaml;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What is done about a stack's data when the stack is changed. */
public interface Saving {
  /** Nothing is done: data that a failed change may have touched are not put back. */
  Saving NONE = first(() -> {});

  /** Returns one that only does something before; it puts nothing back. */
  static Saving first(Runnable work) {
    return new Saving() {
      @Override
      public void before() {
        work.run();
      }

      @Override
      public boolean putBack() {
        return false;
      }
    };
  }

  /**
   * Is called when the new files were found good, before anything changes; what it throws ends the
   * change.
   */
  void before();

  /**
   * Puts the data back as they were before: the new version ran, and did not become well. Nothing
   * of the stack runs.
   *
   * @return whether they are as they were; false if nobody saved them
   */
  boolean putBack();

  /**
   * Gets the images that were saved with the new files, and returns them. Is called after {@link
   * #judged}, while the stack still runs.
   */
  default List<ImagePin> images() {
    return List.of();
  }

  /** Tells whether the stack stays at its images, even if their tags name others by now. */
  default boolean keepsImages() {
    return false;
  }

  /**
   * Tells, after {@link #images}, whether the images that the new files describe are to be built;
   * not where those are here that were saved with them.
   */
  default boolean builds() {
    return true;
  }

  /** Hears, ahead of {@link #before}, what the policy allows to be executed of the new files. */
  default void judged(Yaml.Fields run) {}

  /** Is called when the new containers are healthy; what it throws takes the change back. */
  default void verify() {}

  /** Returns, after {@link #before}, the id of the backup that undoes the change after a crash. */
  default Optional<String> backup() {
    return Optional.empty();
  }

  /**
   * Tells whether {@link #before} exchanges the data by {@link BackupSteps#exchange}, which then
   * undoes the change instead of {@link #putBack}.
   */
  default boolean restores() {
    return false;
  }

  /** Tells whether those data include the stack's folder, with the files that the app writes. */
  default boolean restoresFolder() {
    return false;
  }

  /** Returns when the backup was made that it restores; empty for a replica. */
  default Optional<Instant> backupTime() {
    return Optional.empty();
  }

  /** Returns what puts saved files into the containers, which must be new and not yet started. */
  default Optional<Runnable> containerFiles() {
    return Optional.empty();
  }

  /** Is called when the change has succeeded. */
  default void done() {}

  /**
   * Tells whether the stack counts as healthy as soon as its checks pass, as a replica does. An
   * update waits for Docker's checks instead, because a new version may fail a few seconds later.
   */
  default boolean isUrgent() {
    return false;
  }
}
