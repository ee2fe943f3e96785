package community.cloudy.agent.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.agent.api.call.Route;
import community.cloudy.agent.events.EventType;
import community.cloudy.auth.Role;
import community.cloudy.services.spi.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Holds the published description and the route table to each other. */
final class OpenApiTest {
  /** Where the document cannot name fields, and why. */
  private static final Map<String, String> FREE_FORM =
      Map.of(
          "GET /openapi.json 200", "an OpenAPI document",
          "GET /v1/modules/{module}/schema 200", "a JSON Schema",
          "GET /v1/modules/{module}/config 200", "of any module, whose /schema describes it",
          "PUT /v1/modules/{module}/config request", "of any module, whose /schema describes it",
          "PUT /v1/modules/{module}/config 200", "of any module, whose /schema describes it",
          "ContainerDetail.host_config.*", "the engine's own keys, which differ by its version",
          "SupportBundle.config", "for people to read, with the settings of any module",
          "Job.result", "typed by the operation that began the job");

  @TempDir private Path folder;
  private ApiRig rig;
  private Routes routes;
  private JsonNode document;

  @BeforeEach
  void makeRoutes() throws IOException {
    rig = new ApiRig(folder);
    routes = rig.routes();
  }

  @AfterEach
  void stop() {
    rig.close();
  }

  private JsonNode document() throws Exception {
    if (document == null) {
      document = Json.read(OpenApi.answer(routes.all(), rig.node().modules()).body().array());
    }
    return document;
  }

  @Test
  void describesEveryRouteAndNoOther() throws Exception {
    Set<String> described = new TreeSet<>();
    document()
        .path("paths")
        .properties()
        .forEach(
            path ->
                path.getValue()
                    .fieldNames()
                    .forEachRemaining(
                        method ->
                            described.add(method.toUpperCase(Locale.ROOT) + " " + path.getKey())));

    assertThat(described)
        .isEqualTo(
            routes.all().stream()
                .map(route -> route.method() + " " + route.path().text())
                .collect(Collectors.toCollection(TreeSet::new)));
  }

  private Set<String> parameters(Route route, String in) throws Exception {
    Set<String> described = new TreeSet<>();
    for (JsonNode parameter :
        document().path("paths").path(route.path().text()).path(method(route)).path("parameters")) {
      if (parameter.path("in").asText().equals(in)) {
        described.add(parameter.path("name").asText());
      }
    }
    return described;
  }

  @Test
  void describesEveryParameterAndNoOther() throws Exception {
    for (Route route : routes.all()) {
      assertThat(parameters(route, "query"))
          .as(route.path().text())
          .isEqualTo(new TreeSet<>(route.parameters()));
      assertThat(parameters(route, "path"))
          .as(route.path().text())
          .isEqualTo(new TreeSet<>(route.path().names()));
    }
  }

  @Test
  void namesTheRoleOfEveryRoute() throws Exception {
    for (Route route : routes.all()) {
      JsonNode operation = document().path("paths").path(route.path().text()).path(method(route));
      assertThat(operation.path("x-cloudy-role").asText(""))
          .as(route.path().text())
          .isEqualTo(route.role().map(Role::word).orElse(""));
      assertThat(operation.has("security")).isEqualTo(route.role().isEmpty());
    }
  }

  private static String method(Route route) {
    return route.method().toLowerCase(Locale.ROOT);
  }

  @Test
  void typesEveryBodyAndAnswer() throws Exception {
    assertThat(Untyped.in(document()))
        // This module of the tests is untyped, as a third party's may be.
        .filteredOn(place -> !place.contains(" /v1/modules/echo/"))
        .containsExactlyInAnyOrderElementsOf(FREE_FORM.keySet());
  }

  @Test
  void namesEveryTypeOfEvent() throws Exception {
    assertThat(document().at("/components/schemas/EventType/enum"))
        .extracting(JsonNode::asText)
        .containsExactlyElementsOf(Stream.of(EventType.values()).map(EventType::text).toList());
  }

  @Test
  void refersOnlyToWhatIsThere() throws Exception {
    JsonNode document = document();

    assertThat(document.findValuesAsText("$ref"))
        .isNotEmpty()
        .allSatisfy(ref -> assertThat(document.at(ref.substring(1)).isMissingNode()).isFalse());
    assertThat(document.path("openapi").asText()).isEqualTo("3.1.0");
  }
}
