package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.containers.Dockerd;
import community.cloudy.containers.Progress;
import community.cloudy.containers.StackExits;
import community.cloudy.containers.engine.ImageApi;
import community.cloudy.containers.images.UnusedImages;
import community.cloudy.containers.stacks.ImagePin;
import community.cloudy.containers.stacks.Saving;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.Stacks;
import community.cloudy.containers.stacks.deploy.StackImages;
import community.cloudy.gossip.serf.host.Exec;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Versions and backups keep their images, whatever becomes of the tags. */
final class PinnedImagesIT {
  private static final String APP =
      """
      services:
        app:
          %s
          network_mode: none
          entrypoint: [sh, -c, "cat /mark >> /data/seen; grep -v bad /mark && exec sleep 10000"]
          restart: "no"
          volumes: ["data:/data"]
      volumes: {data: {}}
      """;

  @TempDir static Path temp;
  private static SavingNode node;
  private static Stacks stacks;

  private final List<String> notes = new ArrayList<>();
  private final List<Boolean> servedWhileFetching = new CopyOnWriteArrayList<>();
  private final AtomicBoolean nextStartExits = new AtomicBoolean();
  private final Progress progress =
      new Progress() {
        @Override
        public void report(String step, long done, long total) {
          if (step.startsWith("get 127.") || step.startsWith("build")) {
            servedWhileFetching.add(StackExits.isUp(node.engine(), "app"));
          } else if (step.equals("wait until it is healthy") && nextStartExits.getAndSet(false)) {
            StackExits.awaitExit(node.engine(), "app");
          }
        }

        @Override
        public void note(String sentence) {
          notes.add(sentence);
        }
      };

  @BeforeAll
  static void start() throws Exception {
    Dockerd.needed();
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/docker-compose")), "needs docker-compose");
    node = SavingNode.start(temp, List.of());
    stacks = node.stacks();
  }

  @AfterEach
  void removeStacks() {
    stacks.names().forEach(name -> stacks.remove(name, false, Progress.NONE));
  }

  @AfterAll
  static void stop() throws IOException {
    if (node != null) {
      node.close();
    }
  }

  private static String docker(String... arguments) throws Exception {
    return node.dockerd().docker(arguments);
  }

  private static String image(String repository) {
    return "127.0.0.1:5000/" + repository + ":latest";
  }

  /** Has the tag name a new image in the registry, and here as after a pull by hand. */
  private static void release(String repository, String mark) throws Exception {
    Path folder = Files.createTempDirectory(temp, "release");
    Files.writeString(folder.resolve("mark"), mark + "\n");
    Files.writeString(folder.resolve("of"), repository);
    Files.writeString(folder.resolve("Dockerfile"), "FROM stand-in:1\nCOPY mark of /");
    docker("build", "-q", "-t", image(repository), folder.toString());
    docker("push", "-q", image(repository));
  }

  private static StackFiles files(String repository) {
    return StackFiles.of(APP.formatted("image: " + image(repository)));
  }

  private static String read(String stack, String file) throws Exception {
    return docker("exec", node.dockerd().container(stack, "app"), "cat", file);
  }

  private static String imageId() throws Exception {
    return docker("inspect", "-f", "{{.Image}}", node.dockerd().container("app", "app"));
  }

  private void assertRolledBack(Runnable update) {
    nextStartExits.set(true);
    assertThatThrownBy(update::run).hasMessageContaining("Version 1 is back");
  }

  private Saving saving() {

    return node.backups().saving("app", progress);
  }

  private String backUp() {

    return node.backups().create("app", "asked", progress).id();
  }

  private void restore(String id) {
    node.backups().restore(id, Optional.empty(), true, "ana", progress);
  }

  @Test
  void aMovedTagChangesAStackOnlyByAnUpdate() throws Exception {
    release("moving", "one");
    stacks.create("app", files("moving"), "ana", Progress.NONE);
    // As an earlier release left it.
    Files.deleteIfExists(temp.resolve("stacks/.state/app/versions/000001/images.json"));
    release("moving", "bad");

    stacks.up("app", progress);
    assertThat(read("app", "/mark")).isEqualTo("one");
    assertRolledBack(() -> stacks.pinnedImages().up("app", "ana", saving(), progress));
    stacks.down("app", progress);
    stacks.pinnedImages().up("app", "ana", saving(), progress);
    assertThat(read("app", "/data/seen").lines()).containsOnly("one");
    assertThat(notes).anyMatch(it -> it.startsWith("app keeps its current image"));

    String old = imageId();
    release("moving", "two");
    stacks.pinnedImages().up("app", "ana", saving(), progress);
    assertThat(read("app", "/mark")).isEqualTo("two");

    docker("image", "prune", "-f");
    try (UnusedImages unused =
        new UnusedImages(
            node.engine(), stacks, temp.resolve("images.json"), Optional.empty(), () -> 0)) {
      unused.prune(Duration.ZERO);
      assertThat(node.engine().images().isHere(old)).isTrue();
      stacks.rollback("app", 1, "ana", Saving.NONE, progress);
      assertThat(imageId()).isEqualTo(old);
      stacks.remove("app", false, progress);
      assertThat(unused.prune(Duration.ZERO).images())
          .anyMatch(it -> it.startsWith("cloudy.invalid/moving:"));
    }
  }

  /** Replaces the containers as an owner does who goes on using Compose. */
  private static void upByHand(String repository) throws Exception {
    Path home = stacks.queries().home("app");
    Files.writeString(
        home.resolve(StackFiles.COMPOSE), APP.formatted("image: " + image(repository)));
    docker("rm", "-f", node.dockerd().container("app", "app"));
    node.compose(home, "-p", "app", "up", "-d");
  }

  @Test
  void anImageThatWasStartedByHandIsTheOneThatIsSavedAndStartedAgain() throws Exception {
    release("manual", "one");
    stacks.create("app", files("manual"), "ana", progress);
    release("manual", "two");
    upByHand("manual");
    String two = imageId();
    assertThat(new ImagePins(node.engine(), stacks).ids("app")).containsValue(two);

    docker("kill", node.dockerd().container("app", "app"));
    stacks.down("app", progress);
    stacks.up("app", progress);
    assertThat(imageId()).isEqualTo(two);

    release("edited", "three");
    upByHand("edited");
    docker("kill", node.dockerd().container("app", "app"));
    String backup = backUp();
    release("edited", "four");
    restore(backup);
    assertThat(read("app", "/mark")).isEqualTo("three");
  }

  @Test
  void aRollbackThatFailsOnMigratedDataNamesTheBackupOfThatVersion() throws Exception {
    release("before", "one");
    release("after", "two");
    String refusesNewerData =
        APP.formatted("image: " + image("before"))
            .replace("grep -v bad /mark", "! grep two /data/seen");
    stacks.create("app", StackFiles.of(refusesNewerData), "ana", progress);
    Saving update = saving();
    stacks.update("app", files("after"), Optional.empty(), "ana", update, progress);

    nextStartExits.set(true);
    assertThatThrownBy(() -> stacks.rollback("app", 1, "ana", saving(), progress))
        .hasMessageContainingAll(
            "Version 2 is back", "backup restore " + update.backup().orElseThrow() + " --replace");
  }

  @Test
  void aRestoreFetchesItsImageFirstAndLeavesTheTagToOthers() throws Exception {
    release("first", "one");
    release("second", "two");
    docker("rmi", image("second"));
    stacks.create("app", files("first"), "ana", Progress.NONE);
    String old = imageId();
    String backup = backUp();
    assertThat(node.backups().manifest(backup).savedImages()).isEmpty();

    stacks.update("app", files("second"), Optional.empty(), "ana", saving(), progress);
    assertThat(servedWhileFetching).containsOnly(true);

    servedWhileFetching.clear();
    release("first", "three");
    docker("rmi", "-f", old);
    restore(backup);
    assertThat(servedWhileFetching).containsOnly(true);
    assertThat(read("app", "/data/seen").lines()).containsOnly("one");
    assertThat(docker("run", "--rm", "--network=none", image("first"), "cat", "/mark"))
        .isEqualTo("three");
  }

  @Test
  void aBuildRunsWhileTheOldVersionServesAndIsRolledBack() throws Exception {
    StackFiles files =
        StackFiles.of(APP.formatted("build: ./image"))
            .with("image/Dockerfile", "FROM stand-in:1\nCOPY mark /\n")
            .with("image/mark", "one\n");
    stacks.create("app", files, "ana", Progress.NONE);

    assertRolledBack(
        () ->
            stacks.update(
                "app",
                files.with("image/mark", "bad\n"),
                Optional.empty(),
                "ana",
                saving(),
                progress));

    assertThat(servedWhileFetching).containsOnly(true);
    assertThat(read("app", "/data/seen").lines()).containsOnly("one");
  }

  @Test
  void aPrunedImageIsBuiltAgainOnlyByAnUpdate() throws Exception {
    release("base", "one");
    stacks.create(
        "app",
        StackFiles.of(APP.formatted("build: ./image"))
            .with("image/Dockerfile", "FROM " + image("base") + "\nENV A=b\n"),
        "ana",
        progress);
    String built = imageId();
    stacks.down("app", progress);
    docker("rmi", "-f", built);
    release("base", "two");

    assertThatThrownBy(() -> stacks.up("app", progress)).hasMessageContaining("stack apply app");

    stacks.update("app", stacks.files("app"), Optional.empty(), "ana", saving(), progress);
    assertThat(read("app", "/data/seen").lines()).containsExactly("one", "two");
    assertThatThrownBy(() -> stacks.rollback("app", 1, "ana", Saving.NONE, progress))
        .hasMessageContaining("has been deleted");
  }

  @Test
  void anUploadedFileThatTheAppWritesIsDataAlsoWithoutAVolume() throws Exception {
    release("writer", "one");
    String compose =
        APP.formatted("image: " + image("writer"))
            .replace("data:/data", "./data:/data")
            .replace("volumes: {data: {}}", "");
    stacks.create("app", StackFiles.of(compose).with("data/seen", "seed\n"), "ana", progress);
    assertThat(stacks.data("app").own()).hasSize(1);

    Saving saving = saving();
    stacks.rollback("app", 1, "ana", saving, progress);

    ByteArrayOutputStream saved = new ByteArrayOutputStream();
    node.backups().writeFile(saving.backup().orElseThrow(), "data/seen", saved);
    assertThat(saved.toString(StandardCharsets.UTF_8)).isEqualTo("seed\none\n");
    assertThat(notes).anyMatch(it -> it.contains("data/seen") && it.contains("version 2"));
  }

  @Test
  void aStackThatIsDownIsToldWhichBackupUndoesItsUpdateAndANewOneOfKeptVolumes() throws Exception {
    release("resting", "one");
    stacks.create("app", files("resting"), "ana", progress);
    stacks.down("app", progress);
    Saving saving = saving();

    stacks.update("app", files("resting"), Optional.empty(), "ana", saving, progress);
    assertThat(notes)
        .anyMatch(it -> it.contains("backup restore " + saving.backup().orElseThrow()));

    stacks.remove("app", true, progress);
    stacks.create("app", files("resting"), "ana", progress);
    assertThat(notes).anyMatch(it -> it.contains("app_data") && it.contains(".removed"));
  }

  @Test
  void anAdoptedStackGoesBackToWhatWasAdoptedAndTakesAnUploadedFile() throws Exception {
    release("theirs", "one");
    String started = APP.formatted("image: " + image("theirs"));
    Path file =
        Files.writeString(
            Files.createDirectory(temp.resolve("app")).resolve("docker-compose.yml"), started);
    Exec.run("docker-compose", "-H", node.dockerd().host(), "-f", file.toString(), "up", "-d");
    // What runs is then not quite what was adopted, and still not the edit that fails.
    String adopted = APP.formatted("image: " + image("theirs") + "\n    user: '0'");
    Files.writeString(file, adopted);
    assertThat(stacks.adopt("app", true, "ana")).hasSize(1);
    Files.writeString(file, adopted.replace("exec sleep 10000", "exit 1"));

    assertRolledBack(
        () ->
            stacks.update(
                "app",
                new StackFiles(new TreeMap<>()),
                Optional.empty(),
                "ana",
                saving(),
                progress));

    assertThat(file).hasContent(adopted);
    assertThat(read("app", "/mark")).isEqualTo("one");

    release("ours", "two");
    stacks.update("app", files("ours"), Optional.empty(), "ana", saving(), progress);
    assertThat(read("app", "/mark")).isEqualTo("two");
    assertThat(file.resolveSibling("compose.yaml")).doesNotExist();
  }

  @Test
  void retriesOfAnUpdateKeepTheLastBackupOfTheVersionBefore() throws Exception {
    release("older", "one");
    release("newer", "two");
    stacks.create("app", files("older"), "ana", progress);
    Saving first = saving();
    stacks.update("app", files("newer"), Optional.empty(), "ana", first, progress);

    for (int retry = 0; retry < 3; retry++) {
      saving().before();
    }

    assertThat(node.backups().list())
        .extracting(SavedStack::id)
        .contains(first.backup().orElseThrow());
  }

  @Test
  void aVolumeThatOnlyTheNewTemplateSavesIsPutBackToo() throws Exception {
    release("unlisted", "one");
    release("listed", "bad");
    String app =
        """
        {id: app, version: "1", title: {en: A}, tagline: {en: A}, description: {en: A},
         category: documents, licence: MIT, memory: 16m, disk: 1m, backup: {skip: [%s]}}
        """;
    stacks.create(
        "app", files("unlisted").with("app.yaml", app.formatted("data")), "ana", progress);
    StackFiles next = files("listed").with("app.yaml", app.formatted(""));

    assertRolledBack(() -> stacks.update("app", next, Optional.empty(), "ana", saving(), progress));

    assertThat(read("app", "/data/seen").lines()).containsOnly("one");
  }

  @Test
  void anImageThatItsRegistryHasLostFailsTheTestAndGoesIntoTheNextBackup() throws Exception {
    release("lost", "one");
    stacks.create("app", files("lost"), "ana", Progress.NONE);
    String old = imageId();
    String without = backUp();
    Files.move(
        temp.resolve("engine/registry/docker/registry/v2/repositories/lost"), temp.resolve("lost"));
    release("lost", "two");

    assertThatThrownBy(() -> node.backups().tryOut(without, progress))
        .hasMessageContaining("a new box could not start app");
    String with = backUp();
    ImageEvidence evidence = new ImageEvidence(stacks);
    assertThat(evidence.lacking(node.backups().manifest(without))).containsExactly(image("lost"));
    assertThat(evidence.lacking(node.backups().manifest(with))).isEmpty();

    stacks.remove("app", false, progress);
    docker("rmi", "-f", old);
    restore(without);
    assertThat(notes).anyMatch(it -> it.contains("uses the image that its tag points to now"));
    restore(with);
    docker("rmi", image("lost"));
    stacks.apply("app", "ana", progress);
    assertThat(read("app", "/data/seen").lines()).containsOnly("one");
  }

  @Test
  void aReplicaCarriesAnImageThatItsRegistryHasLost() throws Exception {
    release("gone", "one");
    stacks.create("app", files("gone"), "ana", Progress.NONE);
    String old = imageId();
    Files.move(
        temp.resolve("engine/registry/docker/registry/v2/repositories/gone"), temp.resolve("gone"));
    String unused = backUp();
    Parcel parcel = node.backups().parcel("replica", "p".repeat(43));
    Parcel.Copy copy = parcel.pack("app", progress);
    stacks.remove("app", false, progress);
    docker("rmi", "-f", old);

    parcel.start(copy, "app", progress);

    assertThat(imageId()).isEqualTo(old);
  }

  @Test
  void aSilentRegistryIsBelievedOnlyIfItHadTheImageLately() throws Exception {
    release("silent", "one");
    stacks.create("app", files("silent"), "ana", Progress.NONE);
    String unused = backUp();
    node.dockerd().killRegistry();
    try {
      assertThat(node.backups().manifest(backUp()).savedImages()).isEmpty();
      Files.delete(temp.resolve("stacks/.state/backups.images"));
      assertThat(node.backups().manifest(backUp()).savedImages()).hasSize(1);
    } finally {
      node.dockerd().startRegistry();
      await().ignoreExceptions().untilAsserted(() -> docker("pull", "-q", image("silent")));
    }

    ImagePin pin = stacks.pinnedImages().of("app").get(0);
    ImagePin foreign =
        new ImagePin("app", pin.name(), "sha256:" + "0".repeat(64), pin.digest(), false, "s390x");
    ImageApi images = node.engine().images();
    assertThat(
            foreign.obtainBy(
                images,
                wanted ->
                    images
                        .find(wanted)
                        .orElseGet(() -> StackImages.pull(images, wanted, progress))))
        .as("another architecture's pin is found by its digest")
        .contains(pin);
  }
}
