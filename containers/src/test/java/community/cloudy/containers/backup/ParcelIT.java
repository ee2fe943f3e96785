package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.base.Message;
import community.cloudy.containers.Progress;
import community.cloudy.containers.backup.Parcel.Copy;
import community.cloudy.containers.backup.Parcel.Piece;
import community.cloudy.containers.data.Changes;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.policy.PolicyException;
import community.cloudy.containers.stacks.Obstacle;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.Stacks;
import community.cloudy.containers.stacks.StacksRig;
import community.cloudy.gossip.serf.host.Exec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Copies go from one parcel to another beside a real engine, and stacks wait for word. */
@Timeout(600)
final class ParcelIT {
  private static final String PASSWORD = "p".repeat(43);
  private static final String APP =
      """
      services:
        app:
          image: %s
          network_mode: none
          restart: unless-stopped
          volumes: ["data:/data"]
          %s
      volumes: {data: {}}
      """
          .formatted(StandIns.IMAGE, "%s");

  @TempDir static Path temp;
  private static SavingNode node;

  private final List<Piece> sent = new ArrayList<>();
  private Parcel here;
  private Parcel there;

  @BeforeAll
  static void start() throws Exception {
    node = SavingNode.withRepository(temp);
  }

  @AfterAll
  static void stop() throws IOException {
    if (node != null) {
      node.close();
    }
  }

  @BeforeEach
  void open() throws Exception {
    here = node.backups().parcel("here", PASSWORD);
    there = node.backups().parcel("there", PASSWORD);
    lay("here");
    lay("there");
  }

  private static void lay(String parcel) throws Exception {
    Path folder = node.saved().resolve("parcels").resolve(parcel);
    EmptyRepository.lay(folder, folder.resolve("key"));
  }

  @AfterEach
  void removeAll() {
    for (String name : List.of("wiki", "wiki-attic")) {
      node.stacks().relief().release(name);
      if (node.stacks().keeps(name)) {
        node.stacks().remove(name, false, Progress.NONE);
      }
    }
    here.delete();
    there.delete();
  }

  private static void create(StackFiles files) {
    node.stacks().create("wiki", files, "ana", Progress.NONE);
  }

  private static String id(String stack) {
    return node.engine().containers().list(Map.of(ComposeLabels.PROJECT, stack)).get(0).id();
  }

  private static String in(String stack, String script) throws Exception {
    return node.dockerd().docker("exec", id(stack), "sh", "-c", script);
  }

  private static String inspected(String format) throws Exception {
    return node.dockerd().docker("inspect", "-f", format, id("wiki"));
  }

  private void fetch(Copy copy, Parcel.Source source) throws IOException {
    sent.clear();
    there.fetch(
        copy,
        here.pieces(copy.id()),
        piece -> {
          sent.add(piece);
          return source.open(piece);
        },
        () -> {});
  }

  private static Changes changes() throws IOException {
    try (var data =
        new Changes.Reader(node.engine(), node.stacks().data("wiki").own(), node.stacks().work())) {
      return data.read(node.stacks().appliedFiles("wiki").hash(), path -> false, Optional.empty());
    }
  }

  private static final String MANY =
      """
      for d in a b c/d c/e 'ä ö' 'odd[1]' gone moved swapped; do
        mkdir -p "$d"; (cd "$d"; seq 700 | split -l 1 -a 3 - "")
      done
      head -c 70000000 /dev/urandom >big; ln a/aab c/linked; ln -s /nowhere b/link
      find . -exec touch -h -d yesterday {} +
      """;

  /** What an app does between the two passes; "b" keeps its times and its size. */
  private static final String BETWEEN =
      """
      echo more >>a/aab; rm -r gone; mv moved c/here; chmod 700 c; echo new >c/d/new
      touch -r b/aaa time; echo 7 >b/aaa; touch -r time b/aaa
      mv swapped was; cp -a was swapped; echo 8 >swapped/aaa
      """;

  private static Progress between(String script) {
    AtomicBoolean isDone = new AtomicBoolean();
    return (step, done, total) -> {
      if (step.equals(Message.of("step-save-changes").toString()) && !isDone.getAndSet(true)) {
        assertThatCode(() -> node.inVolume("wiki_data", script)).doesNotThrowAnyException();
      }
    };
  }

  private static List<String> unpacked() {
    return node.engine().volumes().list().stream()
        .filter(it -> it.name().startsWith("cloudy_replica-"))
        .map(it -> it.name())
        .toList();
  }

  private static String content(String volume) throws Exception {
    return node.inVolume(
        volume,
        "find . -mindepth 1 -printf '%p %m %U %n %T@ %l\\n' | sort; find . -type f -exec md5sum {} + | sort");
  }

  @Test
  void manyFilesArriveAsTheyWereInThePauseAndAFailoverTakesThemUnpacked() throws Exception {
    node.createIdle("wiki", "data:/data", "data: {}");
    node.inVolume("wiki_data", MANY);
    Copy first = here.pack("wiki", between(BETWEEN));
    assertThat(node.inVolume("wiki_data", "cat swapped/aaa")).isEqualTo("8");
    fetch(first, here::open);
    there.keepUnpacked(first);
    String volume = unpacked().get(0);
    String inode = node.inVolume(volume, "stat -c %i */0/big");

    node.inVolume("wiki_data", "rm -r c/e a/aac; echo later >c/d/aaa; mkdir -m 750 f; mv b f");
    Copy next = here.pack("wiki", between("echo late >>f/b/aab"));
    here.keepOnly(next);
    fetch(next, here::open);
    // The agent has restarted meanwhile.
    there = node.backups().parcel("there", PASSWORD);
    there.keepUnpacked(next);
    there.start(next, "wiki-attic", Progress.NONE);

    assertThat(content("wiki-attic_data")).isEqualTo(content("wiki_data"));
    assertThat(node.inVolume("wiki-attic_data", "stat -c %i big"))
        .as("not unpacked again")
        .isEqualTo(inode);
    assertThat(unpacked()).isEmpty();
    for (String parcel : List.of("here", "there")) {
      Path folder = node.saved().resolve("parcels").resolve(parcel);
      String restic = "restic --no-cache -r $0/repository/restic -p $0/key ";
      assertThat(Exec.run("sh", "-c", restic + "check --read-data", folder.toString()))
          .contains("no errors");
      assertThat(Exec.run("sh", "-c", restic + "snapshots", folder.toString()))
          .contains(next.id(), "1 snapshots");
      assertThat(Exec.run("sh", "-c", restic + "snapshots --json", folder.toString()))
          .as("the agent has added the folders that restic skipped")
          .contains("\"username\":\"cloudy\"");
    }

    // What somebody has changed there is never taken for the replica.
    node.stacks().remove("wiki-attic", false, Progress.NONE);
    there.keepUnpacked(next);
    node.inVolume(volume, "cd */0; touch -r big ../../t; echo x 1<>big; touch -r ../../t big");
    there.show(next, "wiki-attic", Progress.NONE);
    assertThat(content("wiki-attic_data")).isEqualTo(content("wiki_data"));
    there.delete();
    assertThat(unpacked()).isEmpty();
  }

  @Test
  void onlyWhatChangedIsSentAndABadPieceLeavesTheLastCopyWhole() throws Exception {
    // Each makes a repository of its own.
    here.delete();
    there.delete();
    // As apps have it, with a network; and with an image that goes along.
    create(
        StackFiles.of(
            APP.formatted("")
                .replace("network_mode: none", "")
                .replace(StandIns.IMAGE, "stand-in:1")));
    String started = inspected("{{.State.StartedAt}}");
    Copy first = here.pack("wiki", Progress.NONE);
    fetch(first, here::open);
    assertThat(sent.stream().mapToLong(Piece::size).sum()).isGreaterThan(300_000);
    assertThat(changes()).isEqualTo(first.changes());

    in("wiki", "echo later > /data/note; touch -d '2001-01-01 00:00' /data/note");
    assertThat(changes().fingerprint()).isNotEqualTo(first.changes().fingerprint());
    Copy second = here.pack("wiki", Progress.NONE);
    here.keepOnly(second);
    assertThatThrownBy(
            () ->
                fetch(
                    second,
                    piece ->
                        piece.path().startsWith("snapshots")
                            ? new ByteArrayInputStream(new byte[9])
                            : here.open(piece)))
        .hasMessageContaining("did not come as it was sent");
    assertThat(sent.stream().mapToLong(Piece::size).sum()).isLessThan(50_000);
    assertThat(there.keep(first)).isEqualTo(first.id());
    assertThat(node.backups().check(first.id(), Progress.NONE).stack()).isEqualTo("wiki");

    fetch(second, here::open);
    assertThat(sent).hasSize(1);
    assertThat(there.has(first)).isFalse();
    there.show(second, "wiki-attic", Progress.NONE);
    assertThat(in("wiki-attic", "cat /data/note")).isEqualTo("later");
    assertThat(node.content("wiki-attic_data")).isEqualTo(node.content("wiki_data"));
    assertThat(node.stacks().names()).containsExactly("wiki");
    assertThat(inspected("{{.State.StartedAt}} {{.State.Status}}")).isEqualTo(started + " running");
  }

  private void whatARemovedStackLeftUnderThatNameIsSavedBeforeACopyIsShown(Copy copy, Grant needed)
      throws Exception {
    node.stacks().create("wiki-attic", StackFiles.of(APP.formatted("")), "ana", Progress.NONE);
    in("wiki-attic", "echo mine > /data/diary");
    node.stacks().remove("wiki-attic", true, Progress.NONE);
    node.stacks().grant("wiki-attic", needed, "ana");

    here.show(copy, "wiki-attic", Progress.NONE);

    String saved =
        node.backups().list().stream()
            .filter(it -> it.stack().equals("wiki-attic"))
            .findFirst()
            .orElseThrow()
            .id();
    ByteArrayOutputStream diary = new ByteArrayOutputStream();
    node.backups().writeFile(saved, "diary", diary);
    assertThat(diary.toString(StandardCharsets.UTF_8)).isEqualTo("mine\n");
  }

  @Test
  void whatAnAppHasItsBackupsLeaveOutGoesAlongAndIsSetAside() throws Exception {
    String compose =
        APP.formatted("")
            .replace("\"data:/data\"", "data:/data, db:/db")
            .replace("{data: {}}", "{data: {}, db: {}}");
    String app =
        """
        {id: wiki, version: "1", title: {en: W}, tagline: {en: W}, description: {en: W}, category: documents,
         licence: MIT, memory: 16m, disk: 1m, backup: {skip: [db], before: {service: app, command: ["true"]}}}
        """;
    create(StackFiles.of(compose).with("app.yaml", app));
    String backup = node.backups().create("wiki", "asked", Progress.NONE).id();
    assertThat(SavingNode.mounts(node.backups().manifest(backup))).hasSize(1);
    in("wiki", "echo undumped > /db/rows");
    node.stacks().relief().hold("wiki", "It is elsewhere.");

    here.start(here.pack("wiki", Progress.NONE), "wiki-attic", Progress.NONE);

    assertThat(in("wiki-attic", "cat /db/rows")).isEqualTo("undumped");
    assertThat(SavingNode.mounts(node.backups().manifest(node.backups().setAside("wiki").id())))
        .hasSize(2);
    assertThatThrownBy(() -> node.stacks().up("wiki", Progress.NONE))
        .hasMessage("It is elsewhere.");
  }

  @Test
  void aFolderThatIsNamedByItsAbsolutePathIsMountedWhereACopyOrWhatWasSetAsideStarts()
      throws Exception {
    String mount = node.stacks().queries().home("wiki") + "/pages:/data";
    create(StackFiles.of(APP.formatted("").replace("data:/data", mount)));
    in("wiki", "echo first > /data/page");
    Copy copy = here.pack("wiki", Progress.NONE);

    here.start(copy, "wiki-attic", Progress.NONE);

    assertThat(in("wiki-attic", "cat /data/page")).isEqualTo("first");
    assertThat(List.of("wiki", "wiki-attic")).noneMatch(it -> here.isOutdated(copy, it));

    in("wiki", "echo second > /data/page");
    String aside = node.backups().setAside("wiki").id();
    node.backups().restore(aside, Optional.of("wiki-attic"), true, "ana", Progress.NONE);

    assertThat(in("wiki-attic", "cat /data/page")).isEqualTo("second");
  }

  @Test
  void thePolicyJudgesWhatIsOnlyShownAsItWouldRunAndADeviceCannotGoAlong() throws Exception {
    Grant device = Grant.parse("device:/dev/zero");
    node.stacks().grant("wiki", device, "ana");
    String more =
        "devices: [/dev/zero]\n    environment: {A: 'http://10.1.1.1:80', B: pad.attic.z, C: 10.1.1.12}";
    create(StackFiles.of(APP.formatted(more)));
    assertThat(node.stacks().relief().obstacles("wiki", List.of("10.1.1.1", "attic.z", "10.1.1")))
        .containsExactly(
            new Obstacle("app uses devices of this box.", true),
            new Obstacle(
                "app has 10.1.1.1 in its settings, which is an address of this box only.", false));

    Copy copy = here.pack("wiki", Progress.NONE);
    assertThatThrownBy(() -> here.show(copy, "wiki-attic", Progress.NONE))
        .isInstanceOf(PolicyException.class);
    whatARemovedStackLeftUnderThatNameIsSavedBeforeACopyIsShown(copy, device);
    here.start(copy, "wiki-attic", Progress.NONE);
    assertThat(node.stacks().names()).contains("wiki-attic");
  }

  @Test
  void aStackThatAsksFirstIsStartedOnlyWhenItIsLetGoAndNeverStaysFrozen() throws Exception {
    create(StackFiles.of(APP.formatted("")));
    node.stacks().relief().keepUp("wiki");
    assertThat(inspected("{{.HostConfig.RestartPolicy.Name}}")).isEqualTo("no");
    StacksRig.pause(node.stacks(), "wiki");
    Stacks again = node.stacksAnew(temp);
    again.restore();
    assertThat(inspected("{{.State.Status}}")).isEqualTo("running");

    node.dockerd().docker("kill", id("wiki"));
    again.restore();
    assertThat(inspected("{{.State.Status}}")).isEqualTo("exited");
    again.relief().keepUp("wiki");
    assertThat(inspected("{{.State.Status}}")).isEqualTo("running");

    again.relief().letGo("wiki");
    assertThat(inspected("{{.HostConfig.RestartPolicy.Name}}")).isEqualTo("unless-stopped");
  }

  private static void build(String program) throws Exception {
    Path folder = Files.createTempDirectory(temp, "image");
    Files.writeString(folder.resolve("Dockerfile"), "FROM stand-in:1\nENV PROGRAM=" + program);
    node.dockerd().docker("build", "-q", "-t", "notes:1", folder.toString());
  }

  @Test
  void aRetainedCopyOutlivesLaterOnesAndRunsItsOwnImage() throws Exception {
    build("first");
    create(StackFiles.of(APP.formatted("").replace(StandIns.IMAGE, "notes:1")));
    Copy first = here.pack("wiki", Progress.NONE);
    fetch(first, here::open);
    there.retain(first);
    assertThat(here.isOutdated(first, "wiki")).isFalse();
    build("second");
    assertThat(here.isOutdated(first, "wiki")).as("it still runs the first").isFalse();
    node.stacks().apply("wiki", "ana", Progress.NONE);
    node.dockerd().docker("rmi", "-f", first.imageIds().get("notes:1"));
    assertThat(here.isOutdated(first, "wiki")).isTrue();
    here.delete();
    lay("here");
    fetch(here.pack("wiki", Progress.NONE), here::open);

    there.show(first, "wiki-attic", Progress.NONE);
    assertThat(in("wiki-attic", "echo $PROGRAM")).isEqualTo("first");
    assertThat(node.dockerd().docker("inspect", "notes:1")).contains("PROGRAM=second");
  }

  @Test
  void aCacheIsNoChangeAndADatabaseIsComparedByItsContent() throws Exception {
    String app =
        """
        {id: wiki, version: "1", title: {en: W}, tagline: {en: W}, description: {en: W},
         category: documents, licence: MIT, memory: 16m, disk: 1m,
         failover: {ignore: [data/*.cache], database: {volume: data, file: rows, service: app, command: [cat, /data/rows]}}}
        """;
    create(StackFiles.of(APP.formatted("")).with("app.yaml", app));
    in("wiki", "echo one >/data/rows");
    Copy base = here.pack("wiki", Progress.NONE);
    in("wiki", "touch /data/page.cache");
    assertThat(here.pack("wiki", Progress.NONE).changes()).isEqualTo(base.changes());

    in("wiki", "touch /data/rows /data/rows-wal");
    assertThat(here.pack("wiki", Progress.NONE).changes().sameOutsideDatabase(base.changes()))
        .isTrue();
    assertThat(here.hasSameDatabase(base, "wiki")).isTrue();
    in("wiki", "echo two >/data/rows; touch /data/photo");
    assertThat(here.pack("wiki", Progress.NONE).changes().sameOutsideDatabase(base.changes()))
        .isFalse();
    assertThat(here.hasSameDatabase(base, "wiki")).isFalse();
  }

  @Test
  void aReplicaIsUpOnceItsCheckPassesThoughDockerHasNotRunIt() throws Exception {
    create(StackFiles.of(APP.formatted("")));
    // The check passes at its second run.
    String check =
        "healthcheck: {test: 'test -e /asked && touch /passed || ! touch /asked', interval: 1h}";
    StackFiles files = StackFiles.of(APP.formatted(check));
    node.stacks().down("wiki", Progress.NONE);
    node.stacks().update("wiki", files, Optional.empty(), "ana", Progress.NONE);

    here.start(here.pack("wiki", Progress.NONE), "wiki-attic", Progress.NONE);

    assertThat(in("wiki-attic", "ls /passed")).isEqualTo("/passed");
  }
}
