package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.services.spi.cli.Table;
import community.cloudy.services.spi.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows and changes the node's own tags. */
@Command(
    name = "tags",
    description = {
      "Shows or changes this node's tags.",
      "Changes last until the agent restarts; set gossip.tags to make them permanent."
    })
final class TagsCommand implements Runnable {
  private static final String PATH = "/v1/agent/tags";

  private final Cloudy cloudy;

  @Option(names = "--set", paramLabel = "KEY=VALUE", description = "May be repeated.")
  private Map<String, String> set = new LinkedHashMap<>();

  @Option(
      names = "--remove",
      paramLabel = "KEY",
      description = "Removed before --set applies. May be repeated.")
  private List<String> remove = new ArrayList<>();

  TagsCommand(Cloudy cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    JsonNode answer =
        set.isEmpty() && remove.isEmpty()
            ? cloudy.client().get(PATH)
            : cloudy.client().put(PATH, body());
    Table table = cloudy.table(answer, "TAG", "VALUE");
    answer
        .path("tags")
        .properties()
        .forEach(tag -> table.add(tag.getKey(), tag.getValue().asText()));
    table.print();
  }

  private ObjectNode body() {
    ObjectNode body = Json.object();
    set.forEach(body.putObject("set")::put);
    remove.forEach(body.putArray("remove")::add);
    return body;
  }
}
