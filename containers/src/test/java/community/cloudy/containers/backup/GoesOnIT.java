package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.base.RefusedException;
import community.cloudy.containers.Dockerd;
import community.cloudy.containers.Noting;
import community.cloudy.containers.Progress;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.stacks.ContainerCommand;
import community.cloudy.containers.stacks.Saving;
import community.cloudy.containers.stacks.StackException;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.StacksRig;
import community.cloudy.gossip.serf.host.Exec;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A stack that was stopped for a step that came to nothing runs as it did before. */
final class GoesOnIT {
  @TempDir static Path temp;
  private static SavingNode node;

  @BeforeAll
  static void start() throws Exception {
    Dockerd.needed();
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/docker-compose")), "needs docker-compose");
    // A disk that can be filled.
    Path stacks = Files.createDirectories(temp.resolve("stacks"));
    Exec.run("mount", "-t", "tmpfs", "-o", "size=4m", "tmpfs", stacks.toString());
    node = SavingNode.withArchives(temp);
    node.stacks().create("small", files("one"), "anna", Progress.NONE);
  }

  @AfterAll
  static void stop() throws Exception {
    if (node != null) {
      node.close();
    }
    Exec.run("umount", "--lazy", temp.resolve("stacks").toString());
  }

  private static StackFiles files(String mark) {
    return StackFiles.of(
        """
        services:
          app:
            image: %s
            network_mode: none
            environment: {MARK: %s}
            volumes: ["data:/data"]
        volumes: {data: {}}
        """
            .formatted(StandIns.IMAGE, mark));
  }

  private static void update(Progress progress) {
    node.stacks()
        .update(
            "small",
            files("never"),
            Optional.empty(),
            "anna",
            node.backups().saving("small", Progress.NONE),
            progress);
  }

  private static String running(String stack) throws Exception {
    return node.dockerd()
        .docker("ps", "-q", "--no-trunc", "--filter", "label=com.docker.compose.project=" + stack);
  }

  @Test
  void whatCannotBeSavedIsNeitherChangedNorStopped() throws Exception {
    node.inVolume("small_data", "mknod random c 1 8");
    String before = running("small");
    assertThat(before).isNotEmpty();

    assertThatThrownBy(() -> update(Progress.NONE)).hasMessageContaining("Did not change small");
    assertThat(running("small")).isEqualTo(before);
    assertThatThrownBy(
            () ->
                node.stacks()
                    .rollback(
                        "small",
                        1,
                        "anna",
                        node.backups().saving("small", Progress.NONE),
                        Progress.NONE))
        .hasMessageContaining("Did not change small");
    assertThat(running("small")).isEqualTo(before);
    assertThatThrownBy(() -> node.backups().remove("small", Progress.NONE))
        .hasMessageContaining("Did not remove small");
    assertThat(running("small")).isEqualTo(before);

    node.stacks().down("small", Progress.NONE);
    assertThatThrownBy(() -> update(Progress.NONE)).hasMessageContaining("Did not change small");
    assertThat(running("small")).isEmpty();
    node.stacks().up("small", Progress.NONE);
    node.inVolume("small_data", "rm random");
  }

  @Test
  void whoeverLooksMeanwhileSeesThatItIsSaved() {
    Set<Boolean> seen = new HashSet<>();

    SavedStack saved =
        node.backups()
            .create(
                "small",
                "asked",
                (step, done, total) -> {
                  if (step.equals("save data")) {
                    seen.add(node.stacks().get("small").saving());
                    Container stopped =
                        node.stacks()
                            .get("small")
                            .services()
                            .orElseThrow()
                            .get(0)
                            .containers()
                            .get(0);
                    assertThatThrownBy(
                            () ->
                                node.stacks()
                                    .execute(
                                        stopped,
                                        new ContainerCommand(
                                            ContainerCommand.Verb.START, Duration.ZERO)))
                        .hasMessageContaining("is being backed up");
                    assertThatThrownBy(() -> node.stacks().execute(stopped, () -> seen.add(false)))
                        .hasMessageContaining("is being backed up");
                  }
                });

    assertThat(seen).containsExactly(true);
    assertThat(node.stacks().get("small").saving()).isFalse();
    node.backups().delete(saved.id());
  }

  @Test
  void aFullDiskKeepsNoStackFromItsStart() throws Exception {
    String before = running("small");
    Path filling = temp.resolve("stacks/filling");
    Backups backups = node.backups();

    assertThatThrownBy(
            () ->
                node.stacks()
                    .update(
                        "small",
                        files("never"),
                        Optional.empty(),
                        "anna",
                        Saving.first(
                            () -> {
                              backups.beforeUpdate("small", Progress.NONE);
                              fill(filling);
                            }),
                        Progress.NONE))
        .isInstanceOfSatisfying(
            StackException.class,
            e -> assertThat(e.reason()).isEqualTo(RefusedException.Code.STORAGE));

    assertThat(running("small")).isEqualTo(before);
    Files.delete(filling);
  }

  private static void fill(Path file) {
    try (OutputStream out = Files.newOutputStream(file)) {
      while (true) {
        out.write(new byte[4096]);
      }
    } catch (IOException e) {
      assertThat(e).hasMessageContaining("No space left");
    }
  }

  @Test
  void whatOthersMadeRunsAfterTheNextStart() throws Exception {
    Path folder = Files.createDirectories(temp.resolve("theirs"));
    Files.write(
        folder.resolve(StackFiles.COMPOSE), files("four").content().get(StackFiles.COMPOSE));
    node.compose(folder, "-p", "theirs", "up", "-d");
    node.stacks().adopt("theirs", false, "anna");
    String before = running("theirs");

    // Here the agent is killed.
    StacksRig.halt(node.stacks(), "theirs");
    assertThat(running("theirs")).isEmpty();
    node.stacks().restore();

    assertThat(running("theirs")).isEqualTo(before);
    node.stacks().remove("theirs", false, Progress.NONE);
  }

  @Test
  void aBackupWaitsForServicesThatAreShuttingDownAndNamesThoseItKills() throws Exception {
    String compose =
        """
        x-all: &all {image: "%s", network_mode: none, volumes: ["data:/data"]}
        x-slow: &slow "trap 'sleep 14; touch /data/$$0; exit' TERM; sleep 10000 & wait"
        services:
          slow: {<<: *all, command: [sh, -c, *slow, slow]}
          wrapped: {<<: *all, command: [sh, -c, *slow, wrapped], init: true}
          limited: {<<: *all, command: [sh, -c, *slow, limited], stop_grace_period: 1s}
          deaf: {<<: *all, command: [sleep, "10000"]}
        volumes: {data: {}}
        """
            .formatted(Dockerd.BUSYBOX);
    node.stacks().create("slow", StackFiles.of(compose), "anna", Progress.NONE);
    List<String> notes = new ArrayList<>();
    long begun = System.nanoTime();
    node.backups().create("slow", "asked", new Noting(notes));
    assertThat(Duration.ofNanos(System.nanoTime() - begun))
        .as("the deaf one does not get five minutes")
        .isLessThan(Duration.ofMinutes(3));
    assertThat(node.stacks().forBackups().killed("slow")).containsExactly("deaf", "limited");
    for (String id : node.dockerd().docker("ps", "-q", "-f", "name=slow").lines().toList()) {
      node.engine().containers().remove(id, true, false);
    }
    String written = node.inVolume("slow_data", "ls");
    node.stacks()
        .update(
            "slow",
            SavingNode.standIn("'data:/data'", "data: {}"),
            Optional.empty(),
            "anna",
            Saving.NONE,
            Progress.NONE);
    node.backups().create("slow", "asked", Progress.NONE);
    assertThat(node.stacks().forBackups().killed("slow")).isEmpty();
    node.stacks().remove("slow", false, Progress.NONE);

    assertThat(written.lines()).containsExactly("slow", "wrapped");
    assertThat(notes)
        .singleElement()
        .asString()
        .contains("limited of slow was killed after 1 s", "deaf of slow was killed after 10 s")
        .doesNotContain("slow of", "wrapped of");
  }

  @Test
  void aRestoreThatLacksAnExternalNetworkIsRefusedBeforeAnythingChanges() throws Exception {
    String compose =
        """
        services: {app: {image: "stand-in:1", networks: [front], volumes: ["data:/data"]}}
        networks: {front: {external: true, name: proxy}}
        volumes: {data: {}}
        """;
    node.dockerd().docker("network", "create", "proxy");
    node.stacks().grant("joined", new Grant(Grant.Kind.NETWORK, "proxy"), "anna");
    node.stacks().create("joined", StackFiles.of(compose), "anna", Progress.NONE);
    node.stacks().down("joined", Progress.NONE);
    String id = node.backups().create("joined", "asked", Progress.NONE).id();
    node.dockerd().docker("network", "rm", "proxy");
    Runnable restore =
        () -> node.backups().restore(id, Optional.empty(), true, "anna", Progress.NONE);

    assertThatThrownBy(restore::run).hasMessageContaining("docker network create proxy");
    assertThat(node.stacks().queries().versions("joined")).hasSize(1);

    node.dockerd().docker("network", "create", "proxy");
    restore.run();
    node.stacks().remove("joined", false, Progress.NONE);
    node.dockerd().docker("network", "rm", "proxy");
  }
}
