package community.cloudy.services.graphs.cli;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.services.spi.cli.Pages;
import community.cloudy.services.spi.cli.RequestPath;
import community.cloudy.services.spi.cli.Table;
import community.cloudy.services.spi.cli.Terminal;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows the log of outages. */
@Command(name = "outages", description = "Lists device and link outages, newest first.")
final class GraphsOutagesCommand implements Runnable {
  private static final int UNPAGED = 200;

  private final Terminal cloudy;

  @Parameters(
      paramLabel = "DEVICE",
      arity = "0..1",
      description = "Filters by device, including outages caused by another.")
  private Optional<String> id = Optional.empty();

  GraphsOutagesCommand(Terminal cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    RequestPath path =
        new RequestPath(GraphsCommand.PATH + "/outages").with("device", id.stream().toList());
    JsonNode answer = Pages.all(cloudy.client(), path.toString(), "outages", UNPAGED);
    Table table = cloudy.table(answer, "DEVICE", "PORT", "FROM", "TO", "");
    for (JsonNode outage : answer.path("outages")) {
      int behind = outage.path("behind").asInt();
      table.add(
          outage.path("device").asText("all"),
          outage.path("name").asText(),
          GraphsCommand.when(outage.path("from")),
          outage.has("to") ? GraphsCommand.when(outage.path("to")) : "still down",
          outage.has("cause")
              ? "behind " + outage.path("cause").asText()
              : behind > 0 ? behind + " behind it" : "");
    }
    table.print();
  }
}
