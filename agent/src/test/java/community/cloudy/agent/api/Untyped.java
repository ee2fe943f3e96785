package community.cloudy.agent.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Finds where an OpenAPI document leaves a client without a type. */
final class Untyped {
  private final List<String> places = new ArrayList<>();

  private Untyped() {}

  /** Returns places such as {@code GET /v1/jobs 200} and {@code Job.result}. */
  static List<String> in(JsonNode document) {
    Untyped found = new Untyped();
    for (var path : document.path("paths").properties()) {
      for (var operation : path.getValue().properties()) {
        found.operation(
            operation.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey(),
            operation.getValue());
      }
    }
    document
        .at("/components/schemas")
        .properties()
        .forEach(it -> found.schema(it.getKey(), it.getValue()));
    return found.places;
  }

  private void operation(String name, JsonNode operation) {
    if (operation.has("requestBody")) {
      content(name + " request", operation.path("requestBody"));
    }
    for (var answer : operation.path("responses").properties()) {
      if (answer.getKey().startsWith("2")) {
        content(name + " " + answer.getKey(), answer.getValue());
      }
    }
  }

  private void content(String at, JsonNode body) {
    if (body.path("content").isEmpty()) {
      places.add(at);
    }
    for (JsonNode kind : body.path("content")) {
      if (at.endsWith(" 202") && kind.at("/schema/$ref").asText().endsWith("/Job")) {
        places.add(at + " result");
      }
      schema(at, kind.path("schema"));
    }
  }

  private void schema(String at, JsonNode schema) {
    boolean isObject = schema.path("type").asText().equals("object");
    boolean isTyped =
        isObject
            ? schema.has("properties") || schema.has("additionalProperties")
            : List.of("type", "$ref", "allOf", "anyOf").stream().anyMatch(schema::has);
    if (!isTyped) {
      places.add(at);
    }
    schema
        .path("properties")
        .properties()
        .forEach(it -> schema(at + "." + it.getKey(), it.getValue()));
    schema.path("allOf").forEach(it -> schema(at, it));
    schema.path("anyOf").forEach(it -> schema(at, it));
    if (schema.has("items")) {
      schema(at + "[]", schema.path("items"));
    }
    if (schema.path("additionalProperties").isObject()) {
      schema(at + ".*", schema.path("additionalProperties"));
    }
  }
}
