package community.cloudy.gossip.serf;

import java.util.List;

/** A request to {@link Serf} that could not be carried out; the message says why and what to do. */
public final class SerfException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final Code code;
  private final boolean isKeyWrong;

  /** Why a request was refused. */
  public enum Code {
    /** The caller's arguments are wrong. */
    INVALID,
    /** The address or port cannot be used. */
    BIND,
    /** No address given to join could be reached. */
    UNREACHABLE,
    /** The node has left or is closed. */
    CLOSED,
    /** A file could not be read or written. */
    STORAGE,
    /** It took too long. */
    TIMEOUT,
    /** There is too much to do already. */
    BUSY
  }

  /** Creates one; {@code message} is for people. */
  public SerfException(Code code, String message) {
    this(code, message, false);
  }

  /** Creates one with the failure that caused it. */
  public SerfException(Code code, String message, Throwable cause) {
    super(message, cause);
    this.code = code;
    isKeyWrong = false;
  }

  private SerfException(Code code, String message, boolean isKeyWrong) {
    super(message);
    this.code = code;
    this.isKeyWrong = isKeyWrong;
  }

  /**
   * Creates the failure of a join that no node accepted.
   *
   * @param failures each address with its reason
   * @param isKeyWrong see {@link #isKeyWrong}
   */
  public static SerfException joinFailed(List<String> failures, boolean isKeyWrong) {
    return new SerfException(
        Code.UNREACHABLE, "Could not join: " + String.join("; ", failures), isKeyWrong);
  }

  /** Returns why the request was refused. */
  public Code code() {
    return code;
  }

  /** Tells whether this is a failed join in which a node answered with another gossip key. */
  public boolean isKeyWrong() {
    return isKeyWrong;
  }
}
