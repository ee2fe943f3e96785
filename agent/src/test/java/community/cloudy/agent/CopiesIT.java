package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.containers.Dockerd;
import community.cloudy.services.spi.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node with a stack, its copies at a neighbour, and an export from those: all of it real. */
@Timeout(900)
@Tag("copies")
@Tag("every-day")
final class CopiesIT {
  private static final String COMPOSE =
      """
      services:
        app:
          image: %s
          entrypoint: [sh, -c, "trap 'exit 0' TERM; sleep 10000 & wait"]
          healthcheck: {test: [CMD, test, -f, /data/diary], interval: 5s, retries: 60}
          volumes: ["data:/data"]
      volumes: {data: {}}
      """
          .formatted(Dockerd.BUSYBOX);

  @TempDir private Path folder;
  private Dockerd dockerd;
  private int cellarPort;

  @BeforeEach
  void startEngine() throws Exception {
    Dockerd.needed();
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/docker-compose")), "needs docker-compose");
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/restic")), "needs restic");
    dockerd = Dockerd.shared();
    cellarPort = Ports.free();
  }

  @AfterEach
  void stopEngine() throws IOException {
    if (dockerd != null) {
      dockerd.close();
    }
  }

  private Path etc() {
    return folder.resolve("attic/etc");
  }

  private RunningAgent cellar() throws Exception {
    String offer =
        "services: {copies: {enabled: true, offer: {room: 1g, port: %d}}}".formatted(Ports.free());
    return RunningAgent.embedded(
        "cellar",
        cellarPort,
        Files.createDirectories(folder.resolve("cellar")),
        ", profile: local" + key(folder.resolve("cellar")),
        offer);
  }

  /** Starts the attic, whose state lies beside its configuration as on a real box. */
  private RunningAgent attic() throws Exception {
    Files.writeString(
        Files.createDirectories(etc().resolve("conf.d")).resolve("10-places.yaml"),
        "node: {data: '%s'}\ncontainers: {engine: '%s'}\n"
            .formatted(folder.resolve("attic/state"), dockerd.host()));
    String gossip = ", join: ['127.0.0.1:%d'], profile: local".formatted(cellarPort) + key(etc());
    return RunningAgent.embedded(etc(), gossip, "services: {copies: {enabled: true}}");
  }

  /** Returns the setting that names the community's key, which lies beside it, as on a real box. */
  private static String key(Path etc) throws IOException {
    Path file = etc.resolve("gossip.key");
    if (!Files.exists(file)) {
      Files.writeString(file, "MDEyMzQ1Njc4OWFiY2RlZg==\n");
    }
    return ", encrypt_key_file: " + file;
  }

  private static String run(RunningAgent agent, String... arguments) throws Exception {
    RunningAgent.Result result = agent.run(arguments);
    assertThat(result.exit()).as(result.output()).isZero();
    return result.output();
  }

  private static void until(Callable<Boolean> condition) {
    await().atMost(Duration.ofMinutes(3)).pollInterval(Duration.ofMillis(500)).until(condition);
  }

  @Test
  void aNeighbourKeepsCopiesAndRecoversOneAppWithTheSheet() throws Exception {
    Path sheet = folder.resolve("sheet.txt");
    try (RunningAgent cellar = cellar()) {
      try (RunningAgent attic = attic()) {
        Path compose = Files.writeString(folder.resolve("compose.yaml"), COMPOSE);
        Thread writer = new Thread(this::write);
        writer.start();
        run(attic, "stack", "create", "garden", "-f", compose.toString());
        writer.join();
        run(attic, "backup", "create", "garden");
        until(() -> run(attic, "services", "--type", "copies").contains("Room for copies"));

        until(() -> attic.run("copies", "ask", "cellar", "500m").exit() == 0);
        assertThat(run(cellar, "copies", "requests")).contains("attic", "asks", "500.0 MiB");
        run(cellar, "copies", "allow", "attic", "500m");
        assertThat(run(attic, "copies", "now")).contains("cellar: has copies of all backups");

        assertThat(run(attic, "copies"))
            .contains("garden", "the node itself", "1 of 30 parts verified", "started from its");
        assertThat(run(attic, "stack", "ls")).doesNotContain("trial");
        assertThat(run(attic, "module", "logs", "copies")).contains("it started");
        MetricsReferenceIT.explains(cellar, "copies");
        assertThat(run(attic, "copies", "check", "cellar")).contains("are intact");
        assertThat(run(attic, "copies", "trial", "garden")).contains("started from its copy");
        assertThat(run(attic, "copies", "ls", "garden")).contains("cellar").doesNotContain("node");
        assertThat(run(attic, "copies", "fetch", "cellar", "garden")).contains("It is here");
        assertThat(run(attic, "copies", "fetch", "cellar", "garden", "--as-of", "2099-01-01"))
            .contains("It is here");
        assertThat(run(attic, "copies", "sheet", "--parts").lines()).hasSize(3);
        assertThat(run(cellar, "copies", "bring-back", "attic")).contains("Recovered");
        Files.writeString(sheet, run(attic, "copies", "sheet"));
        theStatusFollowsTheEndOfTheAgreement(attic, cellar);
        run(attic, "stack", "rm", "garden", "--data", "--no-backup");
      }

      Path export = folder.resolve("garden.zip");
      run(
          cellar,
          "hosting",
          "recover",
          "garden",
          export.toString(),
          "--from=cellar",
          "--sheet=" + sheet,
          "--engine=" + dockerd.socket());

      try (RunningAgent attic = attic()) {
        // It becomes healthy only with its data.
        run(attic, "hosting", "import", export.toString(), "recovered");
      }
    }
  }

  private static void theStatusFollowsTheEndOfTheAgreement(RunningAgent attic, RunningAgent cellar)
      throws Exception {
    String code = run(attic, "backup", "sheet").replaceAll("(?s).*--saved (\\w+).*", "$1");
    run(attic, "backup", "sheet", "--saved", code);
    assertThat(attic.run("backup", "status").output()).containsPattern("garden +yes");
    run(cellar, "agreements", "end", "attic");

    // The node's own visits are minutes apart.
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () -> assertThat(attic.run("backup", "status").output()).containsPattern("garden +no"));
    assertThat(run(attic, "copies", "fetch", "cellar", "garden")).contains("It is here");
  }

  /** The stack is well only once its data are there. */
  private void write() {
    until(
        () -> {
          String app =
              dockerd.docker("ps", "-q", "--filter", "label=com.docker.compose.project=garden");
          return !app.isEmpty()
              && dockerd
                  .docker("exec", app, "sh", "-c", "printf 'dear diary' > /data/diary; echo done")
                  .contains("done");
        });
  }
}
