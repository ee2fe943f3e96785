package community.cloudy.agent.api;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.agent.RunningAgent;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The most expensive request bodies, against an agent with the launcher's heap. */
@Timeout(300)
final class LargeRequestsIT {
  @TempDir private Path folder;

  private static String fields(int count, IntFunction<String> field) {
    return IntStream.range(0, count).mapToObj(field).collect(Collectors.joining(",", "{", "}"));
  }

  @Test
  void twentyAtOnceAreRefusedAndTheAgentGoesOn() throws Exception {
    List<String> bodies =
        List.of(
            "{\"allow\":[" + "{},".repeat(1_000_000) + "{}]}",
            fields(19_000, i -> "\"%0150d\":{}".formatted(i)),
            fields(60, i -> "\"%045000d\":1".formatted(i)),
            fields(3, i -> "\"%d\":\"\\u20ac%s\"".formatted(i, "x".repeat(1_000_000))));
    ExecutorService callers = Executors.newCachedThreadPool();
    try (RunningAgent agent = RunningAgent.start(folder)) {
      RawHttp http = RawHttp.unix(folder.resolve("sock"));
      for (String body : bodies) {
        Callable<RawHttp.Answer> post = () -> http.post("/v1/stacks", body);
        List<Future<RawHttp.Answer>> answers =
            Collections.nCopies(20, post).stream().map(callers::submit).toList();
        assertThat(http.get("/healthz").status()).isEqualTo(200);
        for (Future<RawHttp.Answer> answer : answers) {
          assertThat(answer.get().status()).isIn(400, 503);
          assertThat(answer.get().json().path("detail").asText()).isNotEmpty();
        }
        assertThat(post.call().status()).as("the room is free again").isEqualTo(400);
      }
      assertThat(agent.log()).doesNotContain("OutOfMemoryError");
    } finally {
      callers.shutdownNow();
    }
  }
}
