package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.services.spi.cli.Table;
import community.cloudy.services.spi.json.Json;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows and changes whose key each node's name belongs to. */
@Command(
    name = "trust",
    description = {
      "Shows the key pinned for each node name (trust on first use).",
      "Another key that claims a name is refused until you accept it, as after a node was"
          + " reinstalled. Ask its owner for the fingerprint first."
    })
final class TrustCommand implements Runnable {
  private static final String PATH = "/v1/trust";

  private final Cloudy cloudy;

  TrustCommand(Cloudy cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    JsonNode answer = cloudy.client().get(PATH);
    Table table = cloudy.table(answer, "NODE", "TRUSTED", "KEY", "CLAIMED BY");
    for (JsonNode node : answer.path("nodes")) {
      String trusted = node.path("trusted").asBoolean() ? "yes" : "first seen";
      table.add(
          node.path("node").asText(),
          node.path("revoked").asBoolean() ? "revoked" : trusted,
          node.path("key_fingerprint").asText(),
          node.path("claimed_fingerprint").asText());
    }
    table.print();
  }

  /** Gives a name to the key that claims it. */
  @Command(name = "accept", description = "Accepts a new key for a node's name.")
  void accept(
      @Parameters(paramLabel = "NODE", description = "The node's name.") String node,
      @Parameters(
              paramLabel = "FINGERPRINT",
              description = "The key's fingerprint, 64 hexadecimal digits.")
          String fingerprint) {
    String offer =
        cloudy
            .client()
            .get(PATH)
            .path("nodes")
            .valueStream()
            .filter(it -> it.path("node").asText().equals(node) && !it.path("agreements").isEmpty())
            .map(TrustCommand::offerToEnd)
            .collect(Collectors.joining());
    JsonNode answer =
        cloudy
            .client()
            .post(PATH, Json.object().put("node", node).put("key_fingerprint", fingerprint));
    cloudy.print(
        answer, "The name " + node + " now belongs to the key " + fingerprint + "." + offer);
  }

  private static String offerToEnd(JsonNode former) {
    return " Its old key still has agreements (%s). Unless its owner needs them for a restore, end them: cloudy agreements end %s"
        .formatted(
            former
                .path("agreements")
                .valueStream()
                .map(JsonNode::asText)
                .collect(Collectors.joining(", ")),
            former.path("key_fingerprint").asText());
  }
}
