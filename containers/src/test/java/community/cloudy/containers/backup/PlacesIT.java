package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.base.SafeFile;
import community.cloudy.containers.Dockerd;
import community.cloudy.containers.Progress;
import community.cloudy.containers.data.DataEntry;
import community.cloudy.containers.data.Moved;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.policy.PolicyException;
import community.cloudy.gossip.serf.host.Exec;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Data outside plain volumes: host folders, bound volumes and volumes on another disk. */
final class PlacesIT {
  @TempDir static Path temp;
  private static SavingNode node;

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

  private static List<Grant> create(String name, Path granted, String mounts, String volumes) {
    Grant grant = new Grant(Grant.Kind.BIND, granted.toString());
    node.stacks().grant(name, grant, "anna");
    node.createIdle(name, mounts, volumes);
    return List.of(grant);
  }

  private static String save(String stack) {
    return node.backups().create(stack, "asked", Progress.NONE).id();
  }

  private static Restored restore(String id, boolean overwrite, List<Grant> allow) {
    return node.backups()
        .restore(id, Optional.empty(), true, overwrite, false, allow, "anna", Progress.NONE);
  }

  private static Backups restarted(DiskFloor floor) {
    return new Backups(
        node.saved(),
        SavingNode.repository(temp),
        node.engine(),
        node.stacks(),
        floor,
        SavingNode.CLOCK);
  }

  @Test
  void aHostFolderIsOverwrittenOnlyWhenAskedAndSavedBefore() throws Exception {
    Path photos = Files.createDirectories(temp.resolve("srv/photos"));
    Path roof = Files.writeString(photos.resolve("roof"), "old");
    create("gallery", photos, "'" + photos + ":/photos'", "");
    String id = save("gallery");
    Files.writeString(roof, "new");

    assertThat(restore(id, false, List.of()).kept()).containsExactly(photos.toString());
    assertThat(roof).hasContent("new");

    assertThat(restore(id, true, List.of()).kept()).isEmpty();
    assertThat(roof).hasContent("old");
    ByteArrayOutputStream replaced = new ByteArrayOutputStream();
    node.backups().writeFile(node.backups().list().get(0).id(), "/roof", replaced);
    assertThat(replaced.toString(StandardCharsets.UTF_8)).isEqualTo("new");

    Path elsewhere = Files.move(photos, temp.resolve("elsewhere"));
    Files.createSymbolicLink(photos, elsewhere);
    assertThatThrownBy(() -> node.backups().putBack(id, "roof", Progress.NONE))
        .hasMessageContaining("a link or a file");
    Files.delete(photos);
    Files.delete(Files.move(elsewhere, photos).resolve("roof"));
    node.backups().putBack(id, "roof", Progress.NONE);
    assertThat(roof).hasContent("old");

    node.stacks().remove("gallery", false, Progress.NONE);
    Files.delete(roof);
    assertThatThrownBy(() -> restore(id, true, List.of())).isInstanceOf(PolicyException.class);
    assertThat(photos).as("without a grant").isEmptyDirectory();
  }

  @Test
  void anUpgradedNodeAsksOnceAndWhatIsDeclinedIsNamed() throws Exception {
    Path films = Files.createDirectories(temp.resolve("films"));
    Files.write(films.resolve("film"), new byte[200_000]);
    create("cinema", films, "'" + films + ":/films'", "");
    Files.delete(node.stacks().work().resolveSibling("backups.shared"));
    Coverage coverage = restarted(new DiskFloor(1)).coverage();

    coverage.measureOpen("cinema");
    assertThat(coverage.plan("cinema").saved()).isEmpty();
    assertThat(coverage.of("cinema").missing().get(films.toString())).isGreaterThan(200_000);

    assertThatThrownBy(() -> coverage.choose("cinema", List.of("/film"), false))
        .hasMessageContaining("is not a host folder");
    coverage.choose("cinema", List.of(films + "/"), false);
    assertThat(node.backups().manifest(save("cinema")).leftOut())
        .extracting(Manifest.LeftOut::place)
        .containsExactly(films.toString());
    assertThat(restarted(new DiskFloor(1)).coverage().of("cinema"))
        .isEqualTo(new Coverage.State(false, Set.of(films.toString()), Set.of(), Map.of()));

    coverage.choose("cinema", List.of(), true);
    assertThat(coverage.plan("cinema").saved()).hasSize(1);
    assertThat(coverage.of("cinema").missing()).as("until the next backup").hasSize(1);
  }

  @Test
  void aFolderWithASynchronisedSubfolderIsNotRolledBack() throws Exception {
    Path camera = Files.createDirectories(temp.resolve("camera"));
    create("camera", camera, "'" + camera + ":/photos'", "");
    assertThat(node.stacks().dataPlan("camera").notRolledBack()).isEmpty();

    Files.createDirectories(camera.resolve("phone/.stfolder"));

    assertThat(node.stacks().dataPlan("camera").notRolledBack())
        .extracting(DataEntry::name)
        .containsExactly(camera);
  }

  @Test
  void whatADiskWouldMakeFailIsRefusedWhileTheAppRuns() throws Exception {
    Path disk = Files.createDirectories(temp.resolve("stuck"));
    Exec.run("mount", "-t", "tmpfs", "stuck", disk.toString());
    try {
      create("stuck", disk, "'./data:/data', '" + disk + ":/disk'", "");
      String id = save("stuck");
      String container = node.dockerd().docker("ps", "-q", "-f", "name=stuck");
      Optional<Instant> started = node.engine().containers().inspect(container).startedAt();
      Exec.run("mount", "-o", "remount,ro", disk.toString());
      Exec.run("mount", "--bind", disk.toString(), node.stacks().queries().home("stuck") + "/data");

      assertThatThrownBy(() -> restore(id, true, List.of())).hasMessageContaining("is read-only");
      assertThatThrownBy(() -> node.stacks().remove("stuck", false, Progress.NONE))
          .hasMessageContaining("a disk is mounted inside");
      assertThat(node.engine().containers().inspect(container).startedAt()).isEqualTo(started);
    } finally {
      Exec.run(
          "umount", "--lazy", disk.toString(), node.stacks().queries().home("stuck") + "/data");
    }
  }

  @Test
  void aHostFolderThatIsDeletedPinsTheBackupBefore() throws Exception {
    Path music = Files.createDirectories(temp.resolve("music"));
    Files.write(music.resolve("song"), new byte[2 << 20]);
    create("radio", music, "'" + music + ":/music'", "");
    String id = save("radio");
    SafeFile.deleteTree(music);

    node.backups().create("radio", "scheduled", Progress.NONE);

    assertThat(node.backups().baseline("radio").pinned())
        .contains(node.backups().manifest(id).made());
  }

  @Test
  void aBoundVolumeIsMadeAsDeclaredWithItsAttributesAndLinks() throws Exception {
    Path scans = Files.createDirectories(temp.resolve("scans"));
    Files.writeString(scans.resolve("letter"), "dear");
    Files.setAttribute(scans, "user:colour", new byte[] {7});
    Exec.run("sh", "-c", "ln -s \"$(printf 'caf\\351')\" \"$0/link\"", scans.toString());
    Path target = Files.readSymbolicLink(scans.resolve("link"));
    List<Grant> allow =
        create(
            "scans",
            scans,
            "'in:/in'",
            "in: {driver_opts: {type: none, o: bind, device: " + scans + "}}");
    String id = save("scans");
    node.stacks().remove("scans", false, Progress.NONE);
    SafeFile.deleteTree(scans);

    assertThat(restore(id, false, allow).kept()).isEmpty();

    assertThat(scans.resolve("letter")).hasContent("dear");
    assertThat(Files.getAttribute(scans, "user:colour")).isEqualTo(new byte[] {7});
    assertThat(Files.readSymbolicLink(scans.resolve("link"))).isEqualTo(target);
  }

  @Test
  void aMovedVolumeIsCountedFoundAndRestoredOnItsOwnDisk() throws Exception {
    Path big = Files.createDirectories(temp.resolve("big"));
    // Only what is written takes memory.
    Exec.run("mount", "-t", "tmpfs", "-o", "size=200t", "big", big.toString());
    try {
      node.createIdle("album", "'pics:/pics'", "pics: {}");
      node.stacks().move("album", big, "anna", Progress.NONE);
      Path pics = Moved.folder(node.engine().volumes().inspect("album_pics")).orElseThrow();
      Path roof = Files.writeString(pics.resolve("roof"), "tiles");
      String id = save("album");
      assertThat(restarted(new DiskFloor(100L << 40)).tryOut(id, Progress.NONE))
          .as("with no space on the engine's disk")
          .isPositive();

      // The engine of a new box knows no volume, and the disk comes later.
      node.dockerd().docker("rm", "-f", node.dockerd().docker("ps", "-q", "-f", "name=album"));
      node.dockerd().docker("volume", "rm", "album_pics");
      Path away = Files.move(big.resolve("cloudy-data"), big.resolve("away"));
      node.stacks().restore();
      assertThat(node.stacks().get("album").problem()).contains(pics + ", which is not there");
      assertThat(node.engine().volumes().find("album_pics")).isEmpty();
      Files.move(away, big.resolve("cloudy-data"));
      node.stacks().restore();
      assertThat(Moved.folder(node.engine().volumes().inspect("album_pics"))).contains(pics);

      node.stacks().down("album", Progress.NONE);
      SafeFile.deleteTree(big.resolve("cloudy-data"));
      restore(id, false, List.of());
      assertThat(roof).as("on an empty disk").hasContent("tiles");
    } finally {
      Exec.run("umount", "--lazy", big.toString());
    }
  }

  @Test
  void aLibraryThatFillsItsDiskIsTestedWithEmptyMediaFiles() throws Exception {
    Path disk = Files.createDirectories(temp.resolve("small"));
    Exec.run("mount", "-t", "tmpfs", "-o", "size=20m", "small", disk.toString());
    try {
      node.createIdle("library", "'pics:/pics'", "pics: {}");
      node.stacks().move("library", disk, "anna", Progress.NONE);
      Path pics = Moved.folder(node.engine().volumes().inspect("library_pics")).orElseThrow();
      Files.write(pics.resolve("roof.JPG"), new byte[17 << 20]);
      Files.write(pics.resolve("index.db"), new byte[1 << 20]);
      Path tested = pics.resolveSibling("cloudy-trial_pics");
      Trials trials = new Trials(node.engine(), node.stacks(), new DiskFloor(1));
      Progress looking =
          (step, done, total) -> {
            if (step.equals("wait until it is healthy")) {
              assertThat(tested.resolve("roof.JPG")).isEmptyFile();
              assertThat(tested.resolve("index.db")).hasSize(1 << 20);
            }
          };

      String id = save("library");
      assertThat(trials.test(node.backups().restic(), id, looking).proof())
          .isEqualTo(Trials.Proof.STARTED_WITHOUT_MEDIA);

      nothingIsPutBackInPart(id, disk, pics);

      Files.move(pics.resolve("roof.JPG"), pics.resolve("large.db"));
      assertThatThrownBy(() -> trials.test(node.backups().restic(), save("library"), Progress.NONE))
          .hasMessageContaining("Free up space");
      node.stacks().remove("library", false, Progress.NONE);
    } finally {
      Exec.run("umount", "--lazy", disk.toString());
    }
  }

  private static void nothingIsPutBackInPart(String id, Path disk, Path pics) throws Exception {
    assertThatThrownBy(() -> node.backups().putBack(id, "roof.JPG", Progress.NONE))
        .hasMessageContaining("Free up space");
    Path filler = disk.resolve("filler");
    Progress filling =
        (step, done, total) -> {
          if (step.startsWith("restore ")) {
            assertThatCode(() -> Files.write(filler, new byte[3 << 19])).doesNotThrowAnyException();
          }
        };

    assertThatThrownBy(() -> node.backups().putBack(id, "index.db", filling))
        .hasMessageContaining("Could not restore");

    Files.delete(filler);
    assertThat(pics.toFile().list()).containsExactlyInAnyOrder("roof.JPG", "index.db");
    assertThat(node.dockerd().docker("ps", "-q", "-f", "name=library"))
        .as("runs again")
        .isNotBlank();

    node.backups().putBack(id, "index.db", Progress.NONE);
    assertThat(pics.resolve("index-restored.db")).as("with space").hasSize(1 << 20);
  }

  @Test
  void aVolumeBoundToAHostFolderIsKeptLeftOutAndExcludedLikeThatFolder() throws Exception {
    Path shows = Files.createDirectories(temp.resolve("shows"));
    create(
        "tv",
        shows,
        "'db:/db', 'shows:/shows'",
        "db: {}, shows: {driver_opts: {type: none, o: bind, device: " + shows + "}}");
    aLibraryThatDoesNotFitIsLeftOut(shows);
    String id = save("tv");
    Path theirs = Files.writeString(shows.resolve("theirs"), "new");
    assertThat(restore(id, false, List.of()).kept()).containsExactly(shows.toString());
    assertThat(theirs).exists();

    node.backups().coverage().choose("tv", List.of(shows.toString()), false);
    String without = save("tv");
    assertThat(node.backups().manifest(without).leftOut())
        .extracting(Manifest.LeftOut::place)
        .containsExactly(shows.toString());
    restore(id, true, List.of());
    assertThat(theirs).doesNotExist();
    node.backups()
        .writeFile(node.backups().list().get(0).id(), "/theirs", new ByteArrayOutputStream());

    node.stacks().down("tv", Progress.NONE);
    Files.delete(shows);
    restore(without, false, List.of());
    assertThat(shows).as("created for the app to start").isEmptyDirectory();
  }

  private static void aLibraryThatDoesNotFitIsLeftOut(Path shows) throws Exception {
    Path film = Files.write(shows.resolve("film"), new byte[2 << 20]);
    Path disk = Files.createDirectories(temp.resolve("tiny"));
    Exec.run("mount", "-t", "tmpfs", "-o", "size=1m", "tiny", disk.toString());
    try {
      Backups small =
          new Backups(
              disk, node.engine(), node.stacksAnew(temp), new DiskFloor(1), SavingNode.CLOCK);
      assertThat(small.manifest(small.create("tv", "asked", Progress.NONE).id()).data())
          .extracting(Manifest.Data::volume)
          .containsExactly("db");
      assertThat(small.coverage().of("tv").missing()).containsOnlyKeys(shows.toString());
    } finally {
      Exec.run("umount", "--lazy", disk.toString());
    }
    Files.delete(film);
  }

  /** Adopts an app whose ./data is a link, and which adds a line to the log there at each start. */
  private static List<Grant> adoptLinked(String name, Path target, String mounts) throws Exception {
    Path project = Files.createDirectories(temp.resolve(name));
    Files.createSymbolicLink(project.resolve("data"), project.relativize(target));
    Files.writeString(
        project.resolve("docker-compose.yml"),
        """
        services:
          app:
            image: %s
            network_mode: none
            command: [sh, -ec, "trap 'exit 0' TERM; echo start >>/data/log; sleep 10000 & wait"]
            volumes: ["./data:/data", %s]
        """
            .formatted(Dockerd.BUSYBOX, mounts));
    node.compose(project, "up", "-d");
    Grant grant = new Grant(Grant.Kind.BIND, target.toString());
    node.stacks().grant(name, grant, "anna");
    node.stacks().adopt(name, false, "anna");
    return List.of(grant);
  }

  @Test
  void aLinkedFolderIsSavedTestedOnACopyAndRestoredWhereItIsGone() throws Exception {
    Path target = Files.createDirectories(temp.resolve("other/diary"));
    Path page = Files.writeString(target.resolve("page"), "dear");
    List<Grant> allow = adoptLinked("diary", target, "");
    String id = save("diary");
    assertThat(node.backups().manifest(id).data())
        .extracting(Manifest.Data::shared)
        .contains(target.toString());
    node.stacks().down("diary", Progress.NONE);
    Files.delete(target.resolve("log"));
    node.backups().tryOut(id, Progress.NONE);
    assertThat(target.resolve("log")).doesNotExist();

    SafeFile.deleteTree(target);
    restore(id, false, List.of());
    assertThat(page).as("behind a dangling link").hasContent("dear");
    Files.delete(page);
    node.backups().putBack(id, "page", Progress.NONE);
    assertThat(page).hasContent("dear");

    node.stacks().remove("diary", false, Progress.NONE);
    SafeFile.deleteTree(temp.resolve("diary"));
    SafeFile.deleteTree(target);
    assertThatThrownBy(() -> restore(id, false, List.of())).hasMessageContaining("bind:" + target);
    assertThat(target).doesNotExist();
    assertThat(restore(id, false, allow).kept()).isEmpty();
    assertThat(page).as("on a new box").hasContent("dear");
    assertThat(node.stacks().queries().home("diary").resolve("data").toRealPath())
        .isEqualTo(target);
  }

  @Test
  void aLinkThatTheAppCanReplaceIsNamedAndNeitherSavedNorTested() throws Exception {
    Path target = Files.createDirectories(temp.resolve("other/blog"));
    adoptLinked("blog", target, "'.:/app'");
    node.stacks().grant("blog", Grant.parse("nested"), "anna");
    Path link = temp.resolve("blog/data");
    Files.delete(link);
    Files.createSymbolicLink(link, target);
    String id = save("blog");
    node.stacks().down("blog", Progress.NONE);
    Files.delete(target.resolve("log"));

    assertThatThrownBy(() -> node.backups().tryOut(id, Progress.NONE))
        .hasMessageContaining("live data");
    assertThat(target).isEmptyDirectory();
    assertThat(node.backups().manifest(id).data())
        .extracting(Manifest.Data::volume)
        .containsExactly(".");
    assertThat(node.backups().coverage().of("blog").missing()).containsOnlyKeys(link.toString());
  }
}
