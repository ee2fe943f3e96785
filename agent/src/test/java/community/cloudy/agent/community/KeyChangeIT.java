package community.cloudy.agent.community;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import community.cloudy.agent.RunningAgent;
import community.cloudy.agent.setup.FirstConfig;
import community.cloudy.services.spi.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that have {@code gossip.encrypt_key_file}, as setup writes it, change their key. */
@Timeout(300)
final class KeyChangeIT {
  @TempDir private Path folder;

  private RunningAgent start(String name, int port, int join, String key) throws Exception {
    Path home = Files.createDirectories(folder.resolve(name));
    Path file = Files.writeString(home.resolve("gossip.key"), key);
    return RunningAgent.embedded(
        name,
        port,
        home,
        ", profile: local, join: ['127.0.0.1:%d'], encrypt_key_file: %s".formatted(join, file),
        "");
  }

  private static void until(RunningAgent agent, String pattern, String... command) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(agent.run(command).output()).containsPattern(pattern));
  }

  @Test
  void theChangeSurvivesARestartAndNamesTheNodeThatWasAway() throws Exception {
    String old = FirstConfig.newKey();
    String fresh = FirstConfig.newKey();
    int port = Ports.free();
    try (RunningAgent attic = start("attic", port, port, old)) {
      try (RunningAgent barn = start("barn", Ports.free(), port, old)) {
        until(barn, "attic .*alive", "members");
      }
      until(attic, "barn .*(left|failed)", "members");
      assertThat(attic.run("keys", "install", fresh).output()).contains("not asked: barn.");
      assertThat(attic.run("keys", "use", fresh).output()).contains("not asked: barn.");
      assertThat(attic.run("keys", "remove", old).output()).contains("not asked: barn.");
    }
    try (RunningAgent attic = start("attic", port, port, old)) {
      assertThat(attic.run("keys", "list").output()).contains(fresh).doesNotContain(old);
    }
    String byHand = FirstConfig.newKey();
    try (RunningAgent attic = start("attic", port, port, byHand)) {
      assertThat(attic.run("keys", "list").output()).contains(byHand).doesNotContain(fresh);
    }
  }

  @Test
  void twoCommunitiesMergeByAChangeOfKeyOnOneNode() throws Exception {
    String upper = FirstConfig.newKey();
    String lower = FirstConfig.newKey();
    int atticPort = Ports.free();
    int millPort = Ports.free();
    int pondPort = Ports.free();
    try (RunningAgent attic = start("attic", atticPort, atticPort, upper);
        RunningAgent mill = start("mill", millPort, millPort, lower)) {
      attic.run("notice", "post", "Welcome");
      try (RunningAgent pond = start("pond", pondPort, millPort, lower)) {
        until(mill, "pond .*alive", "members");
        until(mill, "All 2", "keys", "install", upper);
        until(mill, "All 2", "keys", "use", upper);
        until(mill, "All 2", "keys", "remove", lower);
        assertThat(mill.run("join", "127.0.0.1:" + atticPort).exit()).isZero();
        until(pond, "Welcome", "notice");
      }
      try (RunningAgent pond = start("pond", pondPort, millPort, lower)) {
        until(pond, "attic .*alive", "members");
      }
    }
  }
}
