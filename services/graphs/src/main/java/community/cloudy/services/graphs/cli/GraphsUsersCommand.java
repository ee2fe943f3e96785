package community.cloudy.services.graphs.cli;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.services.spi.cli.CliException;
import community.cloudy.services.spi.cli.Table;
import community.cloudy.services.spi.cli.Terminal;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows who fills a link. */
@Command(
    name = "users",
    description = "Lists who uses a link: the stations and ports behind it, the busiest first.")
final class GraphsUsersCommand implements Runnable {
  private final Terminal cloudy;

  @Parameters(index = "0", paramLabel = "DEVICE", description = "Its id.")
  private String id = "";

  @Parameters(index = "1", paramLabel = "PORT", description = "The port's name or number.")
  private String port = "";

  GraphsUsersCommand(Terminal cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    JsonNode answer =
        cloudy.client().get(GraphsCommand.device(id) + "/ports/" + number() + "/users");
    Table table = cloudy.table(answer, "WHO", "AT", "IN", "OUT", "SIGNAL", "RATE");
    for (JsonNode station : answer.path("stations")) {
      String name = station.path("name").asText();
      table.add(
          name.isEmpty() ? station.path("hardware").asText() : name,
          station.path("device").asText(),
          GraphsCommand.rate(station.path("in")),
          GraphsCommand.rate(station.path("out")),
          GraphsCommand.signal(station),
          station.has("sent")
              ? GraphsCommand.figure(station.path("sent").asDouble()) + "bit/s"
              : "");
    }
    for (JsonNode other : answer.path("ports")) {
      table.add(
          other.path("to").asText(),
          other.path("device").asText() + " " + other.path("name").asText(),
          GraphsCommand.rate(other.path("in")),
          GraphsCommand.rate(other.path("out")),
          "",
          "");
    }
    table.print();
  }

  /** People know ports by their names. */
  private int number() {
    JsonNode ports = cloudy.client().get(GraphsCommand.device(id).toString()).path("ports");
    for (String field : List.of("port", "name")) {
      for (JsonNode one : ports) {
        if (one.path(field).asText().equalsIgnoreCase(port)) {
          return one.path("port").asInt();
        }
      }
    }
    throw new CliException(
        Terminal.FAILED, "No such port is measured. See which are: cloudy graphs show " + id);
  }
}
