package community.cloudy.agent.peers;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.peer.PeerClient;
import community.cloudy.services.spi.peer.PeerRequest;
import community.cloudy.services.spi.peer.PeerResponse;
import community.cloudy.services.spi.web.Exchange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Function;

/** JSON over the node's own routes at the peer port. */
record NodeCalls(PeerClient client) {
  private static final int MOST = 64 * 1024;

  /** Low, because each of the peer port's many threads may hold as many. */
  private static final int MOST_VALUES = 2000;

  static JsonNode read(String text) {
    return Json.read(text.getBytes(StandardCharsets.UTF_8), MOST_VALUES);
  }

  static void answer(Exchange exchange, JsonNode json) throws IOException {
    exchange.answer(200, "application/json", Json.write(json));
  }

  /**
   * Calls a node. {@code reader} throws {@code IllegalArgumentException} for a malformed answer.
   */
  <T> T post(String node, String path, JsonNode body, Function<JsonNode, T> reader)
      throws IOException {
    PeerRequest request =
        PeerRequest.of("POST", path).withContent(Json.write(body)).within(Duration.ofSeconds(20));
    try (PeerResponse response = client.call(node, request).requireOk()) {
      return reader.apply(read(response.text(MOST)));
    } catch (IllegalArgumentException e) {
      throw new IOException("it does not answer as a node does", e);
    }
  }
}
