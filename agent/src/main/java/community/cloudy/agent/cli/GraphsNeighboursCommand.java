package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import picocli.CommandLine.Command;

/** Shows devices that the module graphs could watch. */
@Command(
    name = "neighbours",
    aliases = "neighbors",
    description = "Lists devices that are not watched, and that watched ones know by LLDP or CDP.")
final class GraphsNeighboursCommand implements Runnable {
  private final Cloudy cloudy;

  GraphsNeighboursCommand(Cloudy cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    JsonNode answer = cloudy.client().get(GraphsCommand.PATH + "/neighbours");
    if (cloudy.wantsJson()) {
      cloudy.printJson(answer);
      return;
    }
    Table table = new Table("NAME", "ADDRESS", "NEXT TO", "PORT");
    for (JsonNode one : answer.path("neighbours")) {
      table.add(
          one.path("name").asText(),
          one.path("address").asText(),
          one.path("device").asText(),
          one.path("port").asText());
    }
    table.print(cloudy.out());
  }
}
