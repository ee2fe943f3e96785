package community.cloudy.containers.stacks.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.ContainerHealth;
import community.cloudy.containers.engine.ContainerState;
import community.cloudy.containers.policy.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which files a project is adopted with, by its containers' labels. */
final class AdoptionTest {
  private static final String LABEL = "com.docker.compose.project.";

  @TempDir Path folder;

  @BeforeEach
  void write() throws IOException {
    Files.createFile(folder.resolve("compose.yaml"));
    Files.createFile(folder.resolve("compose.override.yaml"));
  }

  private Container made(String files, String variables) {
    Map<String, String> labels =
        Map.of(
            LABEL + "working_dir", folder.toString(),
            LABEL + "config_files", files,
            LABEL + "environment_file", variables);
    return new Container(
        "",
        "",
        "",
        "",
        ContainerState.RUNNING,
        "",
        ContainerHealth.NONE,
        Instant.EPOCH,
        labels,
        List.of(),
        List.of());
  }

  private List<String> files(Container... containers) {
    return Adoption.of("app", List.of(containers), Path.of("/var/lib/stacks")).files();
  }

  @Test
  void theFilesAreThoseThatItWasStartedFrom() {
    List<String> both = List.of("compose.yaml", "site.yaml");
    String absolute = folder + "/compose.yaml," + folder + "/site.yaml";
    assertThat(files(made(absolute, folder + "/.env"))).isEqualTo(both);
    assertThat(files(made("app/compose.yaml,app/site.yaml", ""))).isEqualTo(both);
    assertThat(files(made("../compose.yaml,../site.yaml", ""))).isEqualTo(both);
    assertThat(files(made("compose.yaml", ""), made(absolute, ""))).isEqualTo(both);
    assertThat(files(made("compose.yaml", ""))).containsExactly("compose.yaml");
    assertThat(files(made("", ""))).containsExactly("compose.yaml", "compose.override.yaml");
  }

  @Test
  void whatCannotBeCarriedOverIsNamed() {
    assertThatThrownBy(() -> files(made("compose.yaml", "live.env")))
        .hasMessageContaining("--env-file live.env");
    assertThatThrownBy(() -> files(made("/srv/other.yaml", "")))
        .hasMessageContaining("/srv/other.yaml is not directly in");
    assertThatThrownBy(() -> files(made("compose.yaml,more/site.yaml", "")))
        .hasMessageContaining("more/site.yaml is not directly in");
    assertThatThrownBy(
            () -> files(made("compose.yaml,a.yaml", ""), made("compose.yaml,b.yaml", "")))
        .hasMessageContaining("different Compose files");
  }

  private static Source merging(String paths, String override) {
    Map<String, String> files =
        Map.of(
            "main.yaml",
            "include: [{path: [" + paths + "]}]",
            "a.yaml",
            "services: {a: {image: x}}",
            "b.yaml",
            override,
            "sub/b.yaml",
            override);
    return Source.read("main.yaml", file -> Optional.ofNullable(files.get(file)));
  }

  @Test
  void mergedFilesCannotMakeComposeReadOutsideTheFolder() {
    assertThat(merging("a.yaml, b.yaml", "volumes: {v: {}}").layers())
        .containsExactly("a.yaml", "b.yaml");
    String above = "services: {a: {env_file: ../a.yaml}}";
    assertThatThrownBy(() -> merging("a.yaml, b.yaml", above)).hasMessageContaining("outside");
    assertThatThrownBy(() -> merging("a.yaml, ../b.yaml", "")).hasMessageContaining("outside");
    assertThatThrownBy(() -> merging("a.yaml, sub/b.yaml", above))
        .hasMessageContaining("at the top");
    assertThatThrownBy(() -> merging("a.yaml, a.yaml", "")).hasMessageContaining("another file");
    assertThatThrownBy(() -> merging("main.yaml", "")).hasMessageContaining("at the top");
  }
}
