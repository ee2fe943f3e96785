package community.cloudy.agent.cli;

import java.util.Optional;

/**
 * The listings that people type most, when they have no options. Those need no parser, and loading
 * picocli takes as long as all the rest of the command.
 */
final class PlainLine {
  private PlainLine() {}

  /** Returns the command, or empty where picocli must look. */
  static Optional<Runnable> parse(Cloudy cloudy, String... args) {
    return switch (args.length == 1 ? args[0] : "") {
      case "ps" -> Optional.of(new PsCommand(cloudy));
      case "members" -> Optional.of(new MembersCommand(cloudy));
      case "services" -> Optional.of(new ServicesCommand(cloudy));
      case "status" -> Optional.of(new StatusCommand(cloudy));
      default -> Optional.empty();
    };
  }
}
