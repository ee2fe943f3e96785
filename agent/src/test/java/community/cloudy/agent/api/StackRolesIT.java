package community.cloudy.agent.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.agent.api.call.Redaction;
import community.cloudy.auth.Role;
import community.cloudy.containers.Dockerd;
import community.cloudy.services.spi.json.Json;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What viewers see of stacks, and what operators may do to them, with a real engine. */
@Timeout(300)
final class StackRolesIT {
  private static final String SECRET = "planted-canary-9";

  @TempDir private static Path folder;
  private static Dockerd dockerd;
  private static ApiRig rig;

  @BeforeAll
  static void start() throws Exception {
    dockerd = Dockerd.shared();
    rig = new ApiRig(folder, "", "containers: {engine: '" + dockerd.host() + "'}");
  }

  @AfterAll
  static void stop() throws Exception {
    if (dockerd != null) {
      rig.close();
      dockerd.close();
    }
  }

  private static ObjectNode stack(String script) {
    ObjectNode body = Json.object();
    body.putObject("files")
        .put(".env", "WORD=" + SECRET + "\n")
        .put(
            "compose.yaml",
            """
            services:
              web:
                image: %s
                command: [sh, -c, '%s']
                stop_signal: SIGKILL
                labels: {password: '${WORD}'}
                volumes: ['data:/data']
            volumes:
              data: {labels: {password: '${WORD}'}}
            networks:
              default: {labels: {password: '${WORD}'}}
            """
                .formatted(Dockerd.BUSYBOX, script));
    return body;
  }

  /** Returns the answer, or the job that it begins once that has ended. */
  private static JsonNode ask(Role role, String method, String path, Object body) throws Exception {
    RawHttp.Answer answer =
        rig.tcp(role).send(method, path, body.toString(), "Content-Type: application/json");
    if (answer.status() != 202) {
      return answer.json();
    }
    String job = "/v1/jobs/" + answer.json().path("id").asText();
    return await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> rig.tcp(role).get(job).json(), now -> now.has("ended"));
  }

  private static JsonNode done(Role role, String method, String path, Object body)
      throws Exception {
    JsonNode job = ask(role, method, path, body);
    assertThat(job.path("state").asText()).as("%s", job).isEqualTo("done");
    return job.path("result");
  }

  @Test
  void viewersSeeNoValueOfAVariable() throws Exception {
    done(
        Role.OPERATOR,
        "POST",
        "/v1/stacks",
        stack("sleep 999; echo ${WORD}").put("name", "photos"));
    ask(
        Role.OPERATOR,
        "PUT",
        "/v1/stacks/photos",
        stack("echo ${WORD}; exit 3").put("backup", false));
    RawHttp viewer = rig.tcp(Role.VIEWER);
    String id = viewer.get("/v1/stacks/photos").json().at("/services/0/containers/0/id").asText();

    for (String path :
        List.of(
            "containers",
            "containers/" + id,
            "volumes",
            "networks",
            "jobs",
            "events",
            "stacks",
            "stacks/photos",
            "stacks/photos/versions",
            "installed")) {
      assertThat(rig.tcp(Role.OPERATOR).get("/v1/" + path).body()).as(path).contains(SECRET);
      assertThat(viewer.get("/v1/" + path).body())
          .as(path)
          .contains(Redaction.HIDDEN)
          .doesNotContain(SECRET);
    }
    assertThat(viewer.get("/v1/containers?label=password%3D" + SECRET).status()).isEqualTo(403);
    HttpRequest stream =
        HttpRequest.newBuilder(
                URI.create(
                    "http://127.0.0.1:" + rig.port() + "/v1/events?after=" + rig.events().first()))
            .headers(
                "Accept", "text/event-stream", "Authorization", "Bearer " + rig.token(Role.VIEWER))
            .build();
    try (Stream<String> lines =
        HttpClient.newHttpClient().send(stream, HttpResponse.BodyHandlers.ofLines()).body()) {
      assertThat(lines.filter(line -> line.contains("wrote last")).findFirst().orElseThrow())
          .doesNotContain(SECRET);
    }
  }

  @Test
  void onlyAdminsChangeWhatHasARootEquivalentGrant() throws Exception {
    done(Role.OPERATOR, "POST", "/v1/stacks", stack("sleep 999").put("name", "panel"));
    for (String name : List.of("panel", "unborn")) {
      ask(
          Role.ADMIN,
          "POST",
          "/v1/stacks/" + name + "/exceptions",
          Json.object().put("exception", "engine-socket"));
    }
    String backup =
        done(Role.OPERATOR, "POST", "/v1/backups", Json.object().put("stack", "panel"))
            .path("id")
            .asText();
    ObjectNode change = stack("sleep 998").put("backup", false);
    ObjectNode unborn = Json.object().put("name", "unborn");

    assertThat(
            List.of(
                ask(Role.OPERATOR, "PUT", "/v1/stacks/panel", change),
                ask(
                    Role.OPERATOR,
                    "POST",
                    "/v1/stacks/panel/rollback",
                    Json.object().put("version", 1)),
                ask(Role.OPERATOR, "POST", "/v1/stacks/panel/apply", "{}"),
                ask(Role.OPERATOR, "POST", "/v1/stacks/panel/update", "{}"),
                ask(Role.OPERATOR, "POST", "/v1/stacks", stack("true").put("name", "unborn")),
                ask(
                    Role.OPERATOR,
                    "POST",
                    "/v1/backups/" + backup + "/restore",
                    Json.object().put("as", "unborn")),
                ask(Role.OPERATOR, "POST", "/v1/apps/etherpad/install", unborn),
                ask(Role.OPERATOR, "POST", "/v1/containers", unborn.put("image", Dockerd.BUSYBOX))))
        .allSatisfy(
            refusal ->
                assertThat(refusal.toString()).contains("403", "engine-socket amounts to root"));
    done(Role.OPERATOR, "POST", "/v1/stacks/panel/restart", "{}");
    done(Role.ADMIN, "PUT", "/v1/stacks/panel", change);

    // A request without content keeps the files.
    done(Role.ADMIN, "PUT", "/v1/stacks/panel", "");
    assertThat(rig.unix().get("/v1/stacks/panel/files").body()).contains("sleep 998", SECRET);
  }
}
