package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.services.spi.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Removes containers. */
@Command(name = "rm", description = "Removes containers and keeps their named volumes.")
final class RmCommand implements Runnable {
  private final Cloudy cloudy;

  @Option(
      names = {"-f", "--force"},
      description = "Kills running containers.")
  private boolean force;

  @Option(names = "--volumes", description = "Also removes anonymous volumes.")
  private boolean volumes;

  @Mixin private NamedContainers containers = new NamedContainers();

  RmCommand(Cloudy cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    ObjectNode body = Json.object().put("force", force).put("volumes", volumes);
    containers.each(
        name ->
            cloudy.print(
                cloudy.client().delete(NamedContainers.path(name), body), "Removed " + name + "."));
  }
}
