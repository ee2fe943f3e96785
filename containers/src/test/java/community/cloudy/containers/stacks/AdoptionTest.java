package community.cloudy.containers.stacks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.containers.compose.ProjectFile;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.ContainerHealth;
import community.cloudy.containers.engine.ContainerState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which files a project is adopted with, by its containers' labels. */
final class AdoptionTest {
  private static final String LABEL = "com.docker.compose.project.";

  @TempDir Path folder;

  @BeforeEach
  void write() throws IOException {
    Files.createDirectory(folder.resolve("more"));
    for (String file :
        List.of("compose.yaml", "compose.override.yaml", "site.yaml", "more/site.yaml")) {
      Files.writeString(folder.resolve(file), "services: {web: {image: x}}");
    }
    Files.writeString(folder.resolve("live.env"), "A=1");
  }

  private Container made(String files, String variables) {
    return made(folder, files, variables);
  }

  private static Container made(Path directory, String files, String variables) {
    Map<String, String> labels =
        Map.of(
            LABEL + "working_dir", directory.toString(),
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

  private Adoption adoption(Container... containers) {
    return Adoption.of("app", List.of(containers), Path.of("/var/lib/stacks"));
  }

  private List<String> files(Container... containers) {
    return adoption(containers).project().files();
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
  void filesInSubfoldersAndOfVariablesAreKept() {
    assertThat(adoption(made("compose.yaml,more/site.yaml", folder + "/live.env")).project())
        .isEqualTo(
            new ProjectFile(
                List.of("compose.yaml", "more/site.yaml"), "", List.of("live.env"), List.of()));
  }

  @Test
  void anOverrideThatWasLeftOutStaysOut() throws IOException {
    assertThat(adoption(made("compose.yaml", "")).added().content())
        .containsOnlyKeys(ProjectFile.NAME);

    Files.delete(folder.resolve("compose.override.yaml"));

    assertThat(adoption(made("compose.yaml", "")).added().content()).isEmpty();
    assertThat(adoption(made("compose.yaml", "")).journal().file()).isEqualTo("compose.yaml");
  }

  @Test
  void variablesAboveTheFolderAreCopiedIntoIt() throws IOException {
    Path more = folder.resolve("more");
    Files.writeString(folder.resolve(".env"), "A=above");
    assertThat(adoption(made(more, "more/site.yaml", "")).added().content()).isEmpty();

    // Compose 1 records paths as they were typed.
    Adoption typedAbove = adoption(made(more, "more/site.yaml", ".env"));
    assertThat(typedAbove.folder()).isEqualTo(more);
    assertThat(typedAbove.added().env()).isEqualTo("A=above");
    assertThat(typedAbove.notes()).singleElement().asString().contains(folder + "/.env");

    Files.writeString(folder.resolve(".env"), "A=above\nCOMPOSE_FILE=more/site.yaml");
    assertThat(adoption(made(more, more + "/site.yaml", "")).added().env()).isEqualTo("A=above\n");

    Files.writeString(more.resolve(".env"), "A=example");
    Adoption named = adoption(made(more, more + "/site.yaml", folder + "/live.env"));
    assertThat(named.project().envFiles()).containsExactly("adopted-1.env");
    assertThat(named.added().read("adopted-1.env").orElseThrow()).asString().isEqualTo("A=1");
  }

  @Test
  void aFileIsFoundWhereverComposeWasTyped() throws IOException {
    String fromAbove = folder.getFileName() + "/more/site.yaml";

    assertThat(files(made(fromAbove, ""))).containsExactly("more/site.yaml");

    Files.delete(folder.resolve("site.yaml"));
    assertThat(files(made("site.yaml", ""))).containsExactly("more/site.yaml");
  }

  @Test
  void whatIsOutsideTheFolderIsNamed() {
    assertThatThrownBy(() -> files(made("compose.yaml", "/etc/live.env")))
        .hasMessageContaining("/etc/live.env, which is outside");
    assertThatThrownBy(() -> files(made("/srv/other.yaml", "")))
        .hasMessageContaining("/srv/other.yaml, which is outside");
  }
}
