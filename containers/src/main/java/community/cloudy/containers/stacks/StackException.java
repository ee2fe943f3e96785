package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;

/** A request to {@link Stacks} that could not be carried out; the message says what to do. */
public final class StackException extends RefusedException {
  private static final long serialVersionUID = 1;

  private boolean isUnwell;

  /** Creates one; {@code message} is for people. */
  public StackException(Code code, Message message) {
    super(code, message, null);
  }

  /** Creates one with the failure that caused it. */
  public StackException(Code code, Message message, Throwable cause) {
    super(code, message, cause);
  }

  public StackException unwell(boolean hasRun) {
    isUnwell = hasRun;
    return this;
  }

  /** Tells whether a failure names the backup of what a rollback has replaced. */
  public static boolean namesBackup(Throwable failure) {
    return Message.from(failure).has("stack-set-aside");
  }

  /** Tells whether a version was started, did not become well, and was taken back. */
  public boolean isUnwell() {
    return isUnwell;
  }
}
