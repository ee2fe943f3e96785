package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import community.cloudy.containers.Dockerd;
import community.cloudy.containers.Progress;
import community.cloudy.containers.data.Carrier;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineConfig;
import community.cloudy.containers.stacks.JobRunner;
import community.cloudy.containers.stacks.Saving;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.StackKeeper;
import community.cloudy.containers.stacks.StackStorage;
import community.cloudy.containers.stacks.Stacks;
import community.cloudy.gossip.serf.host.Exec;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What a killed agent leaves is finished or undone by the next, on real Docker and restic. With
 * {@code -Dcloudy.killed=CLASSPATH} the killed one is another build.
 */
final class RecoveryIT {
  private static final Duration SOON = Duration.ofMinutes(3);
  @TempDir static Path engineFolder;
  private static Dockerd dockerd;
  @TempDir Path folder;
  private Engine engine;
  private Stacks stacks;
  private Backups backups;
  private StackKeeper keeper;

  @BeforeAll
  static void startEngine() throws Exception {
    dockerd = Dockerd.start(engineFolder);
  }

  @AfterAll
  static void stopEngine() throws IOException {
    if (dockerd != null) {
      dockerd.close();
    }
  }

  @BeforeEach
  void prepare() throws Exception {
    EmptyRepository.lay(folder.resolve("backups"), folder.resolve("key"));
    open();
  }

  private void open() {
    engine = Engine.at(EngineConfig.of(dockerd.host()), InstantSource.system(), new Random(1));
    stacks = KilledAgent.stacks(folder, dockerd.socket(), engine, dockerd.compose());
    backups = KilledAgent.backups(folder, engine, stacks);
  }

  @AfterEach
  void close() {
    keeper.close();
    Carrier.sweep(engine);
    stacks.remove("app", false, Progress.NONE);
    engine.close();
  }

  private void startAgent() {
    engine.close();
    open();
    keeper = new StackKeeper(engine, stacks, List.of(backups::sweep, stacks::restore));
    await().atMost(SOON).until(() -> stacks.queries().isRestored("app"));
  }

  private void create(StackFiles files) throws Exception {
    stacks.create("app", files, "ana", Progress.NONE);
    Files.createFile(inVolume("a", "first"));
    Files.createFile(inVolume("b", "first"));
  }

  private static String inApp(String script) throws Exception {
    return dockerd.docker("exec", dockerd.container("app", "app"), "sh", "-c", script);
  }

  private Path inVolume(String volume, String file) {
    return Path.of(engine.volumes().inspect("app_" + volume).path(), file);
  }

  private static String files() throws Exception {
    return inApp("find /a /b -mindepth 1 | sort | xargs");
  }

  private static String inspect(String field) throws Exception {
    return dockerd.docker("inspect", "-f", "{{" + field + "}}", dockerd.container("app", "app"));
  }

  private void kill(String operation, String step) throws Exception {
    String classes =
        System.getProperty("cloudy.killed", "") + ":" + System.getProperty("java.class.path");
    Process agent =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                classes,
                KilledAgent.class.getName(),
                folder.toString(),
                dockerd.socket().toString(),
                operation,
                step)
            .inheritIO()
            .start();
    assertThat(agent.waitFor()).isEqualTo(KilledAgent.KILLED);
  }

  /** Puts in place what release d2b2f45 had written when it was killed at the same step. */
  private void asReleased(boolean exchanging) throws IOException {
    if (System.getProperty("cloudy.killed") != null) {
      return;
    }
    Path recorded = Path.of("src/test/resources/interrupted/d2b2f45");
    Path state = folder.resolve("stacks/.state");
    Path journal =
        Files.write(
            state.resolve("app/stack.json"), Files.readAllBytes(recorded.resolve("stack.json")));
    // It wrote this file just after the new version.
    Files.setLastModifiedTime(
        journal, Files.getLastModifiedTime(state.resolve("app/versions/000002/run.yaml")));
    if (exchanging) {
      Files.copy(recorded.resolve("app.restoring"), state.resolve(".work/app.restoring"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "wait until it is healthy, false",
    "wait until it is healthy, true",
    "restore b, true"
  })
  void aFailingUpdateEndsAtTheOldVersionWithTheOldData(String step, boolean released)
      throws Exception {
    create(KilledAgent.app("true"));
    kill("update", step);
    if (released) {
      asReleased(step.startsWith("restore"));
    }

    startAgent();

    assertThat(stacks.get("app").applied()).isEqualTo(1);
    assertThat(files()).isEqualTo("/a/first /b/first");
    assertThat(inspect(".HostConfig.RestartPolicy.Name")).isEqualTo("always");
    assertThat(stacks.get("app").problem()).contains(setAside("migrated"));
  }

  /** Returns the id of the newest backup that a rollback made, which must have {@code file}. */
  private String setAside(String file) throws IOException {
    assertThat(backups.rolledBack()).isNotEmpty();
    String id = backups.rolledBack().get(0).id();
    assertThat(backups.manifest(id).kind().canBeNewest()).isFalse();
    backups.writeFile(id, file, OutputStream.nullOutputStream());
    return id;
  }

  /**
   * Returns what runs {@code script} in the app once it has started, and then does {@code next}.
   */
  private static Progress visitor(String script, Runnable next) {
    AtomicBoolean came = new AtomicBoolean();
    return (step, done, total) -> {
      if (step.equals("wait until it is healthy") && !came.getAndSet(true)) {
        assertThatCode(() -> inApp(script)).doesNotThrowAnyException();
        next.run();
      }
    };
  }

  private void update(String script, Progress progress) {
    StackFiles next = KilledAgent.app(script);
    stacks.update("app", next, Optional.empty(), "ana", backups.saving("app", progress), progress);
  }

  @Test
  void whatWasWrittenDuringACancelledUpdateIsInTheBackupThatTheAnswerNames() throws Exception {
    create(KilledAgent.app("true"));
    startAgent();

    Throwable answer =
        catchThrowable(
            () ->
                update(
                    "touch /a/migrated",
                    visitor("touch /b/letter", Thread.currentThread()::interrupt)));
    boolean unused = Thread.interrupted();

    assertThat(answer).hasMessageContainingAll("Version 1 is back", setAside("letter"));
    assertThat(files()).isEqualTo("/a/first /b/first");
  }

  @Test
  void whatWasWrittenDuringAFailedRestoreOnANewBoxIsInTheBackupThatTheAnswerNames()
      throws Exception {
    create(KilledAgent.app("true"));
    stacks.down("app", Progress.NONE);
    Files.createFile(inVolume("a", "migrated"));
    String unfit = backups.create("app", "asked", Progress.NONE).id();
    Files.delete(inVolume("a", "migrated"));
    StackStorage.awaitData(folder.resolve("stacks"), "app", false);
    startAgent();

    Throwable answer =
        catchThrowable(
            () ->
                backups.restore(
                    unfit, Optional.empty(), true, "ana", visitor("touch /b/letter", () -> {})));

    assertThat(answer).hasMessageContaining(setAside("letter"));
    stacks.startEmpty("app", Progress.NONE);
    assertThat(files()).isEqualTo("/a/first /b/first");
  }

  @Test
  void dataThatCannotBeBackedUpAreNotRolledBack() throws Exception {
    create(KilledAgent.app("true"));
    startAgent();
    Progress visitor = visitor("touch /b/letter; mknod /b/device c 1 8", () -> {});

    assertThatThrownBy(() -> update("touch /a/migrated", visitor))
        .hasMessageContainingAll("stays stopped", "is a device");
    Files.delete(inVolume("b", "device"));

    await().atMost(SOON).ignoreExceptions().until(() -> files().equals("/a/first /b/first"));
    assertThat(stacks.get("app").applied()).isEqualTo(1);
    String unused = setAside("letter");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRestoreIsUndoneEvenIfTheBackupDiskIsReadOnly(boolean released) throws Exception {
    create(KilledAgent.app("true"));
    backups.create("app", "asked", Progress.NONE);
    inApp("touch /a/second /b/second");
    kill("restore", "get the images");
    if (released) {
      asReleased(true);
    }
    Path disk = folder.resolve("backups");
    Files.createFile(disk.resolve("app_20230101T000000Z.zip.new"));
    Exec.run("mount", "--bind", "-o", "ro", disk.toString(), disk.toString());
    try {
      startAgent();
    } finally {
      Exec.run("umount", "--lazy", disk.toString());
    }

    assertThat(files()).isEqualTo("/a/first /a/second /b/first /b/second");
    assertThat(stacks.get("app").problem()).contains("interrupted");
  }

  @Test
  void dockerDoesNotStartAStackThatIsStoppedForAnOperation() throws Exception {
    create(KilledAgent.app("true"));
    kill("backup", "save what changed");
    dockerd.restart();
    String withoutAgent = inspect(".State.Status");

    startAgent();

    assertThat(withoutAgent).isEqualTo("exited");
    assertThat(inspect(".State.Status")).isEqualTo("running");
  }

  @Test
  void aStartThatFailsIsRetried() throws Exception {
    create(KilledAgent.app("true", "ports: ['18090:80']"));
    dockerd.docker("stop", dockerd.container("app", "app"));
    String other =
        dockerd.docker("run", "-d", "-p", "127.0.0.1:18090:80", Dockerd.BUSYBOX, "sleep", "999");
    startAgent();
    String problem = stacks.get("app").problem();

    dockerd.docker("rm", "-f", other);

    assertThat(problem).contains("18090");
    await().atMost(SOON).until(() -> stacks.get("app").problem().isEmpty());
    assertThat(dockerd.docker("port", dockerd.container("app", "app"))).contains("18090");
  }

  @Test
  void anAppIsTakenOutOfItsBackupMode() throws Exception {
    String app =
        """
        {id: app, version: "1", title: {en: A}, tagline: {en: A}, description: {en: A},
         category: documents, licence: MIT, memory: 16m, disk: 1m,
         backup: {before: {service: app, command: [touch, /b/maintenance]},
                  after: {service: app, command: [rm, /b/maintenance]}}}
        """;
    create(KilledAgent.app("true").with("app.yaml", app));
    kill("backup", "save what changed");
    String during = files();

    startAgent();

    assertThat(during).contains("/b/maintenance");
    assertThat(files()).doesNotContain("maintenance");
  }

  @Test
  void aBackupThatNobodyAskedForIsAJobAndCancellingItResumesTheApp() throws Exception {
    create(KilledAgent.app("true"));
    startAgent();
    stacks.showJobsBy(
        new JobRunner() {
          @Override
          public <T> T run(String action, String stack, Function<Progress, T> work) {
            return work.apply(
                (step, done, total) -> {
                  if (step.equals("save what changed")) {
                    Thread.currentThread().interrupt();
                  }
                });
          }
        });

    assertThatThrownBy(() -> backups.create("app", "scheduled", Progress.NONE))
        .isInstanceOf(BackupException.class);

    assertThat(Thread.interrupted()).isTrue();
    assertThat(inspect(".State.Status")).isEqualTo("running");
    assertThat(dockerd.docker("ps", "-q", "--filter", "label=" + Carrier.LABEL)).isEmpty();
  }

  @Test
  void aVanishedVolumeHoldsTheStackUntilARestoreSucceeds() throws Exception {
    create(KilledAgent.app("true"));
    String good = backups.create("app", "asked", Progress.NONE).id();
    stacks.down("app", Progress.NONE);
    Files.createFile(inVolume("a", "migrated"));
    String bad = backups.create("app", "asked", Progress.NONE).id();
    dockerd.docker("volume", "rm", "app_a");
    startAgent();

    assertHeld();
    assertThat(engine.volumes().find("app_a")).isEmpty();
    assertThatThrownBy(() -> backups.restore(bad, Optional.empty(), true, "ana", Progress.NONE))
        .hasMessageContaining("unhealthy");
    assertHeld();

    backups.restore(good, Optional.empty(), true, "ana", Progress.NONE);
    stacks.up("app", Progress.NONE);
    assertThat(files()).isEqualTo("/a/first /b/first");
  }

  private void assertHeld() {
    String gone = "are gone: app_a";
    assertThatThrownBy(() -> stacks.up("app", Progress.NONE)).hasMessageContaining(gone);
    assertThatThrownBy(() -> backups.create("app", "asked", Progress.NONE))
        .hasMessageContaining(gone);
    assertThatThrownBy(() -> backups.parcel("app", "secret").pack("app", Progress.NONE))
        .hasMessageContaining(gone);
  }

  @Test
  void filesBesideEmptyVolumesStopAnUpdateButCachesAndLogsDoNot() throws Exception {
    stacks.create("app", KilledAgent.app("true"), "ana", Progress.NONE);
    startAgent();
    String fill = "for f in %s; do mkdir -p ${f%%/*}; dd if=/dev/zero of=$f bs=1k count=600; done";
    inApp(
        fill.formatted(
            "/tmp/x /var/cache/x.sqlite /app/logs/x /app/out.log.1 /app/x.pyc /root/.npm/x"));
    updateTo("echo 2");

    inApp(fill.formatted("/srv/uploads/roof.jpg"));
    assertThatThrownBy(() -> updateTo("echo 3")).hasMessageContaining("app:/srv/uploads");
    assertThatThrownBy(() -> stacks.remove("app", true, Progress.NONE))
        .hasMessageContaining("app:/srv/uploads");

    inApp("cp /srv/uploads/* /a");
    updateTo("echo 3");
    assertThat(files()).isEqualTo("/a/roof.jpg");
  }

  private void updateTo(String script) {
    stacks.update(
        "app", KilledAgent.app(script), Optional.empty(), "ana", Saving.NONE, Progress.NONE);
  }
}
