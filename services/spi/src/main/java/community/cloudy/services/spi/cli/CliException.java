package community.cloudy.services.spi.cli;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.base.Printable;
import java.util.Optional;

/** A command that ends with a message and an exit code other than 0. */
public final class CliException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final int exitCode;
  private final String type;
  private final transient Optional<JsonNode> problem;

  public CliException(int exitCode, String message) {
    this(exitCode, message, "");
  }

  /** Makes one of a problem that the API told; {@code type} says which. */
  public CliException(int exitCode, String message, String type) {
    this(exitCode, message, type, Optional.empty());
  }

  /** Makes one of a problem as the API told it, which is printed where JSON is wanted. */
  public CliException(int exitCode, String message, JsonNode problem) {
    this(exitCode, message, problem.path("type").asText(), Optional.of(problem));
  }

  private CliException(int exitCode, String message, String type, Optional<JsonNode> problem) {
    super(Printable.lines(message));
    this.exitCode = exitCode;
    this.type = type;
    this.problem = problem;
  }

  /** Tells whether it is a problem that the API's document calls so. */
  public boolean is(String problem) {
    return type.endsWith(":" + problem);
  }

  public int exitCode() {
    return exitCode;
  }

  /** Returns the type of its problem; empty if the command found the fault by itself. */
  public String type() {
    return type;
  }

  /** Returns all that the API told of it. */
  public Optional<JsonNode> problem() {
    return problem;
  }
}
