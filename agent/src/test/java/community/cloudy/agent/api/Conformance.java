package community.cloudy.agent.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.dialect.Dialects;
import com.networknt.schema.keyword.NonValidationKeyword;
import community.cloudy.agent.api.call.PathTemplate;
import community.cloudy.services.spi.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * Fails a test whose agent answers otherwise than the API's document says: with another status,
 * media type or shape, or with a field that is not described. The tests' clients call it.
 */
public final class Conformance {
  /** A longer answer repeats its entries, and would cost seconds. */
  private static final int LONGEST = 256 * 1024;

  private static final SchemaRegistry REGISTRY =
      SchemaRegistry.withDefaultDialect(
          Dialect.builder(Dialects.getDraft202012())
              .keyword(new NonValidationKeyword("components"))
              .build());
  private static final JsonNode DOCUMENT = closed(ApiDocument.current());
  private static final List<PathTemplate> PATHS =
      DOCUMENT
          .path("paths")
          .propertyStream()
          .map(path -> PathTemplate.of(path.getKey()))
          .sorted(Comparator.comparing(path -> path.names().size()))
          .toList();
  private static final Map<JsonNode, Schema> COMPILED = new ConcurrentHashMap<>();

  /** The schemas of jobs by their ids, as the operation that began each has it. */
  private static final Map<String, JsonNode> JOBS = new ConcurrentHashMap<>();

  private Conformance() {}

  /** The document leaves room for later versions' fields; this version has none of those. */
  private static JsonNode closed(JsonNode document) {
    for (JsonNode schema : document.at("/components/schemas")) {
      if (schema.has("properties")) {
        ((ObjectNode) schema).put("additionalProperties", false);
      }
    }
    return document;
  }

  /** Checks an answer to the JDK's client, and returns it. */
  public static HttpResponse<String> checked(HttpResponse<String> answer) {
    check(
        answer.request().method(),
        answer.uri().getRawPath(),
        answer.statusCode(),
        answer.headers().firstValue("Content-Type").orElse(""),
        answer.body());
    return answer;
  }

  /**
   * Checks an answer, unless the document has no such operation, as of a plug-in.
   *
   * @param target the path, with or without a query
   * @param body empty if it is not to be looked at
   */
  public static void check(
      String method, String target, int status, String contentType, String body) {
    String verb = method.toLowerCase(Locale.ROOT);
    Optional<String> path = template(verb, target);
    if (path.isEmpty() || status == 304) {
      return;
    }
    String name = method + " " + path.get();
    JsonNode answer =
        status >= 400
            ? DOCUMENT.at("/components/responses/Problem")
            : DOCUMENT.path("paths").path(path.get()).path(verb).at("/responses/" + status);
    String mediaType = contentType.replaceFirst(";.*", "");
    JsonNode schema = answer.path("content").path(mediaType).path("schema");
    if (schema.isMissingNode()) {
      throw new AssertionError(
          "The document does not describe %d %s of %s: %s"
              .formatted(status, mediaType, name, body));
    }
    boolean isJson = mediaType.endsWith("json");
    if (isJson && (body.isEmpty() || body.length() > LONGEST)) {
      return;
    } else if (isJson) {
      JsonNode json = Json.read(body.getBytes(StandardCharsets.UTF_8));
      if (status == 202) {
        JOBS.put(json.path("id").asText(), schema);
      }
      boolean isJob = status == 200 && path.get().equals("/v1/jobs/{id}");
      validate(name, isJob ? JOBS.getOrDefault(json.path("id").asText(), schema) : schema, json);
    }
    note(name + " " + status);
  }

  private static Optional<String> template(String verb, String target) {
    List<String> asked = PathTemplate.split(target.replaceFirst("\\?.*", ""));
    return PATHS.stream()
        .filter(path -> fits(path.segments(), asked))
        .map(PathTemplate::text)
        .filter(path -> DOCUMENT.path("paths").path(path).has(verb))
        .findFirst();
  }

  /** Unlike a route's, this match takes the wrong values that tests send. */
  private static boolean fits(List<String> template, List<String> path) {
    return template.size() == path.size()
        && IntStream.range(0, path.size())
            .allMatch(i -> template.get(i).startsWith("{") || template.get(i).equals(path.get(i)));
  }

  private static void validate(String name, JsonNode schema, JsonNode json) {
    List<?> errors = COMPILED.computeIfAbsent(schema, Conformance::compiled).validate(json);
    if (!errors.isEmpty()) {
      throw new AssertionError(
          "%s differs from the document: %s in %s".formatted(name, errors, json));
    }
  }

  private static Schema compiled(JsonNode schema) {
    return REGISTRY.getSchema(
        schema.<ObjectNode>deepCopy().<ObjectNode>set("components", DOCUMENT.path("components")));
  }

  /** Appends to the file that CLOUDY_VALIDATED names, to learn what the tests reach. */
  private static void note(String validated) {
    String file = System.getenv("CLOUDY_VALIDATED");
    if (file != null) {
      try {
        Files.writeString(
            Path.of(file), validated + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
