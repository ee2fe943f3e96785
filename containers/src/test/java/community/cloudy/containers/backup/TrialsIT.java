package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.containers.Dockerd;
import community.cloudy.containers.Progress;
import community.cloudy.containers.stacks.StackException;
import community.cloudy.containers.stacks.StackFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups that are tried on a real engine, beside the stacks they are of. */
final class TrialsIT {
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

  /** Their health checks would go on. */
  @AfterEach
  void removeStacks() {
    node.stacks().names().forEach(name -> node.stacks().remove(name, false, Progress.NONE));
  }

  /** Makes a stack that is well while a check succeeds, and returns its backup. */
  private static Path saved(String stack, String check) {
    StackFiles files =
        StackFiles.of(
            """
            services:
              app:
                image: %s
                healthcheck: {test: [CMD-SHELL, "%s"], interval: 2s, retries: 3}
                volumes: ["data:/data"]
            volumes: {data: {}}
            """
                .formatted(StandIns.IMAGE, check));
    node.stacks().create(stack, files, "anna", Progress.NONE);
    SavedStack saved = node.backups().create(stack, "asked", Progress.NONE);
    return node.saved().resolve(saved.id() + ".zip");
  }

  private static Trials trials() {
    return new Trials(node.engine(), node.stacks(), new DiskFloor(1));
  }

  private static void assertThatNothingIsLeft() throws Exception {
    for (String kind : List.of("container", "volume", "network")) {
      assertThat(node.dockerd().docker(kind, "ls")).as(kind).doesNotContain("cloudy-trial");
    }
    assertThat(node.stacks().keeps("cloudy-trial")).isFalse();
  }

  @Test
  void startsBesideItsStackAndLeavesNothing() throws Exception {
    Path backup = saved("garden", "true");

    Set<String> listed = new TreeSet<>();
    Progress progress =
        (step, done, total) -> node.stacks().list().forEach(stack -> listed.add(stack.name()));

    assertThat(trials().test(backup, progress).took()).isPositive();

    assertThatNothingIsLeft();
    assertThat(node.stacks().get("garden").up()).isTrue();
    assertThat(listed)
        .as("what people see meanwhile")
        .contains("garden")
        .doesNotContain("cloudy-trial");
  }

  /** Rewrites a backup as a tenant's was before manifests named tenants. */
  private static void asATenants(Path backup) throws IOException {
    try (Archive archive = Archive.open(backup);
        ArchiveWriter writer = new ArchiveWriter(backup)) {
      Manifest now = archive.manifest();
      for (Manifest.Part part : now.parts()) {
        try (InputStream in = archive.read(part)) {
          assertThat(writer.add(part.name(), in, size -> {})).isEqualTo(part);
        }
      }
      Manifest.Data data = now.data().get(0);
      String moved = "/var/lib/cloudy-tenants/3/cloudy-data/%s.0/%1$s_data".formatted(now.stack());
      writer.finish(
          new Manifest(
              now.stack(),
              now.made(),
              now.reason(),
              now.files(),
              List.of(
                  new Manifest.Data(data.part(), data.volume(), "", data.root(), "", moved),
                  now.data().get(1)),
              now.images(),
              now.composeFile(),
              now.leftOut(),
              false,
              now.savedImages()));
    }
  }

  @Test
  void aForgottenTenantsBackupRunsNowhereUntilItIsTakenOver() throws Exception {
    Path backup = saved("pau-notes", "true");
    String id = SavedStack.of(backup).orElseThrow().id();
    node.stacks().remove("pau-notes", false, Progress.NONE);
    asATenants(backup);

    for (Optional<String> as : List.of(Optional.<String>empty(), Optional.of("clone"))) {
      assertThatThrownBy(() -> node.backups().restore(id, as, true, "anna", Progress.NONE))
          .hasMessageContaining("--take-over");
      assertThat(node.stacks().keeps(as.orElse("pau-notes"))).isFalse();
    }
    trials()
        .test(
            backup,
            (step, done, total) -> assertThat(node.stacks().keeps("cloudy-trial")).isFalse());

    node.backups()
        .restore(id, Optional.of("taken"), false, false, true, List.of(), "anna", Progress.NONE);

    assertThat(node.stacks().get("taken").up()).isTrue();
    SavedStack next = node.backups().create("taken", "asked", Progress.NONE);
    assertThat(node.backups().manifest(next.id()).tenant()).contains("");
  }

  @Test
  void hasNoWayOutAndLeavesNothingWhereItDoesNotBecomeWell() throws Exception {
    Path backup =
        saved(
            "caller", "ping -c 1 -W 1 $$(ip route | sed -n 's/default via //p' | cut -d ' ' -f 1)");

    assertThatThrownBy(() -> trials().test(backup, Progress.NONE))
        .isInstanceOf(StackException.class);

    assertThatNothingIsLeft();
    assertThat(node.stacks().get("caller").up()).isTrue();
  }
}
