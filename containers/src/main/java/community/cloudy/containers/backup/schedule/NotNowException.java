package community.cloudy.containers.backup.schedule;

/** A scheduled backup that could not be made at this moment, for a reason that passes by itself. */
public final class NotNowException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public NotNowException(RuntimeException cause) {
    super(cause.getMessage(), cause);
  }
}
