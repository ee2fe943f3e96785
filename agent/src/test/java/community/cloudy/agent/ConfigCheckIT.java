package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.agent.cli.Shell;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code -Dconfig.seed} and {@code -Dconfig.trials} replay or enlarge the property test. */
@Timeout(1800)
final class ConfigCheckIT {
  @TempDir private Path folder;

  @Test
  void passesExactlyWhenTheAgentStartsAndServesEverything() throws Exception {
    List<String> command = new ArrayList<>();
    if ("root".equals(System.getProperty("user.name"))) {
      // Otherwise no file would be unreadable.
      command.addAll(List.of("setpriv", "--bounding-set=-all", "--inh-caps=-all"));
    }
    command.addAll(
        List.of(
            System.getProperty("java.home") + "/bin/java",
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-XX:+DisableExplicitGC",
            "-cp",
            System.getProperty("java.class.path"),
            ConfigTrials.class.getName(),
            folder.toString(),
            System.getProperty("config.seed", "1"),
            System.getProperty("config.trials", "100")));
    Path log = folder.resolve("log");
    int exit =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start()
            .waitFor();

    String said = Files.readString(log);
    assertThat(exit).as(said.substring(Math.max(0, said.lastIndexOf("\nseed ")))).isZero();
    assertThat(said).contains("outcome served", "outcome partial", "outcome refused");
  }

  @Test
  void namesAModulesMissingProgramAndTakenPortButAllowsARestart() throws IOException {
    try (ServerSocket taken = new ServerSocket(0)) {
      String file =
          Files.writeString(
                  folder.resolve("cloudy.yaml"),
"""
node: {data: %1$s/state}
gossip: {bind: '127.0.0.1:0', advertise: 0.0.0.0}
api: {listen: , socket: %1$s/sock}
services:
  syncthing:
    enabled: true
    program: %1$s/absent
    port: %2$d
"""
                      .formatted(folder, taken.getLocalPort()))
              .toString();
      Shell shell = new Shell(folder.resolve("sock"));

      assertThat(shell.run("config", "check", "--config", file)).isEqualTo(2);
      assertThat(shell.err())
          .containsPattern("yaml:2:.*cannot connect to 0.0.0.0")
          .containsPattern("yaml:7:.*absent does not exist")
          .containsPattern("yaml:8:.*another program has");
      assertThat(shell.run("config", "check", "--for-restart", "--config", file)).isZero();
    }
  }
}
