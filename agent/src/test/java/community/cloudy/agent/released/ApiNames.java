package community.cloudy.agent.released;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The names that a client of the API writes and reads, of its OpenAPI description: operations
 * ({@code GET /v1/jobs}), their parameters ({@code ?wait}), what a request ({@code >}) and an
 * answer ({@code <}) hold, and what a request {@value #NEEDS}.
 */
final class ApiNames {
  /** Stands before what must be there, so that it can be told from what may. */
  static final String NEEDS = " needs ";

  private final JsonNode description;
  private final SortedSet<String> names = new TreeSet<>();

  private ApiNames(JsonNode description) {
    this.description = description;
  }

  static SortedSet<String> of(JsonNode description) {
    ApiNames api = new ApiNames(description);
    for (var path : description.path("paths").properties()) {
      for (var operation : path.getValue().properties()) {
        api.operation(
            operation.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey(),
            operation.getValue());
      }
    }
    return api.names;
  }

  private void operation(String name, JsonNode operation) {
    names.add(name);
    for (JsonNode one : operation.path("parameters")) {
      JsonNode parameter = resolved(one);
      names.add(name + " ?" + parameter.path("name").asText());
      if (parameter.path("required").asBoolean()) {
        names.add(name + NEEDS + "?" + parameter.path("name").asText());
      }
    }
    for (JsonNode content : resolved(operation.path("requestBody")).path("content")) {
      schema(name + " >", content.path("schema"), true, Set.of());
    }
    for (var answer : operation.path("responses").properties()) {
      if (answer.getKey().startsWith("2")) {
        names.add(name + " " + answer.getKey());
        for (JsonNode content : resolved(answer.getValue()).path("content")) {
          schema(name + " <", content.path("schema"), false, Set.of());
        }
      }
    }
  }

  private void schema(String at, JsonNode written, boolean request, Set<String> above) {
    String reference = written.path("$ref").asText();
    if (above.contains(reference)) {
      return;
    }
    Set<String> within = new HashSet<>(above);
    if (!reference.isEmpty()) {
      within.add(reference);
    }
    names.add(at);
    JsonNode schema = resolved(written);
    for (String choice : Set.of("allOf", "anyOf", "oneOf")) {
      schema.path(choice).forEach(one -> schema(at, one, request, within));
    }
    if (schema.has("items")) {
      schema(at + "[]", schema.path("items"), request, within);
    }
    if (schema.path("additionalProperties").isObject()) {
      schema(at + " *", schema.path("additionalProperties"), request, within);
    }
    for (var property : schema.path("properties").properties()) {
      // Of what a request may repeat from an answer, nothing is needed.
      boolean isRead = request && !property.getValue().path("readOnly").asBoolean();
      schema(at + " " + property.getKey(), property.getValue(), isRead, within);
    }
    if (request) {
      schema.path("required").forEach(one -> names.add(at + NEEDS + one.asText()));
    }
  }

  private JsonNode resolved(JsonNode node) {
    JsonNode found = node;
    while (found.has("$ref")) {
      found = description.at(found.path("$ref").asText().substring(1));
    }
    return found;
  }
}
