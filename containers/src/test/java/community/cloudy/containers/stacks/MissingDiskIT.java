package community.cloudy.containers.stacks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import community.cloudy.containers.Dockerd;
import community.cloudy.containers.Progress;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.policy.Grant;
import community.cloudy.gossip.serf.host.Exec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A stack whose folder is on a disk of its own, which goes and comes back. */
final class MissingDiskIT {
  @TempDir static Path temp;

  @Test
  void waitsForItsDisk() throws Exception {
    Dockerd.needed();
    Path disk = Files.createDirectories(temp.resolve("usb disk"));
    Path photos = disk.resolve("photos");
    try (Dockerd dockerd = Dockerd.shared();
        StacksRig rig = new StacksRig(dockerd.socket(), temp.resolve("stacks"))) {
      mount(disk);
      try {
        Files.createDirectories(photos);
        rig.stacks.grant("album", Grant.parse("bind:" + photos), "ana");
        StackFiles files =
            StacksRig.sleeper(
                "one", "volumes: [\"%s:/photos\"]\n    restart: always".formatted(photos));
        rig.stacks.create("album", files, "ana", Progress.NONE);
        assertThat(rig.stacks.queries().awaitedDisk("album")).isEmpty();
        assertIsRestartedByItsController(dockerd, rig);
        assertIsRestartedWhenItsDiskDropsOff(dockerd, rig, disk);
        assertCanWriteOnceItsDiskIsWritableAgain(dockerd, rig, disk);
      } finally {
        unmount(disk);
      }

      assertThat(rig.stacks.queries().awaitedDisk("album")).contains(disk);
      assertThat(rig.stacks.queries().onDisks(Set.of(disk))).containsExactly("album");
      rig.stacks.restore();
      assertThat(dockerd.docker("ps", "-q")).as("runs on the bare folder").isEmpty();
      assertThat(rig.stacks.get("album").problem()).contains("Its disk " + disk + " is missing");
      Container container =
          rig.engine.containers().inspect(dockerd.container("album", "main")).summary();
      assertIsRefused(
          () ->
              rig.stacks.execute(
                  container, new ContainerCommand(ContainerCommand.Verb.START, Duration.ZERO)));
      rig.stacks.down("album", Progress.NONE);
      assertIsRefused(() -> rig.stacks.up("album", Progress.NONE));
      assertIsRefused(() -> rig.stacks.data("album"));
      assertIsRefused(() -> rig.stacks.apply("album", "ana", Progress.NONE));
      assertThat(photos).doesNotExist();

      mount(disk);
      try {
        Files.createDirectories(photos);
        rig.stacks.restore();
        assertThat(dockerd.docker("ps", "-q")).isNotEmpty();
        assertThat(rig.stacks.get("album").problem()).isEmpty();
      } finally {
        unmount(disk);
      }

      Files.createDirectories(photos);
      rig.stacks.up("album", true, Progress.NONE);
      assertThat(rig.stacks.data("album").others()).as("moved there").hasSize(1);
      rig.removeAll();
    }
  }

  @ParameterizedTest(name = "running: {0}")
  @ValueSource(booleans = {true, false})
  void reportsADiskThatWasSeenMissingOnlyIfItsAppWasRunning(boolean isRunning) throws Exception {
    Dockerd.needed();
    Path disk = Files.createDirectories(temp.resolve("loose-" + isRunning));
    mount(disk);
    try (Dockerd dockerd = Dockerd.shared();
        StacksRig rig = new StacksRig(dockerd.socket(), temp.resolve("stacks-" + isRunning))) {
      rig.stacks.grant("films", Grant.parse("bind:" + disk), "ana");
      StackFiles files = StacksRig.sleeper("one", "volumes: [\"%s:/films\"]".formatted(disk));
      rig.stacks.create("films", files, "ana", Progress.NONE);
      if (!isRunning) {
        rig.stacks.down("films", Progress.NONE);
      }

      unmount(disk);
      rig.stacks.restore();
      Set<Path> whileMissing = rig.stacks.queries().droppedDisks().keySet();
      mount(disk);
      rig.stacks.restore();
      Set<Path> onceBack = rig.stacks.queries().droppedDisks().keySet();
      String running = dockerd.docker("ps", "-q");
      rig.removeAll();

      assertThat(whileMissing).as("the report says that the app was restarted").isEmpty();
      assertThat(onceBack).isEqualTo(isRunning ? Set.of(disk) : Set.of());
      assertThat(!running.isEmpty()).isEqualTo(isRunning);
    } finally {
      unmount(disk);
    }
  }

  @Test
  void doesNotReportTheDisconnectionOfARemovedAppForTheNextAppOnThatDisk() throws Exception {
    Dockerd.needed();
    Path disk = Files.createDirectories(temp.resolve("reused"));
    mount(disk);
    try (Dockerd dockerd = Dockerd.shared();
        StacksRig rig = new StacksRig(dockerd.socket(), temp.resolve("stacks-reused"))) {
      StackFiles files = StacksRig.sleeper("one", "volumes: [\"%s:/music\"]".formatted(disk));
      rig.stacks.grant("music", Grant.parse("bind:" + disk), "ana");
      rig.stacks.create("music", files, "ana", Progress.NONE);
      unmount(disk);
      rig.stacks.restore();
      rig.removeAll();

      mount(disk);
      rig.stacks.grant("music", Grant.parse("bind:" + disk), "ana");
      rig.stacks.create("music", files, "ana", Progress.NONE);
      rig.stacks.restore();
      Set<Path> reported = rig.stacks.queries().droppedDisks().keySet();
      rig.removeAll();

      assertThat(reported).isEmpty();
    } finally {
      unmount(disk);
    }
  }

  /** A power cut can come at any time, and Docker would then start it before its disk is there. */
  @Test
  void isNeverLeftToDockerAndYetGetsSeveralTriesAtItsStart() throws Exception {
    Dockerd.needed();
    Path disk = Files.createDirectories(temp.resolve("second"));
    mount(disk);
    try (Dockerd dockerd = Dockerd.shared();
        StacksRig rig = new StacksRig(dockerd.socket(), temp.resolve("others"))) {
      String text =
          """
          services:
            db:
              image: %1$s
              network_mode: none
              init: true
              restart: always
              volumes: ["%2$s:/data"]
              command: [sh, -c, "echo >>/data/tries; test `wc -l </data/tries` -gt 2 && sleep 999"]
              healthcheck: {test: [CMD, test, -e, /data/go], interval: 1s, retries: 200}
            main:
              image: %1$s
              network_mode: none
              init: true
              command: [sleep, "999"]
              depends_on: {db: {condition: service_healthy}}
          """
              .formatted(Dockerd.BUSYBOX, disk);
      StackFiles files =
          new StackFiles(new TreeMap<>(Map.of(StackFiles.COMPOSE, text.getBytes(UTF_8))));
      rig.stacks.grant("shop", Grant.parse("bind:" + disk), "ana");
      CompletableFuture<Void> created =
          CompletableFuture.runAsync(() -> rig.stacks.create("shop", files, "ana", Progress.NONE));
      await()
          .atMost(Duration.ofMinutes(2))
          .until(() -> disk.resolve("tries").toFile().length() > 2);
      String id = dockerd.container("shop", "db");
      String policy = dockerd.docker("inspect", "-f", "{{.HostConfig.RestartPolicy.Name}}", id);
      List<String> onDisk = rig.stacks.queries().onDisks(Set.of(disk));
      Files.createFile(disk.resolve("go"));
      created.join();
      rig.removeAll();
      assertThat(policy).isEqualTo("no");
      assertThat(onDisk).as("known before its first start has ended").containsExactly("shop");
    } finally {
      unmount(disk);
    }
  }

  private static void assertCanWriteOnceItsDiskIsWritableAgain(
      Dockerd dockerd, StacksRig rig, Path disk) throws Exception {
    rig.stacks.down("album", Progress.NONE);
    String unused = Exec.run("mount", "-o", "remount,ro", disk.toString());
    rig.stacks.up("album", Progress.NONE);
    unused = Exec.run("mount", "-o", "remount,rw", disk.toString());
    rig.stacks.restore();
    dockerd.docker("exec", dockerd.container("album", "main"), "touch", "/photos/later");
    assertThat(disk.resolve("photos/later")).exists();
  }

  private static void assertIsRestartedByItsController(Dockerd dockerd, StacksRig rig)
      throws Exception {
    String id = dockerd.container("album", "main");
    assertThat(dockerd.docker("inspect", "-f", "{{.HostConfig.RestartPolicy.Name}}", id))
        .isEqualTo("no");
    CountDownLatch listens = new CountDownLatch(1);
    StackKeeper keeper = new StackKeeper(rig.engine, rig.stacks, List.of(listens::countDown));
    try (keeper) {
      listens.await();
      String pid = dockerd.docker("inspect", "-f", "{{.State.Pid}}", id);
      ProcessHandle.of(Long.parseLong(pid)).orElseThrow().destroyForcibly();
      await()
          .atMost(Duration.ofMinutes(2))
          .until(
              () ->
                  dockerd
                      .docker(
                          "inspect", "-f", "{{.State.Pid}} {{.HostConfig.RestartPolicy.Name}}", id)
                      .matches("(?!0 |" + pid + " )[0-9]+ no"));
      // Closing the keeper would interrupt that start.
      await().until(() -> !rig.stacks.queries().isBusy("album"));
    }
  }

  private static void assertIsRestartedWhenItsDiskDropsOff(
      Dockerd dockerd, StacksRig rig, Path disk) throws Exception {
    assertThat(rig.stacks.queries().droppedDisks()).isEmpty();
    unmount(disk);
    mount(disk);
    Files.writeString(Files.createDirectories(disk.resolve("photos")).resolve("new"), "back");
    rig.stacks.restore();
    assertThat(dockerd.docker("exec", dockerd.container("album", "main"), "ls", "/photos"))
        .isEqualTo("new");
    assertThat(rig.stacks.get("album").problem()).isEmpty();
    assertThat(rig.stacks.queries().droppedDisks()).containsOnlyKeys(disk);
  }

  private static void assertIsRefused(org.assertj.core.api.ThrowableAssert.ThrowingCallable deed) {
    assertThatThrownBy(deed)
        .isInstanceOf(StackException.class)
        .hasMessageContaining("is missing. Connect it");
  }

  private static void mount(Path disk) throws Exception {
    String unused = Exec.run("mount", "-t", "tmpfs", "-o", "size=1m", "tmpfs", disk.toString());
  }

  private static void unmount(Path disk) throws Exception {
    String unused = Exec.run("umount", disk.toString());
  }
}
