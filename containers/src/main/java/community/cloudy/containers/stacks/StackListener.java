package community.cloudy.containers.stacks;

import community.cloudy.containers.lifecycle.StackRecord;

/**
 * Follows what controllers do to their stacks. It is called on their threads, and they wait for it.
 */
public interface StackListener {
  /** Is called before a stack's record changes, and so before the step that follows from it. */
  default void changing(String stack, StackRecord before, StackRecord after) {}

  /**
   * Is called when a request, a backup or a recovery has ended. A stack that is gone has {@link
   * StackRecord#NEW}.
   */
  default void turnEnded(String stack, StackRecord record) {}
}
