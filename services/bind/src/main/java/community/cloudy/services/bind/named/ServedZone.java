package community.cloudy.services.bind.named;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import community.cloudy.base.Mappers;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A zone that named answers for, whoever told it to.
 *
 * @param view {@code internal} or {@code external}
 * @param type {@code primary}, {@code secondary}, …
 * @param serial of what it has; empty if it could not load the zone
 * @param expires when a secondary zone is dropped unless its primary answers
 * @param refresh when its primary is asked next
 */
public record ServedZone(
    String name,
    String view,
    String type,
    Optional<Long> serial,
    Optional<Instant> expires,
    Optional<Instant> refresh) {
  private static final ObjectMapper JSON = Mappers.STRICT;
  private static final Set<String> VIEWS = Set.of("internal", "external");

  /**
   * Asks named for all of them, without those of its own that answer for nobody's addresses.
   *
   * @param port of its statistics
   * @return none where named was built without JSON
   * @throws IOException if it does not answer
   */
  public static List<ServedZone> read(int port) throws IOException {
    try {
      return of(JSON.readTree(Statistics.get(port, "/json/v1/zones")));
    } catch (FileNotFoundException e) {
      return List.of();
    }
  }

  private static List<ServedZone> of(JsonNode answer) {
    List<ServedZone> zones = new ArrayList<>();
    for (String view : VIEWS) {
      for (JsonNode zone : answer.path("views").path(view).path("zones")) {
        String type = zone.path("type").asText();
        if (!type.equals("builtin")) {
          Optional<Long> serial =
              Optional.of(zone.path("serial")).filter(JsonNode::isNumber).map(JsonNode::asLong);
          zones.add(
              new ServedZone(
                  zone.path("name").asText(),
                  view,
                  type,
                  serial,
                  Optional.ofNullable(zone.path("expires").textValue()).map(Instant::parse),
                  Optional.ofNullable(zone.path("refresh").textValue()).map(Instant::parse)));
        }
      }
    }
    return zones;
  }

  /** Tells whether named has its data. */
  public boolean isLoaded() {
    return serial.filter(it -> it >= 0).isPresent();
  }
}
