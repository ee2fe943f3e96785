package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.Dockerd;
import community.cloudy.containers.Progress;
import community.cloudy.containers.compose.ProjectFile;
import community.cloudy.containers.data.Carrier;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.stacks.Saving;
import community.cloudy.containers.stacks.StackException;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.Version;
import community.cloudy.containers.stacks.Wanted;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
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
    node = SavingNode.withArchives(temp);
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
            network_mode: none
            environment: {MARK: %s}
            volumes: ["data:/data"]
        volumes: {data: {}}
        """
            .formatted(mark));
  }

  private static Backups backups(DiskFloor floor) {
    return new Backups(node.saved(), node.engine(), node.stacks(), floor, SavingNode.CLOCK);
  }

  private static void update(Backups backups, String mark) {
    node.stacks()
        .update(
            "small",
            files(mark),
            Optional.empty(),
            "anna",
            Saving.first(() -> backups.beforeUpdate("small", Progress.NONE)),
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
  void refusesADamagedArchiveWholeAndRestoresASoundOneWithItsHoles() throws Exception {
    node.inVolume(
        "small_data",
        "dd if=/dev/urandom of=table bs=1k count=200; dd if=/dev/urandom of=table bs=1k seek=208"
            + " count=200 conv=notrunc; dd if=/dev/zero of=disk bs=1k seek=90000 count=0");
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
      assertThat(node.engine().volumes().list()).noneMatch(it -> it.name().contains("other"));
    }
    Files.write(archive, whole);
    restore(saved, false);
    assertThat(node.content("other_data")).isEqualTo(node.content("small_data"));
    assertThat(Integer.parseInt(node.inVolume("other_data", "du -sk | cut -f 1")))
        .isLessThan(10_000);
    node.inVolume("small_data", "rm table disk");
    assertThatThrownBy(() -> restore(saved, false))
        .hasMessageContaining("there is a stack of that name");
    restore(saved, true);
    assertThat(node.backups().list()).anyMatch(it -> it.stack().equals("other"));
    node.stacks().remove("other", false, Progress.NONE);
  }

  @Test
  void whatNoBackupBringsBackIsNamed() throws Exception {
    node.inVolume("small_data", "mknod random c 1 8");

    assertThatThrownBy(() -> node.backups().create("small", "asked", Progress.NONE))
        .hasMessageMatching(
            "Could not back up small: its data contain something that could not be restored: .*/random is a device\\. Remove that from the stack's data\\. The new archive was removed\\.");

    assertThat(node.backups().list()).isEmpty();
    assertThat(running("small")).isNotEmpty();
    node.inVolume("small_data", "rm random");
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

    String content = node.inVolume("wiki_pages", "find . -exec stat -c '%n %f %u %g %h' {} +");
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
    assertThat(SavingNode.mounts(backups.manifest(ids.get(0)))).hasSize(1);
    try (Archive archive = Archive.open(node.saved().resolve(ids.get(0) + ".zip"))) {
      byte[] compose = archive.files().content().get(StackFiles.COMPOSE);
      assertThat(new String(compose, StandardCharsets.UTF_8)).contains("MARK: two");
    }
    thoseOfAClockThatWasAheadTakeNobodysPlace(backups);
  }

  private static void thoseOfAClockThatWasAheadTakeNobodysPlace(Backups backups)
      throws IOException {
    List<String> ahead =
        List.of("small_20990101T000000Z", "small_20990102T000000Z", "small_20990103T000000Z");
    List<SavedStack> three = backups.list();
    for (int i = 0; i < ahead.size(); i++) {
      Files.move(
          node.saved().resolve(three.get(i).id() + ".zip"),
          node.saved().resolve(ahead.get(i) + ".zip"));
    }

    update(backups, "after");

    List<String> ids = backups.list().stream().map(SavedStack::id).toList();
    assertThat(ids).containsAll(ahead).hasSizeGreaterThan(ahead.size());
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
    node.backups()
        .restore(saved.id(), Optional.empty(), false, false, false, allow, "anna", Progress.NONE);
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
    assertThat(versions.get(versions.size() - 1).outcome()).contains("could not be backed up");
    assertThat(full.list()).isEmpty();
  }

  @Test
  void aBackupResumesWhatRanAndNoTaskThatWasDone() throws Exception {
    Path folder = Files.createDirectories(temp.resolve("theirs"));
    String once =
        "  once: {image: 'stand-in:1', entrypoint: [sh, -c, 'echo ran'], command: []}\nvolumes:";
    Files.writeString(
        folder.resolve(StackFiles.COMPOSE),
        new String(files("four").content().get(StackFiles.COMPOSE), StandardCharsets.UTF_8)
            .replace("\nvolumes:", "\n" + once));
    node.compose(folder, "-p", "theirs", "up", "-d");
    node.dockerd().docker("wait", node.dockerd().container("theirs", "once"));
    node.stacks().adopt("theirs", false, "anna");

    node.backups().create("theirs", "asked", Progress.NONE);

    assertThat(inService("theirs", "app", "echo $MARK")).isEqualTo("four");
    assertThat(runsOfOnce()).isEqualTo("ran");

    node.stacks().apply("theirs", "anna", Progress.NONE);
    node.dockerd().docker("wait", node.dockerd().container("theirs", "once"));
    node.backups().create("theirs", "asked", Progress.NONE);

    assertThat(runsOfOnce()).isEqualTo("ran");
    node.stacks().remove("theirs", false, Progress.NONE);
  }

  private static String runsOfOnce() throws Exception {
    String once = node.dockerd().container("theirs", "once");
    node.dockerd().docker("wait", once);
    return node.dockerd().docker("logs", once);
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
  void dataThatAProjectNamesByTheirAbsolutePathAreMountedWhereTheyAreRestored() throws Exception {
    Path folder = project("photos");
    Files.writeString(
        folder.resolve(".env"), "DATA=" + folder.resolve("library") + "\nWORD='it\\'s'\n");
    node.compose(folder, "up", "-d");
    inService("photos", "app", "echo saved >/data/note");
    node.stacks().adopt("photos", false, "anna");
    SavedStack saved = node.backups().create("photos", "asked", Progress.NONE);
    node.stacks().remove("photos", false, Progress.NONE);
    Files.move(folder, temp.resolve("dead-disk"));

    node.backups().restore(saved.id(), Optional.empty(), false, "anna", Progress.NONE);
    try {
      assertThat(inService("photos", "app", "echo $WORD $(cat /data/note)"))
          .isEqualTo("it's saved");
    } finally {
      node.stacks().remove("photos", true, Progress.NONE);
    }
  }

  @Test
  void aProjectWithOverrideEnvFileAndProfileIsAdoptedAndBackedUpWhole() throws Exception {
    Path folder = project("my_site");
    Files.writeString(folder.resolve("site.env"), "SITE=garden\n");
    Path override =
        Files.writeString(
            folder.resolve("docker-compose.override.yml"),
            """
            services:
              app: {environment: {WORD: "${WORD}-${PLACE:-here}"}, env_file: site.env, volumes: ["real:/data"],
                hostname: h, labels: [a=b], dns: 10.0.0.1, extra_hosts: ["x:10.0.0.2"], cap_drop: [MKNOD],
                shm_size: 128m, tmpfs: ["/scratch:size=1m"], secrets: [word, {source: key, target: pass}],
                mem_limit: 64m, cpus: 0.5, restart: "on-failure:3", sysctls: {net.core.somaxconn: 99}}
              second: {image: "stand-in:1", volumes: ["./pages/:/pages/"], ports: ["80", "18300-18310:81"]}
            volumes: {real: {}}
            secrets: {word: {file: ./site.env}, key: {file: ./site.env}}
            """);
    Files.writeString(folder.resolve(".env"), "WORD=unused\nPLACE=unused\n");
    Files.writeString(folder.resolve("live.env"), "WORD=li$$ve\n");
    node.compose(folder, "--env-file", "live.env", "--profile", "tools", "up", "-d");
    inService("my_site", "app", "echo letter >/data/note");

    List<Message> notes = node.stacks().adopt("my_site", false, "anna");
    SavedStack saved = node.backups().create("my_site", "asked", Progress.NONE);
    node.stacks().apply("my_site", "anna", Progress.NONE);
    restore(saved, false);

    for (String stack : List.of("my_site", "other")) {
      // Compose 1 has started it, and has kept both dollars.
      assertThat(inService(stack, "app", "echo $WORD $KEPT $SITE $(cat /data/note)"))
          .isEqualTo("li$$ve-here base garden letter");
      assertThat(inService(stack, "second", "echo runs")).isEqualTo("runs");
      assertThat(inService(stack, "tool", "echo runs")).isEqualTo("runs");
    }
    assertThat(notes)
        .hasSize(2)
        .asString()
        .contains("the ports of second listen only on", "WORD in live.env keeps the value");
    assertThat(node.stacks().appliedFiles("my_site").content())
        .containsKey("docker-compose.override.yml");
    assertThatThrownBy(() -> node.stacks().create("my", files("x"), "anna", Progress.NONE))
        .hasMessageContaining("my and my_site could have volumes");
    Files.writeString(override, "services:\n  app:\n    privileged: true\n");
    assertThatThrownBy(() -> node.stacks().apply("my_site", "anna", Progress.NONE))
        .hasMessageContainingAll("privileged", "docker-compose.override.yml");
    node.stacks().remove("other", false, Progress.NONE);
    node.stacks().remove("my_site", true, Progress.NONE);
    StackFiles reaching =
        StackFiles.of(
            "{services: {a: {image: 'stand-in:1', volumes: ['site_real:/x']}}, volumes: {site_real: {}}}");
    assertThatThrownBy(() -> node.stacks().create("my", reaching, "anna", Progress.NONE))
        .hasMessageContaining("volume:my_site_real");
    node.stacks().remove("my", true, Progress.NONE);
  }

  @Test
  void aProjectThatWouldNotRunAsBeforeIsNotAdopted() throws Exception {
    Path folder = project("unlike");
    Files.writeString(folder.resolve(".env"), "WORD=hidden\nDATA=./real\n");
    Path override = folder.resolve("docker-compose.override.yml");
    String same =
        """
        services:
          same: {image: "stand-in:1", healthcheck: {test: "echo $$HOME", interval: 90s, retries: 2},
            networks: {default: {aliases: [kept]}}, stop_signal: SIGKILL, stop_grace_period: 1m,
            container_name: own, tty: true, working_dir: /tmp, ulimits: {nofile: 900}, pids_limit: 50}
        """;
    Files.writeString(
        override,
        same
            + """
          app: {environment: {MORE: x}, volumes: ["./more:/more"], ports: ["18320:80"], user: "0",
            hostname: h, labels: [a=b], dns: 10.0.0.1, mem_limit: 64m, restart: always,
            shm_size: 256m, tmpfs: [/scratch], secrets: [word], healthcheck: {test: "true", interval: 1h},
            networks: {default: {aliases: [db]}}, stop_signal: SIGKILL, stop_grace_period: 1m,
            container_name: theirs, stdin_open: true, working_dir: /tmp, dns_opt: ["ndots:2"],
            devices: ["/dev/null:/dev/other"], cpu_shares: 512, pids_limit: 50}
          second: {image: "stand-in:1"}
        secrets: {word: {file: ./real.txt}}
        """);
    Files.writeString(folder.resolve("real.txt"), "real");
    Files.writeString(folder.resolve("sample.txt"), "changeme");
    node.compose(folder, "--profile", "tools", "up", "-d");
    node.dockerd().docker("kill", node.dockerd().container("unlike", "tool"));
    // The same as if the shell had set them.
    Files.delete(folder.resolve(".env"));
    Files.writeString(
        override,
        same
            + """
          app: {secrets: [word], ulimits: {nofile: 900}}
          third: {image: 'stand-in:1'}
        secrets: {word: {file: ./sample.txt}}
        """);

    assertThatThrownBy(() -> node.stacks().adopt("unlike", false, "anna"))
        .hasMessageContainingAll(
            "value of WORD",
            "value of MORE",
            "mount at /data",
            "mount at /more",
            "mount at /run/secrets/word",
            "different shm_size",
            "different tmpfs",
            "port 18320:80/tcp",
            "different user",
            "different hostname",
            "different labels",
            "different dns",
            "different mem_limit",
            "different restart",
            "different healthcheck",
            "different networks.default.aliases",
            "different stop_signal",
            "different stop_grace_period",
            "different container_name",
            "different stdin_open",
            "different working_dir",
            "different dns_opt",
            "different devices",
            "different cpu_shares",
            "different pids_limit",
            "different ulimits",
            "start the service tool",
            "start the service second",
            "third has 0 containers")
        .hasMessageNotContainingAny("hidden", "PRICE", "service same");

    assertThat(node.stacks().keeps("unlike")).isFalse();
    assertThat(folder.resolve(ProjectFile.NAME)).doesNotExist();
    assertThat(node.stacks().adopt("unlike", true, "anna")).hasSize(29);
    node.stacks().remove("unlike", false, Progress.NONE);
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
