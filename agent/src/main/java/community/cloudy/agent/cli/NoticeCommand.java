package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.services.spi.cli.Table;
import community.cloudy.services.spi.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the community's notices, and puts up this node's. */
@Command(
    name = "notice",
    description = "Lists the notices shown on every dashboard and public page.",
    synopsisSubcommandLabel = "[post|rm]")
final class NoticeCommand implements Runnable {
  private static final String PATH = "/v1/notices";

  private final Cloudy cloudy;

  NoticeCommand(Cloudy cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    show(cloudy.client().get(PATH));
  }

  private void show(JsonNode answer) {
    Table table = cloudy.table(answer, "NODE", "UNTIL", "NOTICE");
    for (JsonNode one : answer.path("notices")) {
      table.add(one.path("node").asText(), one.path("until").asText(), one.path("text").asText());
    }
    table.print();
  }

  @Command(name = "post", description = "Posts this node's notice, replacing the previous one.")
  void post(
      @Parameters(paramLabel = "TEXT", description = "200 characters at most.") String text,
      @Option(
              names = "--valid",
              paramLabel = "TIME",
              defaultValue = "24h",
              description = "The validity period, 1m to 30d (default: 24h).")
          String valid) {
    show(cloudy.client().post(PATH, Json.object().put("text", text).put("valid", valid)));
  }

  @Command(name = "rm", description = "Removes this node's notice.")
  void remove() {
    cloudy.print(cloudy.client().delete(PATH), "This node has no notice now.");
  }
}
