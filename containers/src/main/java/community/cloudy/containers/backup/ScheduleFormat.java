package community.cloudy.containers.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.Mappers;
import community.cloudy.containers.backup.Schedules.Entry;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The JSON of {@link Schedules#FILE}. */
final class ScheduleFormat {
  /** What releases without {@code gave_up} stored instead. It must not follow the phrase. */
  private static final String RELEASED_GAVE_UP =
      "The node went down during this backup three times.";

  private ScheduleFormat() {}

  /** A schedule, and how often its backup was begun and has not ended. */
  record Stored(Entry entry, int attempts) {}

  static List<Stored> parse(JsonNode root) {
    List<Stored> all = new ArrayList<>();
    for (Map.Entry<String, JsonNode> field : root.properties()) {
      JsonNode node = field.getValue();
      Schedule schedule =
          new Schedule(
              field.getKey(),
              text(node, "day").map(day -> DayOfWeek.valueOf(day.toUpperCase(Locale.ROOT))),
              LocalTime.parse(node.path("at").asText()),
              Instant.parse(node.path("since").asText()),
              new Retention(
                  node.path("daily").asInt(),
                  node.path("weekly").asInt(),
                  node.path("monthly").asInt()));
      Entry entry =
          new Entry(
              schedule,
              text(node, "last").map(Instant::parse),
              node.path("problem").asText(),
              node.path("by_itself").asBoolean(),
              node.path("gave_up").asBoolean()
                  || node.path("problem").asText().startsWith(RELEASED_GAVE_UP));
      all.add(new Stored(entry, node.path("attempts").asInt()));
    }
    return all;
  }

  private static Optional<String> text(JsonNode node, String key) {
    return Optional.ofNullable(node.get(key)).map(JsonNode::asText);
  }

  static ObjectNode json(Map<String, Entry> entries, Map<String, Integer> attempts) {
    ObjectNode root = Mappers.STRICT.createObjectNode();
    entries.forEach(
        (stack, entry) -> {
          Schedule schedule = entry.schedule();
          ObjectNode node = root.putObject(stack).put("at", schedule.at().toString());
          schedule.day().ifPresent(day -> node.put("day", day.name().toLowerCase(Locale.ROOT)));
          node.put("since", schedule.since().toString());
          entry.last().ifPresent(last -> node.put("last", last.toString()));
          node.put("problem", entry.problem());
          node.put("daily", schedule.retention().daily());
          node.put("weekly", schedule.retention().weekly());
          node.put("monthly", schedule.retention().monthly());
          node.put("by_itself", entry.byItself());
          if (entry.gaveUp()) {
            node.put("gave_up", true);
          }
          if (attempts.containsKey(stack)) {
            node.put("attempts", attempts.get(stack));
          }
        });
    return root;
  }
}
