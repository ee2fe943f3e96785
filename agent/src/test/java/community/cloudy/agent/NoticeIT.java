package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import community.cloudy.services.spi.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A notice of one node, as its neighbours show it. */
@Timeout(300)
final class NoticeIT {
  private static final String TEXT = "Dissabte &amp; no hi ha màstil";

  @TempDir private Path folder;
  private final int gossip = Ports.free();
  private final String join = ", profile: local, join: ['127.0.0.1:%d']".formatted(gossip);

  private Path home(String name) throws IOException {
    return Files.createDirectories(folder.resolve(name));
  }

  private static void until(Callable<Boolean> condition) {
    await().atMost(Duration.ofSeconds(90)).until(condition);
  }

  @Test
  void standsAtNeighboursWhileItsNodeIsDeadAndUntilItIsTakenDown() throws Exception {
    int page = Ports.free();
    Callable<String> shown = () -> new Bash(folder).said("curl -s http://127.0.0.1:" + page);
    try (RunningAgent cellar =
        RunningAgent.embedded(
            "cellar",
            gossip,
            home("cellar"),
            join,
            "public_page: {listen: '127.0.0.1:%d'}".formatted(page))) {
      int port = Ports.free();
      try (RunningAgent attic = RunningAgent.start("attic", port, home("attic"), join, "")) {
        assertThat(attic.run("notice", "post", "x".repeat(201)).output()).contains("1 to 200");
        assertThat(attic.run("notice", "post", "10 -> 12").output()).contains("without <, >");
        assertThat(attic.run("notice", "post", " ").exit()).isNotZero();
        assertThat(attic.run("notice", "post", TEXT, "--valid", "31d").exit()).isNotZero();
        assertThat(attic.run("notice", "post", TEXT, "--valid", "2h").output()).contains(TEXT);
        until(() -> shown.call().contains("Dissabte &amp;amp; no hi ha"));
        attic.kill();
      }
      until(() -> cellar.run("members").output().contains("failed"));
      assertThat(cellar.run("notice").output()).contains("attic", TEXT);

      try (RunningAgent attic = RunningAgent.embedded("attic", port, home("attic"), join, "")) {
        assertThat(attic.run("notice").output()).contains(TEXT);
        assertThat(attic.run("notice", "rm").exit()).isZero();
        until(() -> !shown.call().contains("Dissabte"));
      }
    }
  }
}
