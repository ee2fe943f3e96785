package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.services.spi.cli.CliException;
import community.cloudy.services.spi.cli.Questions;
import picocli.CommandLine.Option;

/** Lets a new stack take over what a removed one of its name has left. */
final class ReuseOption {
  @Option(
      names = "--reuse",
      description =
          "Takes over the data and the access rule that a removed stack of this name has left.")
  private boolean reuse;

  /** Sends the request that creates a stack; in a terminal, asks instead of failing. */
  JsonNode post(Cloudy cloudy, String path, ObjectNode body) {
    try {
      return cloudy.client().post(path, reuse ? body.deepCopy().put("reuse", true) : body);
    } catch (CliException e) {
      if (!e.is("kept-data")) {
        throw e;
      }
      Questions ask = new Questions(cloudy, false);
      reuse = ask.isInteractive() && ask.agree("--reuse", e.getMessage() + " Go on?", false);
      if (!reuse) {
        throw new CliException(
            Cloudy.FAILED, e.getMessage() + " Add --reuse, or choose another name.");
      }
      return post(cloudy, path, body);
    }
  }
}
