package community.cloudy.containers.stores;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.Mappers;
import community.cloudy.containers.apps.AppCard;
import community.cloudy.containers.apps.AppId;
import community.cloudy.containers.apps.Language;
import community.cloudy.containers.apps.Words;
import community.cloudy.containers.policy.Grant;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A store on this node.
 *
 * @param source where it came from, as a person gave it
 * @param format of which it is
 * @param mark what tells this state of it from others
 * @param fetched when this state of it came
 * @param cards what lists tell of its apps
 * @param leftOut apps that could not be read
 */
public record KeptStore(
    String name,
    String source,
    String format,
    String mark,
    Instant fetched,
    List<AppCard> cards,
    List<StoreReading.LeftOut> leftOut) {
  private static final ObjectMapper JSON = Mappers.STRICT;

  /** Copies the lists. */
  public KeptStore {
    cards = List.copyOf(cards);
    leftOut = List.copyOf(leftOut);
  }

  byte[] write() throws java.io.IOException {
    ObjectNode json =
        JSON.createObjectNode()
            .put("name", name)
            .put("source", source)
            .put("format", format)
            .put("mark", mark)
            .put("fetched", fetched.toString());
    ArrayNode apps = json.putArray("apps");
    cards.forEach(card -> write(card, apps.addObject()));
    ArrayNode left = json.putArray("left_out");
    leftOut.forEach(one -> left.addObject().put("app", one.app()).put("reason", one.reason()));
    return JSON.writeValueAsBytes(json);
  }

  private static void write(AppCard card, ObjectNode json) {
    json.put("id", card.id().value())
        .put("version", card.version())
        .put("category", card.category())
        .put("memory", card.memory())
        .put("disk", card.disk())
        .put("multi_instance", card.multiInstance())
        .put("icon", card.icon());
    card.title().texts().forEach((in, text) -> json.withObject("/title").put(in.code(), text));
    card.tagline().texts().forEach((in, text) -> json.withObject("/tagline").put(in.code(), text));
    card.architectures().forEach(json.putArray("architectures")::add);
    ArrayNode asks = json.putArray("asks");
    card.asks().forEach(grant -> asks.add(grant.toString()));
  }

  static KeptStore read(byte[] text) throws java.io.IOException {
    JsonNode json = JSON.readTree(text);
    String name = json.path("name").asText();
    List<AppCard> cards = new ArrayList<>();
    json.path("apps").forEach(app -> cards.add(card(name, app)));
    List<StoreReading.LeftOut> leftOut = new ArrayList<>();
    json.path("left_out")
        .forEach(
            one ->
                leftOut.add(
                    new StoreReading.LeftOut(
                        one.path("app").asText(), one.path("reason").asText())));
    return new KeptStore(
        name,
        json.path("source").asText(),
        json.path("format").asText(),
        json.path("mark").asText(),
        Instant.parse(json.path("fetched").asText()),
        cards,
        leftOut);
  }

  private static AppCard card(String store, JsonNode json) {
    return new AppCard(
        store,
        new AppId(json.path("id").asText()),
        json.path("version").asText(),
        words(json.path("title")),
        words(json.path("tagline")),
        json.path("category").asText(),
        Set.copyOf(new HashSet<>(texts(json.path("architectures")))),
        json.path("memory").asLong(),
        json.path("disk").asLong(),
        json.path("multi_instance").asBoolean(),
        json.path("icon").asBoolean(),
        texts(json.path("asks")).stream().map(Grant::parse).toList());
  }

  private static Words words(JsonNode json) {
    Map<Language, String> texts = new EnumMap<>(Language.class);
    json.properties()
        .forEach(
            text ->
                Language.of(text.getKey())
                    .ifPresent(language -> texts.put(language, text.getValue().asText())));
    return new Words(texts);
  }

  private static List<String> texts(JsonNode json) {
    List<String> texts = new ArrayList<>();
    json.forEach(text -> texts.add(text.asText()));
    return texts;
  }
}
