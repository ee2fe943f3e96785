package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.services.spi.cli.FollowedJob;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.settings.Size;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Gets an image. */
@Command(name = "pull", description = "Pulls an image.")
final class PullCommand implements Runnable {
  private final Cloudy cloudy;

  @Parameters(
      paramLabel = "IMAGE",
      description = "The image, such as 10.1.2.3:5000/garden/site:1.2.")
  private String image = "";

  @Option(names = "--force", description = "Pulls even if the disk is nearly full.")
  private boolean force;

  PullCommand(Cloudy cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    ObjectNode body = Json.object().put("image", image).put("force", force);
    JsonNode job = new FollowedJob(cloudy).await(cloudy.client().post("/v1/images", body));
    cloudy.print(
        job, "Got " + image + ", " + Size.text(job.path("result").path("size").asLong()) + ".");
  }
}
