package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.services.spi.Ports;
import community.cloudy.services.spi.json.Json;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The cellar keeps the attic's copies, and the barn reads of it. */
@Timeout(400)
@Tag("copies")
@Tag("tally")
final class TallyIT {
  @TempDir private Path folder;
  private final int gossip = Ports.free();

  private RunningAgent start(String name, int port, String copies) throws Exception {
    RunningAgent agent =
        RunningAgent.hasty(
            60,
            name,
            port,
            Files.createDirectories(folder.resolve(name)),
            ", profile: local, join: ['127.0.0.1:%d']".formatted(gossip),
            "services: {copies: {%s}}".formatted(copies));
    assertThat(agent.run("module", "enable", "tally").exit()).isZero();
    return agent;
  }

  private static void until(Callable<Boolean> condition) {
    await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(500)).until(condition);
  }

  private static List<String> agreed(RunningAgent reader) {
    String answer = reader.run("tally", "cellar", "-o", "json").output();
    List<String> lines = new ArrayList<>();
    if (answer.startsWith("{")) {
      for (JsonNode line : Json.read(answer.getBytes(StandardCharsets.UTF_8)).path("lines")) {
        if (line.path("agreed").asLong() > 0) {
          lines.add(line.path("taker").asText() + " " + line.path("kind").asText());
        }
      }
    }
    return lines;
  }

  @Test
  void roomAndBytesThatBothHaveSignedAreReadByAThirdWhileTheGiverIsDead() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/restic")), "needs restic");
    String offer = "enabled: true, offer: {room: 1g, port: %d}".formatted(Ports.free());
    try (RunningAgent cellar = start("cellar", gossip, offer);
        RunningAgent attic = start("attic", Ports.free(), "enabled: true");
        RunningAgent barn = start("barn", Ports.free(), "enabled: false")) {
      until(() -> attic.run("copies", "ask", "cellar", "500m").exit() == 0);
      assertThat(cellar.run("copies", "allow", "attic", "500m").exit()).isZero();
      assertThat(attic.run("copies", "now").output()).contains("has copies of all backups");
      assertThat(attic.run("copies", "check", "cellar").output()).contains("are intact");
      until(() -> agreed(barn).equals(List.of("attic room", "attic bytes")));
      MetricsReferenceIT.explains(barn, "tally");

      cellar.kill();
      until(() -> barn.run("members").output().contains("failed"));

      assertThat(barn.run("tally").output()).containsPattern("cellar +[0-9.]+ K?i?B .* [0-9.]+%");
      assertThat(barn.run("tally", "cellar").output()).contains("TAKER SAYS", "the lower counts");
      assertThat(barn.run("tally", "--month", "2025-11").output()).doesNotContain("cellar");
      assertThat(barn.run("tally", "--month", "May").output()).contains("such as 2026-12");
    }
  }
}
