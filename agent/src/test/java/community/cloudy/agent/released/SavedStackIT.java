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
import org.assertj.core.api.ThrowingConsumer;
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

  @TempDir private Path folder;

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
    restore(
        backup,
        dockerd -> {
          String container = dockerd.docker("ps", "-q");
          assertThat(
                  dockerd.docker("exec", container, "sh", "-c", "echo $GREETING; cat /notes.txt"))
              .isEqualToIgnoringNewLines("hello, \"garden\"\nwater the plants");
          assertThat(dockerd.docker("exec", container, "sh", "-c", LOOK)).isEqualTo(DATA.strip());
        });
  }

  @ParameterizedTest
  @MethodSource("backupsWithImages")
  void anImageThatNoRegistryHasIsBack(Path backup) throws Exception {
    assumeTrue(System.getProperty("os.arch").equals("amd64"), "the recorded image is for amd64");
    restore(
        backup,
        dockerd -> assertThat(dockerd.docker("ps", "--format", "{{.Image}}")).isEqualTo("idle:1"));
  }

  static List<Path> tenantsBackups() throws IOException {
    return archives(Releases.NODES, "joana-recipes");
  }

  /** The recording names no tenant, so the node must tell from what it holds. */
  @ParameterizedTest
  @MethodSource("tenantsBackups")
  void aTenantsBackupIsNotRestoredUnconfinedButMovesToHerOwnBox(Path backup) throws Exception {
    withNode(
        backup,
        (agent, id) -> {
          assertThat(agent.run("backup", "restore", id).output()).contains("--take-over");
          RunningAgent.Result moved = agent.run("hosting", "import", backup.toString(), "recipes");
          assertThat(moved.exit()).as(moved.output()).isZero();
        },
        dockerd ->
            assertThat(
                    dockerd.docker("exec", dockerd.docker("ps", "-q"), "cat", "/data/index.html"))
                .isEqualTo("onion soup"));
  }

  private interface Commands {
    void run(RunningAgent agent, String backup) throws Exception;
  }

  private void restore(Path backup, ThrowingConsumer<Dockerd> then) throws Exception {
    withNode(
        backup,
        (agent, id) -> {
          RunningAgent.Result restored = agent.run("backup", "restore", id);
          assertThat(restored.exit()).as(restored.output()).isZero();
        },
        then);
  }

  private void withNode(Path backup, Commands commands, ThrowingConsumer<Dockerd> then)
      throws Exception {
    Dockerd.needed();
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/docker-compose")), "needs docker-compose");
    String file = backup.getFileName().toString();
    Path saved = Files.createDirectories(folder.resolve("state/backups"));
    Files.copy(backup, saved.resolve(file));
    Path engine = Files.createDirectories(folder.resolve("engine"));
    // The test's registry plays Docker Hub, from which tenants' images come.
    try (Dockerd dockerd = Dockerd.start(engine, "--registry-mirror=http://127.0.0.1:5000")) {
      Files.writeString(
          Files.createDirectories(folder.resolve("conf.d")).resolve("20-engine.yaml"),
          "containers: {engine: '%s'}\n".formatted(dockerd.host()));
      try (RunningAgent agent = RunningAgent.start(folder)) {
        commands.run(agent, file.replace(".zip", ""));
      }
      then.accept(dockerd);
    }
  }
}
