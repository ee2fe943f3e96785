package community.cloudy.services.watch;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.services.spi.cli.RequestPath;
import community.cloudy.services.spi.cli.Table;
import community.cloudy.services.spi.cli.Terminal;
import community.cloudy.services.spi.json.Json;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Says who watches whom. */
@Command(
    name = "watch",
    description = "Lists this node's watchers, the nodes it watches, and pending requests.",
    synopsisSubcommandLabel = "[allow|refuse]")
final class WatchCommand implements Runnable {
  private static final String PATH = "/v1/modules/watch/nodes";
  private static final Map<String, String> WORDS =
      Map.of(
          "watches", "watches this node",
          "asked", "is asked to watch this node, and has not approved yet",
          "absent", "should watch this node, but is offline or has its watch module off",
          "asks", "asks to be watched",
          "watched", "is watched from here",
          "silent", "is watched from here, and not responding",
          "refused", "asks to be watched, and was refused");

  private final Terminal cloudy;

  WatchCommand(Terminal cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    JsonNode answer = cloudy.client().get(PATH);
    Table table = cloudy.table(answer, "NODE", "STATE");
    answer.path("watchers").forEach(one -> add(table, one, "answer"));
    answer.path("nodes").forEach(one -> add(table, one, "state"));
    table.print();
  }

  private static void add(Table table, JsonNode one, String field) {
    String word = one.path(field).asText();
    String delivery =
        switch (word.equals("watches") ? one.path("delivery").asText() : "") {
          case "failed" -> ", but cannot send you a message";
          case "untested" -> ", but has sent no test message";
          default -> "";
        };
    table.add(one.path("node").asText(), WORDS.getOrDefault(word, word) + delivery);
  }

  @Command(name = "allow", description = "Approves a node's request to be watched.")
  void allow(
      @Parameters(paramLabel = "NODE", description = "The node's name, as shown by cloudy members.")
          String node) {
    cloudy.print(
        cloudy.client().post(PATH, Json.object().put("node", node)), node + " is watched.");
  }

  @Command(name = "refuse", description = "Rejects a request, or stops watching a node.")
  void refuse(
      @Parameters(paramLabel = "NODE", description = "The node's name, as shown by cloudy members.")
          String node) {
    cloudy.print(
        cloudy.client().delete(new RequestPath(PATH).at(node).toString()),
        node + " is not watched.");
  }
}
