package community.cloudy.containers.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.containers.Dockerd;
import community.cloudy.containers.Progress;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.data.SharedKey;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.stacks.Plan;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.StackStorage;
import community.cloudy.containers.stacks.Wanted;
import community.cloudy.gossip.serf.host.Exec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an update, a backup and a restored box do where they could lose data unasked. */
final class DataSafetyIT {
  private static final String NAME = "shop";

  @TempDir Path temp;
  private SavingNode node;

  @BeforeEach
  void start() throws Exception {
    node = SavingNode.withRepository(Files.createDirectories(temp.resolve("node")));
  }

  @AfterEach
  void stop() throws Exception {
    if (node != null) {
      node.close();
    }
  }

  private static StackFiles app(String image, String script, String mounts, String more) {
    return StackFiles.of(
        """
        services:
          app:
            image: %s
            network_mode: none
            restart: "no"
            entrypoint: [sh, -ec, "trap 'exit 0' TERM; %s; touch /dev/up; sleep 10000 & wait"]
            healthcheck: {test: [CMD, test, -e, /dev/up], interval: 1s, retries: 60}
            volumes: [%s]
            %s
        volumes: {data: {}}
        """
            .formatted(image, script, mounts, more));
  }

  private static StackFiles app(String script, String mounts) {
    return app(Dockerd.BUSYBOX, script, mounts, "");
  }

  private void create(StackFiles files) {
    node.stacks().create(NAME, files, "anna", Progress.NONE);
  }

  private void update(StackFiles files, boolean force) {
    node.stacks()
        .update(
            NAME,
            Wanted.of(files).forced(force),
            Optional.empty(),
            "anna",
            node.backups().saving(NAME, Progress.NONE),
            Progress.NONE);
  }

  private String save() {
    return node.backups().create(NAME, "asked", Progress.NONE).id();
  }

  private Restored restore(String id, boolean overwrite) {
    return node.backups()
        .restore(id, Optional.empty(), true, overwrite, false, List.of(), "anna", Progress.NONE);
  }

  private String shell(String script) throws Exception {
    return node.dockerd()
        .docker("exec", node.dockerd().container(NAME, "app"), "sh", "-ec", script);
  }

  private Path granted(String name) {
    node.stacks().grant(NAME, Grant.parse("bind:" + temp.resolve(name)), "anna");
    return temp.resolve(name);
  }

  @Test
  void anUpdateWritesOnlyWhatTheOwnerChangedAndAsksIfTheAppChangedItToo() throws Exception {
    StackFiles first =
        app(":", "'./app.db:/db', './both.ini:/both', './own.ini:/own'")
            .with("app.db", "")
            .with("both.ini", "one")
            .with("own.ini", "one");
    create(first);
    shell("echo rows >/db; echo app >/both");
    StackFiles second = first.with("both.ini", "two").with("own.ini", "two");

    Plan plan = node.stacks().queries().plan(NAME, Wanted.of(second));
    assertThat(plan.conflicts()).containsExactly("both.ini");
    assertThat(plan.notes().toString()).contains("overwritten: own.ini.", "them: app.db.");
    assertThatThrownBy(() -> update(second, false)).hasMessageContaining("upload: both.ini.");
    assertThat(shell("cat /db /both /own").lines()).containsExactly("rows", "app", "one");

    update(second, true);
    assertThat(shell("cat /db /both /own").lines()).containsExactly("rows", "twotwo");

    // On another box the app's file is a part of the first version.
    String id = save();
    node.stacks().remove(NAME, false, Progress.NONE);
    restore(id, false);
    assertThatThrownBy(() -> update(second, false)).hasMessageContaining("upload: app.db.");
  }

  @Test
  void anUploadedFileThatTheAppDeletedStaysDeleted() throws Exception {
    UnaryOperator<StackFiles> filled = it -> it.with("data/welcome", "hi").with("data/seed", "1");
    create(filled.apply(app("true", "'./data:/data'")));
    shell("rm /data/welcome; echo 2 >/data/seed");

    restore(save(), false);
    assertThatThrownBy(() -> update(filled.apply(app("false", "'./data:/data'")), false))
        .hasMessageContaining("the service app");
    update(filled.apply(app(":", "'./data:/data'")), false);

    assertThat(shell("ls /data; cat /data/seed")).isEqualTo("seed\n2");
  }

  @Test
  void aFailedApplyKeepsWhatTheAppWroteIntoAnUploadedFile() throws Exception {
    String mounts = "'./settings:/settings'";
    create(app("true", mounts).with("settings", "shipped"));
    shell("echo chosen >/settings");
    Path home = node.stacks().queries().home(NAME);
    Files.write(
        home.resolve(StackFiles.COMPOSE),
        app("false", mounts).read(StackFiles.COMPOSE).orElseThrow());

    assertThatThrownBy(
            () ->
                node.stacks()
                    .apply(NAME, "anna", node.backups().saving(NAME, Progress.NONE), Progress.NONE))
        .hasMessageContaining("the service app");

    assertThat(shell("cat /settings")).isEqualTo("chosen");
  }

  @Test
  void aVolumeIsNotBoundToAnotherFolder() throws Exception {
    create(app("true", "'data:/data'"));
    String bound =
        new String(app("true", "'data:/data'").read(StackFiles.COMPOSE).orElseThrow(), UTF_8)
            .replace("data: {}", "data: {driver_opts: {type: none, o: bind, device: %s}}")
            .formatted(Files.createDirectories(granted("disk")));

    assertThatThrownBy(() -> update(StackFiles.of(bound), false))
        .hasMessageContaining("give the volume another name");
  }

  @Test
  void aNewImageThatStartsWithoutTheOldDataIsRolledBackUnlessItIsForced() throws Exception {
    String image = "127.0.0.1:5000/cloudy/database:18";
    String container = node.dockerd().docker("create", Dockerd.BUSYBOX);
    node.dockerd().docker("commit", "--change=VOLUME /pg", container, image);
    node.dockerd().docker("rm", container);
    create(app("echo old >>/pg/data/rows", "'data:/pg/data'"));
    StackFiles next = app(image, "mkdir -p /pg/18; echo new >/pg/18/rows", "'data:/pg/data'", "");

    for (int attempt = 0; attempt < 2; attempt++) {
      assertThatThrownBy(() -> update(next, false))
          .hasMessageContainingAll("empty volume at /pg", "shop_data lie unused");
      assertThat(shell("ls /pg")).isEqualTo("data");
    }

    update(next, true);
    assertThat(shell("cat /pg/18/rows")).isEqualTo("new");
  }

  @Test
  void aNewImageMayAddAVolumeWhileItUsesTheOldOne() throws Exception {
    String image = "127.0.0.1:5000/cloudy/with-cache:1";
    String container = node.dockerd().docker("create", Dockerd.BUSYBOX);
    node.dockerd().docker("commit", "--change=VOLUME /cache", container, image);
    node.dockerd().docker("rm", container);
    create(app("echo old >>/data/rows", "'data:/data'"));

    update(app(image, "echo new >>/data/rows; touch /cache/x", "'data:/data'", ""), false);

    assertThat(shell("tail -n 1 /data/rows")).isEqualTo("new");
  }

  @Test
  void aLargeFolderThatIsOnlyReadWaitsForTheOwnersChoiceAndNoRestoreTestSeesIt() throws Exception {
    Path films = Files.createDirectory(granted("films"));
    Files.writeString(films.resolve("index"), "one");
    create(app("test -e /films/index", "'data:/data', '%s:/films:ro'".formatted(films)));
    String small = save();
    assertThat(node.backups().coverage().of(NAME).missing()).isEmpty();
    node.backups().tryOut(small, Progress.NONE);

    Files.writeString(films.resolve("index"), "two");
    assertThat(restore(small, true).kept()).isEmpty();
    assertThat(films.resolve("index")).hasContent("two");

    Exec.run("fallocate", "--length=257M", films.resolve("film").toString());
    String without = save();
    assertThat(node.backups().coverage().of(NAME).missing()).containsOnlyKeys(films.toString());
    assertThatThrownBy(() -> node.backups().tryOut(without, Progress.NONE))
        .hasMessageContaining("the service app");

    node.backups().coverage().choose(NAME, List.of(films.toString()), true);
    assertThat(node.backups().manifest(save()).data()).hasSize(2);
    assertThat(node.backups().coverage().of(NAME).missing()).isEmpty();
  }

  @Test
  void aFileOfTheHostIsRolledBackAndComesBackAfterAFailedRestore() throws Exception {
    Path file = Files.writeString(granted("app.db"), "one\n");
    String mounts = "'%s:/db'".formatted(file);
    create(app("! grep -q bad /db || exit 1", mounts));

    assertThatThrownBy(() -> update(app("echo migrated >/db; false", mounts), false))
        .hasMessageContaining("the service app");
    assertThat(file).hasContent("one");

    node.stacks().down(NAME, Progress.NONE);
    Files.writeString(file, "bad\n");
    String bad = save();
    Files.writeString(file, "two\n");
    node.stacks().up(NAME, Progress.NONE);
    assertThatThrownBy(() -> restore(bad, true)).hasMessageContaining("the service app");
    assertThat(file).hasContent("two");
    assertThat(temp).isDirectoryNotContaining("glob:**/.cloudy-*");
  }

  @Test
  void aDatabaseInsideAContainerStopsAnUpdateUntilItIsCopiedAsTheManualSays() throws Exception {
    create(app("true", "'data:/data'"));
    shell("touch /data/settings; mkdir -p /app/db; echo rows >/app/db/m.sqlite; chown 7 /app/db/*");
    StackFiles right = app("true", "'data:/app/db'");
    String container = node.dockerd().container(NAME, "app");
    node.dockerd().docker("stop", container);
    assertThatThrownBy(() -> update(right, false)).hasMessageContaining("app:/app/db");

    Exec.run(
        "sh",
        "-ec",
        "docker -H $0 cp $1:/app/db/. - | tar -x --numeric-owner -C $2",
        node.dockerd().host(),
        container,
        node.engine().volumes().inspect("shop_data").path());
    update(right, false);

    assertThat(shell("cat /app/db/m.sqlite; stat -c %u /app/db/m.sqlite")).isEqualTo("rows\n7");
  }

  @Test
  void theLogOfAMountedDatabaseStopsAnUpdate() throws Exception {
    create(app("true", "'./app.db:/app/app.db'").with("app.db", "old rows"));
    shell("echo new rows >/app/app.db-wal");

    assertThatThrownBy(() -> update(app(":", "'./app.db:/app/app.db'"), false))
        .hasMessageContaining("app:/app");
  }

  @Test
  void aFailedUpdateBringsBackWhatTheContainerWroteOutsideItsMounts() throws Exception {
    create(app("true", "'data:/data'"));
    shell("echo mine >/local.conf");

    assertThatThrownBy(() -> update(app("echo new >/local.conf; false", "'data:/data'"), false))
        .hasMessageContaining("the service app");

    assertThat(shell("cat /local.conf")).isEqualTo("mine");
  }

  @Test
  void downKeepsWhatContainersWroteAndTheVolumesOfEachOne() throws Exception {
    create(app(Dockerd.BUSYBOX, "hostname >>/own/starts", "/own", "deploy: {replicas: 2}"));
    List<String> before = node.dockerd().docker("ps", "-q").lines().toList();
    for (String container : before) {
      node.dockerd().docker("exec", container, "sh", "-c", "hostname >/note; touch /var/log/x; :");
    }

    node.stacks().down(NAME, Progress.NONE);
    assertThat(node.backups().manifest(save()).data())
        .extracting(Manifest.Data::volume)
        .contains("app.own", "app--2.own");
    node.stacks().up(NAME, Progress.NONE);

    String read = "for tar in $0/*; do tar -xOf $tar; done";
    assertThat(Exec.run("sh", "-c", read, "" + temp.resolve("node/stacks/.replaced/shop")).lines())
        .containsExactlyInAnyOrderElementsOf(before);
    assertThat(node.dockerd().docker("ps", "-q").lines())
        .map(this::firstStart)
        .containsExactlyInAnyOrderElementsOf(before);
  }

  @Test
  void aScaledServiceKeepsEachVolumeThroughARestoreThatFails() throws Exception {
    String script = "hostname >>/own/starts; ! test -e /own/bad || exit 1";
    create(app(Dockerd.BUSYBOX, script, "/own", "deploy: {replicas: 2}"));
    List<String> before = node.dockerd().docker("ps", "-q").lines().toList();
    node.dockerd().docker("exec", before.get(0), "touch", "/own/bad", "/note");
    node.stacks().down(NAME, Progress.NONE);
    String bad = save();
    for (String volume : node.dockerd().docker("volume", "ls", "-q").lines().toList()) {
      node.inVolume(volume, "rm -f bad");
    }

    assertThatThrownBy(() -> restore(bad, false)).hasMessageContaining("the service app");
    node.stacks().up(NAME, Progress.NONE);

    assertThat(node.dockerd().docker("ps", "-q").lines())
        .map(this::firstStart)
        .containsExactlyInAnyOrderElementsOf(before);
  }

  @Test
  void anAdoptedStackKeepsItsAnonymousVolumeThroughDownAndUp() throws Exception {
    Path project = Files.createDirectories(temp.resolve(NAME));
    Path media = Files.createDirectories(granted("media"));
    StackFiles files = app("hostname >>/own/starts", "/own, '%s:/media'".formatted(media));
    Files.write(
        project.resolve("docker-compose.yml"), files.read(StackFiles.COMPOSE).orElseThrow());
    node.compose(project, "up", "-d");
    String before = node.dockerd().docker("ps", "-q");
    node.stacks().adopt(NAME, false, "anna");

    node.stacks().down(NAME, Progress.NONE);
    node.stacks().down(NAME, Progress.NONE);
    assertThat(node.backups().manifest(save()).data())
        .extracting(Manifest.Data::volume)
        .contains("app.own", SharedKey.of(Place.folder("", media.toString())).key());
    node.stacks().apply(NAME, "anna", Progress.NONE);
    node.stacks().up(NAME, Progress.NONE);

    assertThat(firstStart(node.dockerd().docker("ps", "-q"))).isEqualTo(before);
  }

  private String firstStart(String container) {
    List<String> read = List.of("head", "-n1", "/own/starts");
    return node.engine()
        .containers()
        .exec(container, read, Duration.ofMinutes(1), 99)
        .stdout()
        .strip();
  }

  @Test
  void aNodeBackupAloneStartsNoStackOnEmptyVolumes() throws Exception {
    create(app("true", "'data:/data'"));
    node.dockerd().docker("rm", "-f", node.dockerd().container(NAME, "app"));
    node.dockerd().docker("volume", "rm", "shop_data");

    StackStorage.dropOperations(temp.resolve("node/stacks"));
    node.stacksAnew(temp.resolve("node")).restore();

    assertThat(node.engine().volumes().find("shop_data")).isEmpty();
  }

  @Test
  void onlyStartEmptyStartsAStackThatWaitsForItsBackup() throws Exception {
    create(app(":", "'data:/data'"));
    node.stacks().down(NAME, Progress.NONE);
    StackStorage.awaitData(temp.resolve("node/stacks"), NAME, false);

    assertThatThrownBy(() -> node.stacks().up(NAME, Progress.NONE))
        .hasMessageContaining("start-empty");
    node.stacks().startEmpty(NAME, Progress.NONE);

    assertThat(shell("echo runs")).isEqualTo("runs");
  }

  @Test
  void aRestoredStackWithAStandbyStartsOnlyOnceThatWasAsked() throws Exception {
    create(app("echo start >>/data/starts", "'data:/data'"));
    node.stacks().relief().keepUp(NAME);
    String id = save();
    node.stacks().relief().hold(NAME, "It runs on cellar.");
    StackStorage.awaitData(temp.resolve("node/stacks"), NAME, false);

    restore(id, false);
    assertThatThrownBy(() -> node.stacks().relief().keepUp(NAME)).hasMessageContaining("standby");
    assertThat(node.dockerd().docker("ps", "-q")).isEmpty();
    assertThat(node.stacks().relief().restoredAsOf(NAME))
        .contains(node.backups().manifest(id).made());

    node.stacks().relief().acceptRestored(NAME);
    node.stacks().relief().keepUp(NAME);
    assertThat(shell("cat /data/starts").lines()).hasSize(2);
  }
}
