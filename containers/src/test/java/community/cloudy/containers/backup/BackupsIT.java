package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.base.RefusedException;
import community.cloudy.containers.Dockerd;
import community.cloudy.containers.Progress;
import community.cloudy.containers.backup.archive.Archive;
import community.cloudy.containers.data.Carrier;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.stacks.StackException;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.Version;
import community.cloudy.containers.stacks.Wanted;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups of a small stack on a real engine, and what happens at the same time. */
final class BackupsIT {
  @TempDir static Path temp;
  private static SavingNode node;

  @BeforeAll
  static void start() throws Exception {
    Dockerd.needed();
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/docker-compose")), "needs docker-compose");
    node = SavingNode.start(temp, List.of());
    List<Throwable> refused = new ArrayList<>();
    Progress meddle =
        (step, done, total) -> {
          if (step.equals("start")) {
            refused.add(failure(() -> node.backups().create("small", "too", Progress.NONE)));
          }
        };

    node.stacks().create("small", files("one"), "anna", meddle);

    assertThat(refused).as("saved while it is changed").hasSize(1).allSatisfy(BackupsIT::isBusy);
  }

  @AfterAll
  static void stop() throws IOException {
    if (node != null) {
      node.close();
    }
  }

  @AfterEach
  void removeBackups() {
    node.backups().list().forEach(saved -> node.backups().delete(saved.id()));
  }

  private static StackFiles files(String mark) {
    return StackFiles.of(
        """
        services:
          app:
            image: stand-in:1
            environment: {MARK: %s}
            volumes: ["data:/data"]
        volumes: {data: {}}
        """
            .formatted(mark));
  }

  private static Backups backups(DiskFloor floor) {
    return new Backups(node.saved(), node.engine(), node.stacks(), floor, InstantSource.system());
  }

  @SuppressWarnings("deprecation") // Released methods must keep working.
  private static void update(Backups backups, String mark) {
    node.stacks()
        .update(
            "small",
            files(mark),
            Optional.empty(),
            "anna",
            () -> backups.beforeUpdate("small", Progress.NONE),
            Progress.NONE);
  }

  /** Returns the only container of a stack that runs; an empty text if none does. */
  private static String running(String stack) throws Exception {
    return node.dockerd()
        .docker("ps", "-q", "--filter", "label=com.docker.compose.project=" + stack);
  }

  /** Returns the variables of the only container of a stack that runs. */
  private static String variables(String stack) throws Exception {
    return node.dockerd().docker("inspect", "-f", "{{.Config.Env}}", running(stack));
  }

  @Test
  void refusesADamagedArchiveWhole() throws Exception {
    SavedStack saved = node.backups().create("small", "asked", Progress.NONE);
    Path archive = node.saved().resolve(saved.id() + ".zip");
    byte[] whole = Files.readAllBytes(archive);
    Random random = new Random(5);
    for (int i = 0; i < 12; i++) {
      byte[] bad = i % 2 == 0 ? Arrays.copyOf(whole, random.nextInt(whole.length)) : whole.clone();
      if (i % 2 == 1) {
        bad[random.nextInt(bad.length * 9 / 10)] ^= 0x55;
      }
      Files.write(archive, bad);
      assertThatThrownBy(() -> restore(saved, false))
          .as("damage %d", i)
          .isInstanceOfSatisfying(
              BackupException.class,
              e -> assertThat(e.reason()).isEqualTo(RefusedException.Code.DAMAGED));
      assertThat(node.stacks().list()).noneMatch(stack -> stack.name().equals("other"));
      assertThat(node.dockerd().docker("volume", "ls", "-q")).doesNotContain("other");
    }
    Files.write(archive, whole);
    restore(saved, false);
    assertThat(node.content("other_data")).isEqualTo(node.content("small_data"));
    assertThatThrownBy(() -> restore(saved, false))
        .hasMessageContaining("there is a stack of that name");
    restore(saved, true);
    assertThat(node.backups().list()).anyMatch(it -> it.stack().equals("other"));
    node.stacks().remove("other", false, Progress.NONE);
  }

  /** Writes into the volume of a stack as its program would. */
  private static void write(String stack, String script) throws Exception {
    node.dockerd()
        .docker(
            "run",
            "--rm",
            "--network=none",
            "-v",
            stack + "_data:/v",
            "stand-in:1",
            "sh",
            "-c",
            "cd /v; " + script);
  }

  @Test
  void filesWithHolesComeBackWithThem() throws Exception {
    write(
        "small",
        "dd if=/dev/urandom of=table bs=1k count=200; dd if=/dev/urandom of=table bs=1k seek=208"
            + " count=200 conv=notrunc; dd if=/dev/zero of=disk bs=1k seek=90000 count=0");
    SavedStack saved = node.backups().create("small", "asked", Progress.NONE);

    restore(saved, false);

    assertThat(node.content("other_data")).isEqualTo(node.content("small_data"));
    String room = node.dockerd().docker("exec", running("other"), "du", "-sk", "/data");
    assertThat(Integer.parseInt(room.split("\\s", 2)[0])).isLessThan(10_000);
    node.stacks().remove("other", false, Progress.NONE);
    write("small", "rm table disk");
  }

  @Test
  void whatNoBackupBringsBackIsNamed() throws Exception {
    write("small", "mknod random c 1 8");

    assertThatThrownBy(() -> node.backups().create("small", "asked", Progress.NONE))
        .hasMessageMatching(
            "Could not save small: what was saved could not be restored: .*/random is a device\\."
                + " Take that out of its data\\. The new archive was removed\\.");

    assertThat(node.backups().list()).isEmpty();
    assertThat(running("small")).isNotEmpty();
    write("small", "rm random");
  }

  @Test
  void restoresWhatTheFirstReleaseSaved() throws Exception {
    String id = "wiki_20261218T041949Z";
    try (InputStream saved =
        Objects.requireNonNull(
            getClass().getResourceAsStream("/released/728afe9/" + id + ".zip"))) {
      Files.copy(saved, Files.createDirectories(node.saved()).resolve(id + ".zip"));
    }

    node.backups().restore(id, Optional.empty(), false, "anna", Progress.NONE);

    String content =
        node.dockerd()
            .docker(
                "run",
                "--rm",
                "-v",
                "wiki_pages:/v",
                "stand-in:1",
                "sh",
                "-c",
                "cd /v; find . | while read -r f; do stat -c '%n %f %u %g %h' \"$f\"; done");
    assertThat(content)
        .contains(". 41ed 35 36", "./deep 45f8 35 36", "./deep/a name with spaces 81a4 1000 1000")
        .contains("./deep/er/run 89ed 0 0", "./deep/same 81a0 33 34 2", "./empty 43ff 0 0");
    assertThat(node.stacks().files("wiki").content()).containsKeys("notes.txt", ".env");
    node.stacks().remove("wiki", false, Progress.NONE);
  }

  private static void restore(SavedStack saved, boolean replace) {
    node.backups().restore(saved.id(), Optional.of("other"), replace, "anna", Progress.NONE);
  }

  @Test
  void aStackIsNotChangedWhileItIsSaved() throws Exception {
    List<Throwable> refused = new ArrayList<>();
    Progress meddle =
        (step, done, total) -> {
          if (step.equals("save data") && refused.isEmpty()) {
            refused.add(failure(() -> node.stacks().restart("small", Progress.NONE)));
            refused.add(failure(() -> node.stacks().remove("small", true, Progress.NONE)));
            refused.add(failure(() -> node.backups().create("small", "too", Progress.NONE)));
          }
        };

    node.backups().create("small", "asked", meddle);

    assertThat(refused).hasSize(3).allSatisfy(BackupsIT::isBusy);
    assertThat(variables("small")).contains("MARK=");
  }

  /** Returns what {@code work} fails with on another thread. */
  private static Throwable failure(Runnable work) {
    try {
      CompletableFuture.runAsync(work).join();
      return new AssertionError("it was done");
    } catch (CompletionException e) {
      return e.getCause();
    }
  }

  private static void isBusy(Throwable failure) {
    assertThat(failure)
        .isInstanceOfSatisfying(
            StackException.class,
            e -> assertThat(e.reason()).isEqualTo(RefusedException.Code.STACK_BUSY));
  }

  @Test
  void anUpdateIsPrecededByABackupOfWhatWas() throws Exception {
    Backups backups = backups(new DiskFloor(1));
    update(backups, "two");
    SavedStack first = backups.list().get(0);
    for (int i = 1; i <= 3; i++) {
      Files.copy(
          node.saved().resolve(first.id() + ".zip"),
          node.saved().resolve("small_2023010%dT000000Z.zip".formatted(i)));
    }

    update(backups, "three");

    assertThat(variables("small")).contains("MARK=three");
    List<String> ids = backups.list().stream().map(SavedStack::id).toList();
    assertThat(ids).hasSize(3).contains(first.id(), "small_20230103T000000Z");
    assertThat(backups.manifest(ids.get(0)).reason()).isEqualTo("before update");
    assertThat(backups.manifest(ids.get(0)).data()).hasSize(1);
    try (Archive archive = Archive.open(node.saved().resolve(ids.get(0) + ".zip"))) {
      byte[] compose = archive.files().content().get(StackFiles.COMPOSE);
      assertThat(new String(compose, StandardCharsets.UTF_8)).contains("MARK: two");
    }
  }

  @Test
  void backupsOfAClockThatWasAheadTakeNobodysPlace() throws Exception {
    Backups backups = backups(new DiskFloor(1));
    update(backups, "before");
    List<String> ahead =
        List.of("small_20990101T000000Z", "small_20990102T000000Z", "small_20990103T000000Z");
    Path one = node.saved().resolve(backups.list().get(0).id() + ".zip");
    for (String id : ahead) {
      Files.copy(one, node.saved().resolve(id + ".zip"));
    }
    Files.delete(one);

    update(backups, "after");

    List<String> ids = backups.list().stream().map(SavedStack::id).toList();
    assertThat(ids).containsAll(ahead).hasSizeGreaterThan(ahead.size());
    ahead.forEach(backups::delete);
  }

  @Test
  void whatAnAdminAllowsComesBackOnlyIfOneAllowsItAgain() throws Exception {
    StackFiles files =
        StackFiles.of(
            "services: {app: {image: 'stand-in:1', cap_add: [NET_ADMIN], volumes:"
                + " ['data:/data']}}\n"
                + "volumes: {data: {}}\n");
    List<Grant> allow = List.of(Grant.parse("cap:NET_ADMIN"));
    node.stacks().create("network", new Wanted(files, Map.of(), allow), "anna", Progress.NONE);
    SavedStack saved = node.backups().create("network", "asked", Progress.NONE);
    String before = node.content("network_data");
    node.stacks().remove("network", false, Progress.NONE);

    assertThatThrownBy(() -> restoreNetwork(saved, List.of())).hasMessageContaining("NET_ADMIN");
    assertThat(node.stacks().list()).noneMatch(stack -> stack.name().equals("network"));
    restoreNetwork(saved, allow);

    assertThat(node.content("network_data")).isEqualTo(before);
    node.stacks().remove("network", false, Progress.NONE);
  }

  private static void restoreNetwork(SavedStack saved, List<Grant> allow) {
    node.backups().restore(saved.id(), Optional.empty(), false, allow, "anna", Progress.NONE);
  }

  @Test
  void noUpdateBeginsWhereTheBackupFails() throws Exception {
    int applied = node.stacks().get("small").applied();
    Backups full = backups(new DiskFloor(Long.MAX_VALUE));

    assertThatThrownBy(() -> update(full, "never"))
        .isInstanceOfSatisfying(
            BackupException.class,
            e -> assertThat(e.reason()).isEqualTo(RefusedException.Code.FULL))
        .hasMessageContaining("Did not change small");

    assertThat(variables("small")).contains("MARK=").doesNotContain("never");
    assertThat(node.stacks().get("small").applied()).isEqualTo(applied);
    List<Version> versions = node.stacks().queries().versions("small");
    assertThat(versions.get(versions.size() - 1).outcome()).contains("could not be saved");
    assertThat(full.list()).isEmpty();
  }

  @Test
  void aStackOfOthersThatIsSavedRunsOn() throws Exception {
    Path folder = Files.createDirectories(temp.resolve("theirs"));
    Files.write(
        folder.resolve(StackFiles.COMPOSE), files("four").content().get(StackFiles.COMPOSE));
    node.compose(folder, "-p", "theirs", "up", "-d");
    node.stacks().adopt("theirs", "anna");

    node.backups().create("theirs", "asked", Progress.NONE);

    assertThat(variables("theirs")).contains("MARK=four");
    node.stacks().remove("theirs", false, Progress.NONE);
  }

  private static Path project(String name) throws IOException {
    Path folder = Files.createDirectories(temp.resolve(name));
    Files.writeString(
        folder.resolve("docker-compose.yml"),
        """
        services:
          app:
            image: stand-in:1
            environment: {WORD: "${WORD:-default}", PRICE: 5$$, KEPT: base}
            volumes: ["${DATA:-plain}:/data"]
          tool: {image: "stand-in:1", profiles: [tools]}
        volumes: {plain: {}}
        """);
    return folder;
  }

  private static String inService(String stack, String service, String script) throws Exception {
    return node.dockerd()
        .docker("exec", node.dockerd().container(stack, service), "sh", "-c", script);
  }

  @Test
  void aProjectWithAnOverrideFileIsAdoptedAndBackedUpWhole() throws Exception {
    Path folder = project("layers");
    Files.writeString(folder.resolve("site.env"), "SITE=garden\n");
    Path override =
        Files.writeString(
            folder.resolve("docker-compose.override.yml"),
            """
            services:
              app: {environment: {WORD: chosen}, env_file: site.env, volumes: ["real:/data"]}
              second: {image: "stand-in:1", volumes: ["./pages/:/pages/"]}
            volumes: {real: {}}
            """);
    node.compose(folder, "up", "-d");
    inService("layers", "app", "echo letter >/data/note");

    node.stacks().adopt("layers", "anna");
    SavedStack saved = node.backups().create("layers", "asked", Progress.NONE);
    node.stacks().apply("layers", "anna", Progress.NONE);
    restore(saved, false);

    for (String stack : List.of("layers", "other")) {
      assertThat(inService(stack, "app", "echo $WORD $KEPT $SITE $(cat /data/note)"))
          .isEqualTo("chosen base garden letter");
      assertThat(inService(stack, "second", "echo runs")).isEqualTo("runs");
    }
    assertThat(node.stacks().appliedFiles("layers").content())
        .containsKey("docker-compose.override.yml");
    Files.writeString(override, "services:\n  app:\n    privileged: true\n");
    assertThatThrownBy(() -> node.stacks().apply("layers", "anna", Progress.NONE))
        .hasMessageContainingAll("privileged", "docker-compose.override.yml");
    node.stacks().remove("other", false, Progress.NONE);
    node.stacks().remove("layers", false, Progress.NONE);
  }

  @Test
  void aProjectThatWouldNotRunAsBeforeIsNotAdopted() throws Exception {
    Path folder = project("unlike");
    Files.writeString(folder.resolve(".env"), "WORD=hidden\nDATA=./real\n");
    node.compose(folder, "--profile", "tools", "up", "-d");
    // The same as if the shell had set them.
    Files.delete(folder.resolve(".env"));

    assertThatThrownBy(() -> node.stacks().adopt("unlike", "anna"))
        .hasMessageContainingAll("value of WORD", "data at /data", "start the service tool")
        .hasMessageNotContainingAny("hidden", "PRICE");

    assertThat(node.stacks().keeps("unlike")).isFalse();
    node.compose(folder, "--profile", "tools", "down", "-v");
  }

  @Test
  void whatACrashLeftIsRemovedByTheNext() throws Exception {
    String left = node.dockerd().docker("create", "--label", Carrier.LABEL + "=true", "stand-in:1");
    Path folder = Files.createDirectories(node.saved());
    Path half = Files.write(folder.resolve("small_20230101T000000Z.zip.new"), new byte[9]);

    Backups next = backups(new DiskFloor(1));
    Path begun = Files.write(folder.resolve("small_20230102T000000Z.zip.new"), new byte[9]);
    try (Carrier own = Carrier.at(node.engine(), List.of())) {
      next.sweep();
      assertThat(own.places()).isEmpty();
      assertThat(node.dockerd().docker("ps", "-q", "--filter", "label=" + Carrier.LABEL))
          .isNotEmpty();
    }

    assertThat(half).doesNotExist();
    assertThat(begun).exists();
    assertThat(node.dockerd().docker("ps", "-aq", "--no-trunc")).doesNotContain(left);
    Files.delete(begun);
  }
}
