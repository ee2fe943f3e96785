package community.cloudy.agent.alerts;

import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.services.spi.json.Json;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One message.
 *
 * @param node of which it tells
 * @param begun what stopped working, by name, each with a sentence
 * @param over what works again, by name
 */
public record Alert(String node, SortedMap<String, String> begun, SortedSet<String> over) {
  /** Returns the whole of it on one line. */
  String title() {
    String names =
        Stream.concat(begun.keySet().stream(), over.stream().map(name -> name + " works again"))
            .limit(3)
            .collect(Collectors.joining(", "));
    int more = begun.size() + over.size() - 3;
    return node + ": " + names + (more > 0 ? " and " + more + " more" : "");
  }

  String text() {
    return Stream.concat(
            begun.entrySet().stream().map(one -> one.getKey() + ": " + one.getValue()),
            over.stream().map(name -> name + " works again."))
        .collect(Collectors.joining("\n"));
  }

  /** Returns what webhooks get; chat programs show {@code text}. */
  ObjectNode json() {
    ObjectNode json =
        Json.object().put("text", title() + "\n" + text()).put("title", title()).put("node", node);
    ObjectNode problems = json.putObject("begun");
    begun.forEach(problems::put);
    over.forEach(json.putArray("over")::add);
    return json;
  }
}
