package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.agent.invite.InviteCode;
import community.cloudy.base.Printable;
import community.cloudy.services.spi.cli.CliException;
import community.cloudy.services.spi.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Joins other nodes. */
@Command(
    name = "join",
    description = {
      "Joins a community by an invitation, or through the given nodes.",
      "An invitation is for a box that is set up and has no neighbours; apps, accounts and backups stay."
    })
final class JoinCommand implements Runnable {
  private final Cloudy cloudy;

  @Option(names = "--ignore-old-events", description = "Ignores user events sent before the join.")
  private boolean ignoreOldEvents;

  @Option(
      names = "--name",
      description = "With an invitation: another name for this box, if its own is taken.")
  private Optional<String> name = Optional.empty();

  @Parameters(
      arity = "1..*",
      paramLabel = "ADDRESS",
      description = "An invitation, or [name/]host[:port].")
  private List<String> addresses = new ArrayList<>();

  JoinCommand(Cloudy cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    String words = String.join(" ", addresses);
    if (InviteCode.resembles(words)) {
      accept(words);
    } else if (name.isPresent()) {
      throw new CliException(Cloudy.WRONG_USE, "--name requires an invitation.");
    } else {
      dial();
    }
  }

  private void accept(String invitation) {
    ObjectNode body = Json.object().put("invitation", invitation);
    name.ifPresent(it -> body.put("name", it));
    try {
      JsonNode answer = cloudy.client().post("/v1/agent/join", body);
      String community = Printable.of(answer.path("community").asText());
      cloudy.print(
          answer,
          "The agent restarts and joins %s as %s. See the neighbours with: cloudy members"
              .formatted(
                  community.isEmpty() ? "the community" : community,
                  Printable.of(answer.path("name").asText())));
    } catch (CliException e) {
      if (e.is("exists")) {
        cloudy.err().println("Repeat this with --name NAME; the invitation is still valid.");
      }
      throw e;
    }
  }

  private void dial() {
    ObjectNode body = Json.object().put("ignore_old_events", ignoreOldEvents);
    addresses.forEach(body.putArray("addresses")::add);
    JsonNode answer = cloudy.client().post("/v1/join", body);
    cloudy.print(
        answer, "Joined " + answer.path("joined").asInt() + " of " + addresses.size() + ".");
  }
}
