package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.Printable;
import community.cloudy.services.spi.cli.RequestPath;
import community.cloudy.services.spi.cli.Table;
import community.cloudy.services.spi.json.Json;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lets new nodes into the community. */
@Command(
    name = "invite",
    description = {
      "Invites one new node, and prints the command for its owner to run.",
      "Whoever has the code gets the gossip key: send it as you would a password."
    })
final class InviteCommand implements Runnable {
  private static final String PATH = "/v1/invitations";

  private final Cloudy cloudy;

  @Option(
      names = "--valid",
      paramLabel = "TIME",
      description = "The validity period, 1m to 30d (default: 24h).")
  private Optional<String> valid = Optional.empty();

  InviteCommand(Cloudy cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    ObjectNode body = Json.object();
    valid.ifPresent(time -> body.put("valid", time));
    JsonNode made = cloudy.client().post(PATH, body);
    if (cloudy.wantsJson()) {
      cloudy.printJson(made);
      return;
    }
    cloudy
        .out()
        .printf(
            "On the new box, run this (valid once, until %s):%n%n  cloudy setup"
                + " --invitation %s%n%nIf that box is already set up, enter the code in its"
                + " dashboard, or use cloudy join.%n",
            Printable.of(made.path("expires").asText()), Printable.of(made.path("code").asText()));
  }

  @Command(name = "list", aliases = "ls", description = "Lists the open invitations.")
  void list() {
    JsonNode answer = cloudy.client().get(PATH);
    Table table = cloudy.table(answer, "ID", "EXPIRES", "GUEST");
    for (JsonNode one : answer.path("invitations")) {
      table.add(
          one.path("id").asText(), one.path("expires").asText(), one.path("guest").asText("-"));
    }
    table.print();
  }

  @Command(name = "withdraw", aliases = "rm", description = "Withdraws an invitation.")
  void withdraw(
      @Parameters(paramLabel = "ID", description = "The id from cloudy invite list.") String id) {
    JsonNode answer = cloudy.client().delete(new RequestPath(PATH).at(id).toString());
    cloudy.print(answer, "Withdrew the invitation " + id + ".");
  }
}
