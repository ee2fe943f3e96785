package community.cloudy.services.spi.cli;

import community.cloudy.base.Printable;

/** A command that ends with a message and an exit code other than 0. */
public final class CliException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final int exitCode;
  private final String type;

  public CliException(int exitCode, String message) {
    this(exitCode, message, "");
  }

  /** Makes one of a problem that the API told; {@code type} says which. */
  public CliException(int exitCode, String message, String type) {
    super(Printable.lines(message));
    this.exitCode = exitCode;
    this.type = type;
  }

  /** Tells whether it is a problem that the API's document calls so. */
  public boolean is(String problem) {
    return type.endsWith(":" + problem);
  }

  public int exitCode() {
    return exitCode;
  }
}
