package community.cloudy.gossip.discovery;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;

/** A request to {@link Discovery} that could not be carried out; the message says what to do. */
public final class DiscoveryException extends RefusedException {
  private static final long serialVersionUID = 1;

  /** Why a request was refused. */
  public enum Code {
    /** The caller's arguments are wrong. */
    INVALID(RefusedException.Code.INVALID),
    /** There is no such service or claim. */
    UNKNOWN(RefusedException.Code.NOT_FOUND),
    /** There is one already. */
    EXISTS(RefusedException.Code.EXISTS),
    /** There is no room for more. */
    FULL(RefusedException.Code.FULL),
    /** A file could not be read or written. */
    STORAGE(RefusedException.Code.STORAGE);

    private final RefusedException.Code reason;

    Code(RefusedException.Code reason) {
      this.reason = reason;
    }
  }

  /** Creates one; {@code message} is for people. */
  public DiscoveryException(Code code, Message message) {
    super(code.reason, message, null);
  }

  /** Creates one with the failure that caused it. */
  public DiscoveryException(Code code, Message message, Throwable cause) {
    super(code.reason, message, cause);
  }
}
