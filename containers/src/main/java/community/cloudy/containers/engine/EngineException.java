package community.cloudy.containers.engine;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;

/** A request to the engine that could not be carried out; the message says what to do. */
public final class EngineException extends RefusedException {
  private static final long serialVersionUID = 1;

  private final Code code;

  /** Why it was not. */
  public enum Code {
    /** No engine answers. */
    UNAVAILABLE(RefusedException.Code.UNAVAILABLE),
    /** This process may not use the engine's socket. */
    DENIED(RefusedException.Code.UNAVAILABLE),
    /** There is no such container, image, volume, network or path. */
    NOT_FOUND(RefusedException.Code.NOT_FOUND),
    /** What is there is in the way: a name in use, a state that does not allow it. */
    CONFLICT(RefusedException.Code.CONFLICT),
    /** The request is wrong. */
    INVALID(RefusedException.Code.INVALID),
    /** The registry refused, or wants other credentials. */
    REGISTRY(RefusedException.Code.UNREACHABLE),
    /** The engine tried and failed. */
    FAILED(RefusedException.Code.FAILED),
    /** The caller's thread was interrupted. */
    INTERRUPTED(RefusedException.Code.UNAVAILABLE);

    private final RefusedException.Code reason;

    Code(RefusedException.Code reason) {
      this.reason = reason;
    }
  }

  /** Creates one; {@code message} is for people. */
  public EngineException(Code code, Message message) {
    super(code.reason, message, null);
    this.code = code;
  }

  /** Creates one with the failure that caused it. */
  public EngineException(Code code, Message message, Throwable cause) {
    super(code.reason, message, cause);
    this.code = code;
  }

  /** Returns what happened and what to do, for people. */
  @Override
  public String getMessage() {
    return String.valueOf(super.getMessage());
  }

  /** Returns why it was not carried out. */
  public Code code() {
    return code;
  }
}
