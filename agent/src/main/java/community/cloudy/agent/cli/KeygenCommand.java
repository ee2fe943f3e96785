package community.cloudy.agent.cli;

import community.cloudy.agent.setup.FirstConfig;
import community.cloudy.services.spi.json.Json;
import picocli.CommandLine.Command;

/** Makes a gossip key. */
@Command(name = "keygen", description = "Prints a new gossip key: 32 random bytes in base64.")
final class KeygenCommand implements Runnable {
  private final Cloudy cloudy;

  KeygenCommand(Cloudy cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    String key = FirstConfig.newKey();
    cloudy.print(Json.object().put("key", key), key);
  }
}
