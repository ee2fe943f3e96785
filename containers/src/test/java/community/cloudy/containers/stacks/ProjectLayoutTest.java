package community.cloudy.containers.stacks;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.containers.compose.ProjectFile;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which files of a request, a folder or a backup are merged. */
final class ProjectLayoutTest {
  private static final String SERVICES = "services: {a: {image: x}}";

  private static StackFiles files(String... names) {
    StackFiles all = StackFiles.NONE;
    for (String name : names) {
      all = all.with(name, SERVICES);
    }
    return all;
  }

  private static ProjectFile project(StackFiles files) {
    return ProjectLayout.project(Journal.NEW, files::read);
  }

  @Test
  void aNewStackHasTheFilesThatComposeWouldTake() {
    StackFiles two = files("docker-compose.yml", "compose.override.yaml", "b.yml");

    assertThat(ProjectLayout.ofNew(files("docker-compose.yml"), List.of()).content())
        .containsOnlyKeys("compose.yaml");
    assertThat(project(ProjectLayout.ofNew(two, List.of())).files())
        .containsExactly("docker-compose.yml", "compose.override.yaml");
    assertThat(project(ProjectLayout.ofNew(two, List.of("docker-compose.yml"))).files())
        .containsExactly("docker-compose.yml");
    assertThat(
            project(
                    ProjectLayout.ofNew(
                        two.with(
                            ".env",
                            "COMPOSE_PATH_SEPARATOR=;\nCOMPOSE_FILE=./b.yml;docker-compose.yml"),
                        List.of()))
                .files())
        .containsExactly("b.yml", "docker-compose.yml");
  }

  @Test
  void choosingOtherFilesKeepsVariablesProfilesAndWhereDataLie() {
    ProjectFile before =
        new ProjectFile(List.of("a.yml"), "", List.of("live.env"), List.of("tools"));
    StackFiles folder = files("a.yml").with(ProjectFile.NAME, before.text());

    StackFiles given =
        ProjectLayout.ofUpdate(StackFiles.NONE, List.of("sub/b.yml"), Journal.NEW, folder::read);

    assertThat(project(given))
        .isEqualTo(
            new ProjectFile(List.of("sub/b.yml"), "", List.of("live.env"), List.of("tools")));
  }

  @Test
  void oneFileOfAnUpdateReplacesTheFirstOfAStack() {
    StackFiles merged = ProjectLayout.ofNew(files("a.yml", "b.yml"), List.of("a.yml", "b.yml"));

    assertThat(
            ProjectLayout.ofUpdate(files("compose.yaml"), List.of(), Journal.NEW, merged::read)
                .content())
        .containsOnlyKeys("a.yml");
    assertThat(
            ProjectLayout.ofUpdate(
                    files("docker-compose.yml", "compose.override.yml"),
                    List.of(),
                    Journal.NEW,
                    files("compose.yaml")::read)
                .content())
        .containsOnlyKeys("compose.yaml", "compose.override.yml");
  }

  @Test
  void aBackupDecidesWhatIsMergedAfterItsRestore() {
    StackFiles merged =
        ProjectLayout.ofNew(files("compose.yaml", "compose.override.yml"), List.of());

    assertThat(ProjectLayout.ofRestore(merged, ProjectFile.NAME, "compose.yaml").hash())
        .isEqualTo(merged.hash());
    assertThat(project(ProjectLayout.ofRestore(files("a.yml"), "a.yml", ProjectFile.NAME)).files())
        .containsExactly("a.yml");
  }

  @Test
  void onlyAFileThatNobodyHasDecidedOnCountsAsIgnored() {
    StackFiles two = files("compose.yaml", "compose.override.yml", "b.yml");

    assertThat(ProjectLayout.ignored("s", Journal.NEW, two::read))
        .containsExactly("compose.override.yml");
    assertThat(
            ProjectLayout.ignored(
                "s", Journal.NEW, two.with(".env", "COMPOSE_FILE=docker-compose.yml:b.yml")::read))
        .containsExactly("b.yml");
    assertThat(
            ProjectLayout.ignored(
                "s",
                Journal.NEW,
                two.with("compose.yaml", "include: [{path: [b.yml, compose.override.yml]}]")::read))
        .isEmpty();
    assertThat(
            ProjectLayout.ignored(
                "s", Journal.NEW, ProjectLayout.ofNew(two, List.of("compose.yaml"))::read))
        .isEmpty();
    assertThat(ProjectLayout.ignored("s", Journal.of(true, "/opt/s", "b.yml"), two::read))
        .isEmpty();
  }
}
