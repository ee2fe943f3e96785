package community.cloudy.agent.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import community.cloudy.agent.RunningAgent;
import community.cloudy.gossip.serf.host.Exec;
import community.cloudy.services.spi.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The plug-in that {@code extending.md} shows, in a real agent. */
@Timeout(600)
final class ManualPluginIT {
  @TempDir private Path folder;

  @Test
  void compilesWithTheManualsCommandsAndRuns() throws Exception {
    Path build = Files.createDirectory(folder.resolve("build"));

    Exec.run("../packaging/publish/manual-plugin", "target/cloudy", build.toString());

    greets(build.resolve("greeter.jar"));
  }

  @Test
  void stillRunsAsItWasBuiltForTheLastRelease() throws Exception {
    greets(Releases.last().resolve("plugin.jar"));
  }

  private void greets(Path jar) throws Exception {
    Path plugins = Files.createDirectory(folder.resolve("plugins"));
    Path installed = Files.copy(jar, plugins.resolve("greeter.jar"));
    Files.setPosixFilePermissions(installed, PosixFilePermissions.fromString("rw-r--r--"));
    String sections = "plugins: %s\nservices: {greeter: {enabled: true}}".formatted(plugins);

    try (RunningAgent agent = RunningAgent.embedded("attic", Ports.free(), folder, "", sections)) {
      await()
          .untilAsserted(
              () ->
                  assertThat(agent.run("module").output()).containsPattern("greeter +running +ok"));
      assertThat(agent.run("greeter").output()).isEqualTo("Hello from attic\n");
      assertThat(agent.run("module", "config", "greeter", "greeting=Hola").exit()).isZero();
      assertThat(agent.run("greeter").output()).isEqualTo("Hola from attic\n");
    }
  }
}
