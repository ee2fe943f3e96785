package community.cloudy.containers.stacks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real Compose as it comes, goes and speaks; no engine is needed for that. */
class ComposeIT {
  /** The engine's plugin as far as the agent can tell; the work does the other. */
  private static final String PLUGIN =
      """
      #!/bin/sh
      case "$1" in
        version) echo 'Docker Compose version v2.99.0' ;;
        *) WORK ;;
      esac
      """;

  @TempDir Path folder;

  private Compose.Project project(String text) throws IOException {
    Path file = Files.writeString(folder.resolve("compose.yaml"), text);
    return new Compose.Project("it", file, folder, Files.writeString(folder.resolve("env"), ""));
  }

  /** Installs {@link #PLUGIN}, which does its work by {@code work}. */
  private Path install(String work) throws IOException {
    Path plugins = Files.createDirectories(folder.resolve(".docker/cli-plugins"));
    Path plugin = plugins.resolve("docker-compose");
    Files.writeString(plugin, PLUGIN.replace("WORK", work));
    Files.setPosixFilePermissions(plugin, PosixFilePermissions.fromString("rwxr-xr-x"));
    return plugin;
  }

  private Compose withoutPlugin() {
    Compose compose = RealCompose.find(folder.resolve("no.sock"), folder);
    assumeTrue(compose.name().equals("docker-compose"), "needs a node without the plugin");
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/docker")), "needs docker");
    return compose;
  }

  @Test
  void isFoundAgainWhenAnotherIsInstalledOrRemoved() throws Exception {
    Compose compose = withoutPlugin();
    Compose.Project project = project("services: {a: {image: x}}");

    Path plugin = install("exec docker-compose \"$@\"");
    assertThat(compose.name()).isEqualTo("docker compose");
    assertThat(compose.config(project, warning -> {})).contains("image: x");

    Files.delete(plugin);
    assertThat(compose.config(project, warning -> {})).contains("image: x");
    assertThat(compose.name()).isEqualTo("docker-compose");
  }

  @Test
  void isFoundAgainWhenItGoesWhileItIsCalled() throws Exception {
    Compose compose = withoutPlugin();
    install("rm \"$0\"; exit 1");
    assertThat(compose.name()).isEqualTo("docker compose");

    assertThat(compose.config(project("services: {a: {image: x}}"), warning -> {}))
        .contains("image: x");
  }

  @Test
  void tellsOfVariablesThatAreNotSet() throws Exception {
    Compose compose = RealCompose.find(folder.resolve("no.sock"), folder);
    List<String> warnings = new ArrayList<>();

    compose.config(project("services: {a: {image: 'x:$MISSING'}}"), warnings::add);

    assertThat(warnings).singleElement().asString().matches("The \"?MISSING\"? variable is not .*");
  }

  @Test
  void saysWhatIsWrong() throws Exception {
    Compose compose = RealCompose.find(folder.resolve("no.sock"), folder);
    Compose.Project project = project("services: {a: {image: x, colour: red}}");

    assertThatThrownBy(() -> compose.config(project, warning -> {}))
        .isInstanceOf(StackException.class)
        .hasMessageStartingWith("Could not read the stack it: Compose says: ")
        .hasMessageContaining("colour")
        .hasMessageEndingWith(". Fix that and try again.");
  }

  @Test
  void endsWithWholeLines() {
    String said =
        IntStream.range(0, 100)
            .mapToObj(i -> " Container web-" + i + "  \u001b[32mCreating\u001b[0m\n")
            .reduce("", String::concat);

    assertThat(Compose.end(said + "Error: port 80 is taken\n"))
        .startsWith("Container web-")
        .endsWith("web-99  Creating; Error: port 80 is taken")
        .hasSizeLessThan(1200);
    assertThat(Compose.end("x".repeat(5000))).startsWith("xxx").endsWith("x...");
  }
}
