package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.services.spi.cli.FollowedJob;
import community.cloudy.services.spi.cli.Table;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.settings.Size;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists and removes images. */
@Command(
    name = "images",
    description = "Lists local images.",
    synopsisSubcommandLabel = "[rm|prune|shared]")
final class ImagesCommand implements Runnable {
  private static final String PATH = "/v1/images";

  private final Cloudy cloudy;

  ImagesCommand(Cloudy cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    JsonNode answer = cloudy.client().get(PATH);
    Table table = cloudy.table(answer, "IMAGE", "ID", "SIZE", "CREATED");
    for (JsonNode image : answer.path("images")) {
      String id = image.path("id").asText().replaceFirst("^sha256:", "");
      table.add(
          image.path("tags").path(0).asText("-"),
          id.substring(0, Math.min(12, id.length())),
          Size.text(image.path("size").asLong()),
          image.path("created").asText());
    }
    table.print();
  }

  @Command(
      name = "rm",
      aliases = "remove",
      description = "Removes an image's tag, and the image with its last tag.")
  void remove(
      @Parameters(paramLabel = "IMAGE", description = "The image's name or id.") String image,
      @Option(
              names = {"-f", "--force"},
              description = "Removes it even if a stopped container uses it.")
          boolean force) {
    cloudy.print(
        cloudy.client().delete(PATH, Json.object().put("image", image).put("force", force)),
        "Removed " + image + ".");
  }

  @Command(
      name = "prune",
      description =
          "Removes unused images that were pulled from registries; never removes volumes.")
  void prune(
      @Option(
              names = "--days",
              paramLabel = "N",
              defaultValue = "30",
              description = "The minimum number of days unused (default: ${DEFAULT-VALUE}).")
          int days) {
    JsonNode job =
        new FollowedJob(cloudy)
            .await(cloudy.client().post(PATH + "/prune", Json.object().put("unused_for", days)));
    JsonNode result = job.path("result");
    cloudy.print(
        job,
        "Removed %d images, %s."
            .formatted(result.path("images").size(), Size.text(result.path("bytes").asLong())));
  }
}
