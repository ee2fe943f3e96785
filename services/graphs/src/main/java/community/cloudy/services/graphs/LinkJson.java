package community.cloudy.services.graphs;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.services.graphs.incident.Incident;
import community.cloudy.services.graphs.link.Link;
import community.cloudy.services.graphs.link.Spell;
import community.cloudy.services.graphs.link.Spells;
import community.cloudy.services.graphs.link.Trouble;
import community.cloudy.services.graphs.model.Device;
import community.cloudy.services.graphs.settings.LimitsSettings;
import community.cloudy.services.spi.json.RecordJson;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Links as the API tells of them. */
final class LinkJson {
  /** Of so many links the files are read for when their troubles began. */
  private static final int MOST_SPELLS = 200;

  private LinkJson() {}

  /**
   * Returns the links of all devices, or of those at a node.
   *
   * @param node its id; empty for all
   * @param id that of one device; empty for all
   * @param most how many are told
   */
  static ObjectNode links(Graphs graphs, String node, String id, int most) {
    List<Device> devices =
        graphs.watch().inventory().all().stream()
            .filter(device -> node.isEmpty() || device.node().equals(node))
            .filter(device -> id.isEmpty() || device.id().equals(id))
            .toList();
    LimitsSettings limits = graphs.settings().limits();
    List<Link> links = graphs.links().of(devices);
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("count", links.size());
    json.put("troubled", links.stream().filter(link -> !link.troubles().isEmpty()).count());
    ArrayNode list = json.putArray("links");
    Spells spells = graphs.spells();
    for (Link link : links.subList(0, Math.min(most, links.size()))) {
      ObjectNode one = link(link, limits);
      if (list.size() < MOST_SPELLS) {
        spells(one, link, spells, graphs.judging().incidents().outage(link));
      }
      list.add(one);
    }
    return json;
  }

  private static void spells(ObjectNode json, Link link, Spells spells, Optional<Incident> outage) {
    outage.flatMap(Incident::behind).ifPresent(cause -> json.put("behind", cause));
    for (Trouble trouble : link.troubles()) {
      Optional<Instant> logged =
          outage.filter(it -> it.trouble() == trouble).map(it -> Instant.ofEpochSecond(it.from()));
      spells
          .of(link, trouble)
          .map(spell -> logged.map(spell::near).orElse(spell))
          .or(() -> logged.map(since -> new Spell(since, 1)))
          .map(RecordJson::of)
          .ifPresent(
              spell -> json.withObjectProperty("spells").set(RecordJson.word(trouble), spell));
    }
  }

  private static ObjectNode link(Link link, LimitsSettings limits) {
    ObjectNode json =
        JsonNodeFactory.instance
            .objectNode()
            .put("device", link.device().id())
            .put("title", link.device().title())
            .put("node", link.device().node());
    link.port()
        .ifPresent(
            port ->
                json.put("port", port.number())
                    .put("name", link.name())
                    .put("alias", port.title()));
    GraphJson.measured(json, link.now());
    GraphJson.known(json, "load", link.load());
    GraphJson.known(json, "usual_in", link.habit().in());
    GraphJson.known(json, "usual_out", link.habit().out());
    if (link.habit().fade() >= limits.fade()) {
      json.put("fade", link.habit().fade()).put("fade_days", link.habit().days());
      link.now()
          .wireless()
          .map(radio -> link.habit().daysLeft(radio.signal(), limits.signal()))
          .ifPresent(days -> GraphJson.known(json, "days_left", days));
    }
    ArrayNode troubles = json.putArray("troubles");
    link.troubles().forEach(trouble -> troubles.add(trouble.name().toLowerCase(Locale.ROOT)));
    return json;
  }
}
