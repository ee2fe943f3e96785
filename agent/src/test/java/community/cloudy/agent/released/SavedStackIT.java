package community.cloudy.agent.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.agent.RunningAgent;
import community.cloudy.containers.Dockerd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Restores what each release saved of a stack, on a real engine. */
@Timeout(600)
final class SavedStackIT {
  private static final String LOOK =
      """
      cd /pages
      find . | sort | while read -r path; do stat -c '%a %u:%g %N' "$path"; done
      test start -ef deep/same && cat start "deep/a name with spaces" deep/er/run
      """;

  /** Mode, owner and group, and path; then what files hold. */
  private static final String DATA =
      """
      755 35:36 .
      2770 35:36 ./deep
      644 1000:1000 ./deep/a name with spaces
      755 0:0 ./deep/er
      4755 0:0 ./deep/er/run
      777 0:0 './deep/link' -> '../start'
      640 33:34 ./deep/same
      1777 0:0 ./empty
      777 33:34 './out' -> '/etc/passwd'
      640 33:34 ./start
      one
      two
      three
      """;

  @TempDir private static Path engine;
  private static Dockerd dockerd;
  @TempDir private Path folder;

  @BeforeAll
  static void startEngine() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/docker-compose")), "needs docker-compose");
    // The test's registry plays Docker Hub, from which tenants' images come.
    dockerd = Dockerd.start(engine, "--registry-mirror=http://127.0.0.1:5000");
  }

  @AfterAll
  static void stopEngine() throws IOException {
    if (dockerd != null) {
      dockerd.close();
    }
  }

  /** The next backup must bring its own data and images. */
  @AfterEach
  void emptyEngine() throws Exception {
    for (String container : dockerd.docker("ps", "-aq").lines().toList()) {
      dockerd.docker("rm", "-f", container);
    }
    dockerd.docker("system", "prune", "-f", "--all");
    for (String volume : dockerd.docker("volume", "ls", "-q").lines().toList()) {
      dockerd.docker("volume", "rm", volume);
    }
    dockerd.docker("pull", "-q", Dockerd.BUSYBOX);
  }

  static List<Path> backups() throws IOException {
    return archives(Releases.STACKS, "wiki");
  }

  static List<Path> backupsWithImages() throws IOException {
    return archives(Releases.NODES, "idle");
  }

  private static List<Path> archives(Path top, String stack) throws IOException {
    try (Stream<Path> files = Files.walk(top)) {
      return files
          .filter(file -> file.getFileName().toString().matches(stack + "_.*\\.zip"))
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("backups")
  void theStackIsBackWithItsFilesVariablesAndData(Path backup) throws Exception {
    restore(backup);

    String container = dockerd.docker("ps", "-q");
    assertThat(dockerd.docker("exec", container, "sh", "-c", "echo $GREETING; cat /notes.txt"))
        .isEqualToIgnoringNewLines("hello, \"garden\"\nwater the plants");
    assertThat(dockerd.docker("exec", container, "sh", "-c", LOOK)).isEqualTo(DATA.strip());
  }

  @ParameterizedTest
  @MethodSource("backupsWithImages")
  void anImageThatNoRegistryHasIsBack(Path backup) throws Exception {
    assumeTrue(System.getProperty("os.arch").equals("amd64"), "the recorded image is for amd64");
    restore(backup);

    assertThat(dockerd.docker("ps", "--format", "{{.Image}}")).isEqualTo("idle:1");
  }

  static List<Path> tenantsBackups() throws IOException {
    return archives(Releases.NODES, "joana-recipes");
  }

  /** The recording names no tenant, so the node must tell from what it holds. */
  @ParameterizedTest
  @MethodSource("tenantsBackups")
  void aTenantsBackupIsNotRestoredUnconfinedButMovesToHerOwnBox(Path backup) throws Exception {
    try (RunningAgent agent = nodeWith(backup)) {
      assertThat(agent.run("backup", "restore", id(backup)).output()).contains("--take-over");
      RunningAgent.Result moved = agent.run("hosting", "import", backup.toString(), "recipes");
      assertThat(moved.exit()).as(moved.output()).isZero();
    }

    assertThat(dockerd.docker("exec", dockerd.docker("ps", "-q"), "cat", "/data/index.html"))
        .isEqualTo("onion soup");
  }

  private static String id(Path backup) {
    return backup.getFileName().toString().replace(".zip", "");
  }

  private void restore(Path backup) throws IOException {
    try (RunningAgent agent = nodeWith(backup)) {
      RunningAgent.Result restored = agent.run("backup", "restore", id(backup));
      assertThat(restored.exit()).as(restored.output()).isZero();
    }
  }

  private RunningAgent nodeWith(Path backup) throws IOException {
    Path saved = Files.createDirectories(folder.resolve("state/backups"));
    Files.copy(backup, saved.resolve(backup.getFileName()));
    Files.writeString(
        Files.createDirectories(folder.resolve("conf.d")).resolve("20-engine.yaml"),
        "containers: {engine: '%s'}\n".formatted(dockerd.host()));
    return RunningAgent.embedded(folder);
  }
}
