package community.cloudy.services.graphs.cli;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.services.spi.cli.Terminal;
import picocli.CommandLine.Command;

/** Shows devices that the module graphs could watch. */
@Command(
    name = "neighbours",
    aliases = "neighbors",
    description = "Lists unmonitored devices discovered through LLDP or CDP.")
final class GraphsNeighboursCommand implements Runnable {
  private final Terminal cloudy;

  GraphsNeighboursCommand(Terminal cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    JsonNode answer = cloudy.client().get(GraphsCommand.PATH + "/neighbours");
    cloudy
        .table(answer, "NAME", "ADDRESS", "NEXT TO", "PORT")
        .addEach("neighbours", "name", "address", "device", "port")
        .print();
  }
}
