package community.cloudy.auth;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import java.nio.file.Path;
import java.util.Optional;

/** Something this module could not do; the message says what, why and what to do about it. */
public final class AuthException extends RefusedException {
  private static final long serialVersionUID = 1;

  private transient Optional<Path> damagedFile = Optional.empty();

  AuthException(Code code, Message message) {
    super(code, message, null);
  }

  /** Makes one with its cause. */
  public AuthException(Code code, Message message, Throwable cause) {
    super(code, message, cause);
  }

  AuthException inFile(Path damaged) {
    damagedFile = Optional.of(damaged);
    return this;
  }

  /** Returns the file that could not be read, if that is the reason. */
  public Optional<Path> damagedFile() {
    return damagedFile;
  }
}
