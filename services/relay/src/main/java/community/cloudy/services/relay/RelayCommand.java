package community.cloudy.services.relay;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.services.spi.cli.RequestPath;
import community.cloudy.services.spi.cli.Table;
import community.cloudy.services.spi.cli.Terminal;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.settings.Size;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Says which names the relay leads to neighbours. */
@Command(
    name = "relay",
    description = "Lists the public names that this node relays, and pending requests.",
    synopsisSubcommandLabel = "[allow|refuse]")
final class RelayCommand implements Runnable {
  private static final String PATH = "/v1/modules/relay/names";

  private final Terminal cloudy;

  RelayCommand(Terminal cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    JsonNode answer = cloudy.client().get(PATH);
    Table table = cloudy.table(answer, "NAME", "NODE", "STATE", "THIS MONTH");
    for (JsonNode one : answer.path("names")) {
      table.add(
          one.path("name").asText(),
          one.path("node").asText(),
          one.path("state").asText(),
          Size.text(one.path("bytes").asLong()));
    }
    table.print();
  }

  @Command(name = "allow", description = "Approves a request to relay a name.")
  void allow(
      @Parameters(paramLabel = "NAME", description = "The public name, such as photos.example.org.")
          String name,
      @Option(
              names = "--node",
              paramLabel = "NODE",
              defaultValue = "",
              description = "The node, if several request the name.")
          String node) {
    cloudy.print(
        cloudy.client().post(PATH, Json.object().put("name", name).put("node", node)),
        name + " is now relayed to its node.");
  }

  @Command(
      name = "refuse",
      description = "Rejects a request, or stops relaying a name and closes its connections.")
  void refuse(
      @Parameters(paramLabel = "NAME", description = "The relayed domain name.") String name) {
    cloudy.print(
        cloudy.client().delete(new RequestPath(PATH).at(name).toString()),
        name + " is not relayed.");
  }
}
