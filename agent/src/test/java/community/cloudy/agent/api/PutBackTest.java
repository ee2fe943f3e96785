package community.cloudy.agent.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.services.spi.ServiceModule;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code GET} answers, {@code PUT} takes back, and nothing changes. */
final class PutBackTest {
  /** These need the engine or the module's program; tests with those send back what they read. */
  private static final Set<String> ELSEWHERE =
      Set.of(
          "/v1/stacks/{name}",
          "/v1/modules/squid/federation",
          "/v1/modules/syncthing/folders/{folder}/ignores");

  @TempDir private Path folder;
  private ApiRig rig;

  @BeforeEach
  void start() throws IOException {
    rig = new ApiRig(folder);
  }

  @AfterEach
  void stop() {
    rig.close();
  }

  private RawHttp.Answer put(String path, String json) throws IOException {
    return rig.unix().send("PUT", path, json, "Content-Type: application/json");
  }

  private void putBack(String path) throws IOException {
    RawHttp.Answer read = rig.unix().get(path);
    assertThat(read.status()).isEqualTo(200);

    RawHttp.Answer written = put(path, read.body());
    assertThat(written.status()).as(path + written.body()).isEqualTo(200);

    assertThat(rig.unix().get(path).json()).isEqualTo(read.json());
  }

  @Test
  void thereIsATestForEveryPath() throws IOException {
    Set<String> both = new TreeSet<>();
    for (Map.Entry<String, JsonNode> path :
        rig.unix().get("/openapi.json").json().path("paths").properties()) {
      if (path.getValue().has("get") && path.getValue().has("put")) {
        both.add(path.getKey());
      }
    }
    both.removeAll(ELSEWHERE);

    assertThat(both)
        .containsExactly(
            "/v1/agent/tags",
            "/v1/alerts",
            "/v1/announcements/{id}",
            "/v1/guide",
            "/v1/modules/{module}/config",
            "/v1/users/{name}/profile",
            "/v1/whoami/profile");
  }

  /** Both paths of a profile take the same body. */
  @Test
  void profile() throws IOException {
    rig.unix()
        .post(
            "/v1/users",
            "{\"name\": \"Ana Puig\", \"role\": \"guest\", \"password\": \"three green shutters\"}");
    putBack("/v1/users/ana-puig/profile");
    putBack("/v1/users/Ana%20Puig/profile");
  }

  @Test
  void alerts() throws IOException {
    assertThat(put("/v1/alerts", "{\"to\": [\"ana@example.org\"], \"confirmed\": true}").body())
        .contains("ana@example.org", "\"confirmed\":false");
    putBack("/v1/alerts");
  }

  @Test
  void guide() throws IOException {
    putBack("/v1/guide");
    assertThat(put("/v1/guide", "{\"open\": true}").status()).isEqualTo(200);
    putBack("/v1/guide");
  }

  @Test
  void tags() throws IOException {
    putBack("/v1/agent/tags");
    put("/v1/agent/tags", "{\"tags\": {\"a\": \"1\"}}");

    assertThat(rig.unix().get("/v1/agent/tags").body()).isEqualTo("{\"tags\":{\"a\":\"1\"}}");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'kind': 'none'}",
        "{'kind': 'pushed'}",
        "{'kind': 'dns', 'name': 'a.example'}",
        "{'kind': 'https', 'path': '/x', 'interval': '1m', 'timeout': '3s', 'down': 4, 'up': 5}"
      })
  void announcements(String check) throws IOException {
    String json =
        "{'type': 'website', 'name': 'A', 'endpoints': [{'port': 80}], 'attributes': {'a': 'b'}, 'check': %s}"
            .formatted(check)
            .replace('\'', '"');
    assertThat(put("/v1/announcements/a", json).status()).isEqualTo(200);

    putBack("/v1/announcements/a");

    assertThat(put("/v1/announcements/b", rig.unix().get("/v1/announcements/a").body()).status())
        .isEqualTo(400);
  }

  @Test
  void settingsOfModules() throws IOException {
    int tried = 0;
    for (ServiceModule<?, ?> module : rig.node().modules().all()) {
      String path = "/v1/modules/" + module.descriptor().id() + "/config";
      // Some must be told something before they can be set at all.
      if (rig.unix().get(path).status() == 200) {
        putBack(path);
        tried++;
      }
    }
    assertThat(tried).isPositive();
  }
}
