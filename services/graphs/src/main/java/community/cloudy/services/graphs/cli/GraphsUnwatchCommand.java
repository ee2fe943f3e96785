package community.cloudy.services.graphs.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.services.spi.cli.CliException;
import community.cloudy.services.spi.cli.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Undoes {@link GraphsAddCommand}. */
@Command(
    name = "unwatch",
    description = "Removes a device from the configuration. Its history is kept.")
final class GraphsUnwatchCommand implements Runnable {
  private final Terminal cloudy;

  @Parameters(paramLabel = "DEVICE", description = "The device's id.")
  private String id = "";

  GraphsUnwatchCommand(Terminal cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    ObjectNode wanted = (ObjectNode) cloudy.client().get(GraphsAddCommand.CONFIG).deepCopy();
    ArrayNode devices = wanted.withArray("/devices");
    int before = devices.size();
    devices.removeIf(device -> device.path("id").asText().equals(id));
    if (devices.size() == before) {
      throw new CliException(
          Terminal.FAILED,
          "The configuration has no such device. If it comes from a list, remove it there.");
    }
    cloudy.print(
        cloudy.client().put(GraphsAddCommand.CONFIG, wanted),
        "Removed %s. To delete its history: cloudy graphs forget %<s".formatted(id));
  }
}
