package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;

/** A backup that could not be made, read or restored; the message says why and what to do. */
public final class BackupException extends RefusedException {
  private static final long serialVersionUID = 1;

  public BackupException(Code code, Message message) {
    super(code, message, null);
  }

  public BackupException(Code code, Message message, Throwable cause) {
    super(code, message, cause);
  }
}
