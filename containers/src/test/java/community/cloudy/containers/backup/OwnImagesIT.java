package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.containers.Dockerd;
import community.cloudy.containers.Progress;
import community.cloudy.containers.backup.archive.ImageTar;
import community.cloudy.containers.stacks.StackFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Images that were made on the box come back with their stacks, where nobody else has them. */
final class OwnImagesIT {
  @TempDir static Path temp;
  private static SavingNode node;

  @BeforeAll
  static void start() throws Exception {
    Dockerd.needed();
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/docker-compose")), "needs docker-compose");
    node = SavingNode.withArchives(temp);
  }

  @AfterAll
  static void stop() throws IOException {
    if (node != null) {
      node.close();
    }
  }

  /** Returns the variable that tells which image the only container of a stack is made of. */
  private static String mark(String stack) throws Exception {
    String id =
        node.dockerd().docker("ps", "-q", "--filter", "label=com.docker.compose.project=" + stack);
    return node.dockerd().docker("exec", id, "cat", "/mark");
  }

  private static void make(String image, String mark) throws Exception {
    Path folder = Files.createTempDirectory(temp, "made");
    Files.writeString(folder.resolve("Dockerfile"), "FROM stand-in:1\nRUN echo " + mark + ">/mark");
    node.dockerd().docker("build", "-q", "-t", image, folder.toString());
  }

  private static String images() throws Exception {
    return node.dockerd().docker("images", "--format", "{{.Repository}}:{{.Tag}}");
  }

  private static void restore(SavedStack saved, String as) {
    node.backups().restore(saved.id(), Optional.of(as), false, "anna", Progress.NONE);
  }

  @Test
  void oneThatWasMadeHereIsInTheBackupOnce() throws Exception {
    make("garden/tool:3", "spade");
    StackFiles files =
        StackFiles.of(
            """
            services:
              one: {image: "garden/tool:3"}
              two: {image: "garden/tool:3", profiles: [never]}
              other: {image: "%s", command: [sleep, "1000000"], profiles: [never]}
            """
                .formatted(Dockerd.BUSYBOX));
    node.stacks().create("garden", files, "anna", Progress.NONE);
    SavedStack saved = node.backups().create("garden", "asked", Progress.NONE);
    node.stacks().remove("garden", false, Progress.NONE);
    node.dockerd().docker("rmi", "garden/tool:3");

    Trials trials = new Trials(node.engine(), node.stacks(), new DiskFloor(1));
    assertThat(trials.test(node.saved().resolve(saved.id() + ".zip"), Progress.NONE).took())
        .isPositive();
    assertThat(images()).doesNotContain("garden", "trial");

    restore(saved, "garden");

    assertThat(mark("garden")).isEqualTo("spade");
    assertThat(node.backups().manifest(saved.id()).savedImages())
        .extracting(Manifest.Image::name)
        .containsExactly("garden/tool:3");
    node.stacks().remove("garden", false, Progress.NONE);
  }

  @Test
  void oneThatTheFilesDescribeNeedNotBeBuiltAgain() throws Exception {
    make("base:1", "flour");
    StackFiles files =
        new StackFiles(
            new TreeMap<>(
                Map.of(
                    StackFiles.COMPOSE,
                    "services: {app: {build: .}}".getBytes(StandardCharsets.UTF_8),
                    "Dockerfile",
                    "FROM base:1\nRUN echo bread > /mark\n".getBytes(StandardCharsets.UTF_8))));
    node.stacks().create("bakery", files, "anna", Progress.NONE);
    SavedStack saved = node.backups().create("bakery", "asked", Progress.NONE);
    node.stacks().remove("bakery", false, Progress.NONE);
    for (String image : images().split("\n", -1)) {
      if (image.startsWith("bakery") || image.startsWith("base")) {
        node.dockerd().docker("rmi", image);
      }
    }

    restore(saved, "shop");

    assertThat(mark("shop")).isEqualTo("bread");
    node.stacks().remove("shop", false, Progress.NONE);
  }

  @Test
  void aTrialNamesWhatANewBoxWouldLack() throws Exception {
    make("old/tool:1", "axe");
    node.stacks()
        .create(
            "shed", StackFiles.of("services: {app: {image: 'old/tool:1'}}"), "a", Progress.NONE);
    SavedStack saved = node.backups().create("shed", "asked", Progress.NONE);
    Path earlier = temp.resolve(saved.id() + ".zip");
    try (Archive archive = Archive.open(node.saved().resolve(saved.id() + ".zip"));
        ArchiveWriter writer = new ArchiveWriter(earlier)) {
      Manifest now = archive.manifest();
      for (Manifest.Part part : now.files()) {
        try (InputStream in = archive.read(part)) {
          assertThat(writer.add(part.name(), in, size -> {})).isEqualTo(part);
        }
      }
      writer.finish(
          new Manifest(
              now.stack(),
              now.made(),
              now.reason(),
              now.files(),
              List.of(),
              now.images(),
              StackFiles.COMPOSE,
              List.of(),
              false,
              List.of()));
    }
    Trials trials = new Trials(node.engine(), node.stacks(), new DiskFloor(1));

    assertThatThrownBy(() -> trials.test(earlier, Progress.NONE))
        .hasMessage(
            "The image old/tool:1 is only on this box, and not in this backup: a new box could not"
                + " start shed. Make a new backup.");
    node.stacks().remove("shed", false, Progress.NONE);
  }

  @Test
  void anImageBringsNoOther() throws Exception {
    make("mine:1", "mine");
    Path tar = temp.resolve("two.tar");
    node.dockerd().docker("save", "-o", tar.toString(), "mine:1", "stand-in:1");

    try (InputStream two = Files.newInputStream(tar)) {
      assertThatThrownBy(() -> ImageTar.check(two, "mine:1"))
          .hasMessageContainingAll("it contains other images", "stand-in:1");
    }
    try (InputStream one = node.engine().images().save("mine:1", Duration.ZERO)) {
      ImageTar.check(one, "mine:1");
    }
  }
}
