package community.cloudy.agent.cli;

import community.cloudy.services.spi.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Takes over containers that others made. */
@Command(
    name = "adopt",
    description = "Adopts containers created outside Cloudy, and keeps them running or stopped.")
final class AdoptCommand implements Runnable {
  private final Cloudy cloudy;

  @Mixin private NamedContainers containers = new NamedContainers();

  AdoptCommand(Cloudy cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    containers.post(cloudy, "adopt", Json.object(), "Adopted");
  }
}
