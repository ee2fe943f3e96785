package community.cloudy.agent.events;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.json.Json;
import java.nio.charset.StandardCharsets;
import java.time.Instant;

/**
 * Something that happened.
 *
 * @param id its place in the log
 * @param type what it is about
 * @param json the whole of it, as the API tells it: a JSON object on one line
 */
public record Event(EventId id, EventType type, String json) {
  /** An event in JSON. */
  @Doc(name = "Event")
  public record Told(
      @Doc("Its place in the log of this run of the agent.") String id,
      @Doc("When this node learnt of it.") Instant time,
      EventType type,
      @Doc("The details, by its type.") ObjectNode data) {}

  /** Returns it as a record. */
  public Told told() {
    JsonNode all = Json.read(json.getBytes(StandardCharsets.UTF_8));
    return new Told(
        id.toString(),
        Instant.parse(all.path("time").asText()),
        type,
        (ObjectNode) all.path("data"));
  }

  /** Returns what {@link Told} says, without the means that reading records takes. */
  static ObjectNode told(EventId id, Instant time, EventType type, ObjectNode data) {
    ObjectNode told = Json.object().put("id", id.toString()).put("time", time.toString());
    return told.put("type", type.text()).set("data", data);
  }
}
