package community.cloudy.agent.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import community.cloudy.agent.PeerCaller;
import community.cloudy.agent.RunningAgent;
import community.cloudy.services.spi.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The most expensive request bodies, against an agent with the launcher's heap. */
@Timeout(900)
final class LargeRequestsIT {
  @TempDir private Path folder;
  private final ExecutorService callers = Executors.newCachedThreadPool();
  private RunningAgent agent;
  private RawHttp http;
  private int peerPort;

  private static String fields(int count, IntFunction<String> field) {
    return IntStream.range(0, count).mapToObj(field).collect(Collectors.joining(",", "{", "}"));
  }

  private static List<String> worst(int bytes) {
    int values = Math.min(19_000, bytes / 12);
    return List.of(
        fields(values, i -> "\"" + "x".repeat(bytes / values - 12) + i + "\":{}"),
        "{\"allow\":[" + "{},".repeat(bytes / 3) + "{}]}",
        fields(bytes / 50_000, i -> "\"%045000d\":1".formatted(i)),
        fields(3, i -> "\"%d\":\"\\u20ac%s\"".formatted(i, "x".repeat(bytes / 3))));
  }

  @BeforeEach
  void start() throws Exception {
    peerPort = Ports.free();
    agent =
        RunningAgent.start(
            "attic",
            Ports.free(),
            folder,
            "",
            "peers: {port: %d}\nservices: {copies: {enabled: true, offer: {room: 1g, port: %d}}}"
                .formatted(peerPort, Ports.free()));
    http = RawHttp.unix(folder.resolve("sock"));
  }

  @AfterEach
  void stop() throws Exception {
    callers.shutdownNow();
    agent.close();
    assertThat(agent.log()).doesNotContain("OutOfMemoryError", "StackOverflowError");
  }

  private <T> List<T> twenty(Callable<T> call) throws Exception {
    List<Future<T>> calls = Collections.nCopies(20, call).stream().map(callers::submit).toList();
    assertThat(http.get("/healthz").status()).isEqualTo(200);
    List<T> answers = new ArrayList<>();
    for (Future<T> one : calls) {
      answers.add(one.get());
    }
    return answers;
  }

  private void areRefused(String method, String path, String body) throws Exception {
    for (RawHttp.Answer answer :
        twenty(() -> http.send(method, path, body, "Content-Type: application/json"))) {
      assertThat(answer.status()).as(path).isGreaterThanOrEqualTo(400).isNotIn(413, 500);
      assertThat(answer.json().path("detail").asText()).as(path).isNotEmpty();
    }
  }

  @Test
  void everyRouteRefusesTwentyAtOnceAndTheAgentGoesOn() throws Exception {
    List<String> large = worst(3_000_000);
    List<String> small = worst(65_000);
    for (String body : large.subList(1, large.size())) {
      areRefused("POST", "/v1/stacks", body);
    }
    int routes = 0;
    for (var path : http.get("/openapi.json").json().path("paths").properties()) {
      for (var operation : path.getValue().properties()) {
        if (operation.getValue().has("requestBody")) {
          routes++;
          String method = operation.getKey().toUpperCase(Locale.ROOT);
          String at = path.getKey().replaceAll("\\{[^}]*}", "a");
          boolean takesFiles = at.matches("/v1/stacks(/a(/validate|(/import)?/upload)?)?");
          areRefused(method, at, takesFiles ? large.get(0) : small.get(routes % small.size()));
        }
      }
    }
    assertThat(routes).isGreaterThan(100);
    // After a collection in the midst of a burst, the agent waits some seconds before the next.
    RawHttp.Answer last =
        await()
            .atMost(Duration.ofMinutes(1))
            .until(
                () -> http.post("/v1/stacks", large.get(0)),
                it -> !it.body().contains("node-short-of-memory"));
    assertThat(last.status()).as("the room is free again: %s", last.body()).isEqualTo(400);
    thePeerPortRefusesToo();
  }

  private void thePeerPortRefusesToo() throws Exception {
    PeerCaller caller = new PeerCaller("attic", folder.resolve("state"), peerPort);
    await().ignoreExceptions().until(() -> caller.call("copies", "/", "").startsWith("200"));
    String body = worst(65_000).get(1);
    for (String path : List.of("/1/agreement", "/2/agreement", "/1/tunnel", "/1/reach")) {
      assertThat(twenty(() -> caller.call("cloudy.node", path, body)))
          .allMatch(it -> it.matches("40[03] .+"));
    }
  }
}
