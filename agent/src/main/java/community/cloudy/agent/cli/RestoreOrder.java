package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The order in which stacks come back on a new box. A restore keeps a host folder that has files,
 * so the stack that saved {@code /data} must come before one that uses only {@code /data/media}.
 */
final class RestoreOrder {
  private RestoreOrder() {}

  /**
   * Sorts stacks by their backups, as the API describes those; the order stays where it does not
   * matter.
   */
  static <T> List<T> of(List<T> stacks, Function<T, JsonNode> backup) {
    Map<T, JsonNode> left = new LinkedHashMap<>();
    stacks.forEach(it -> left.put(it, backup.apply(it)));
    List<T> sorted = new ArrayList<>();
    while (!left.isEmpty()) {
      T next =
          left.entrySet().stream()
              .min(
                  Comparator.comparingLong(
                      one ->
                          left.values().stream()
                              .filter(other -> waitsFor(one.getValue(), other))
                              .count()))
              .orElseThrow()
              .getKey();
      left.remove(next);
      sorted.add(next);
    }
    return sorted;
  }

  private static boolean waitsFor(JsonNode inner, JsonNode outer) {
    return Stream.concat(saved(inner), leftOut(inner))
        .anyMatch(
            part -> !inner.equals(outer) && saved(outer).anyMatch(it -> part.startsWith(it + "/")));
  }

  private static Stream<String> saved(JsonNode backup) {
    return backup.path("data").findValuesAsText("shared").stream().filter(it -> !it.isEmpty());
  }

  private static Stream<String> leftOut(JsonNode backup) {
    return backup.path("left_out").findValuesAsText("place").stream();
  }
}
