package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import community.cloudy.containers.Progress;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.stacks.Quiesce;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.gossip.serf.host.Exec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Backups that hold something else than was planned. */
final class BackupWitnessIT {
  private static final String NAME = "shop";

  @TempDir static Path temp;
  private static SavingNode node;
  private static Path data;
  private static Path photos;
  private static Path disk;
  private static Path linked;
  private static Path bound;

  @BeforeAll
  static void start() throws Exception {
    node = SavingNode.withRepository(temp);
    data = node.stacks().queries().home(NAME).resolve("data");
    photos = temp.resolve("photos");
    linked = temp.resolve("linked");
    bound = temp.resolve("bound");
    disk = Files.createDirectories(photos.resolve("disk 2"));
    Exec.run("mount", "-t", "tmpfs", "disk", disk.toString());
    for (Path folder : List.of(data, disk, linked, bound)) {
      Files.writeString(Files.createDirectories(folder).resolve("old"), "text");
    }
    Instant oldEnough = Instant.now().plusSeconds(3);
    Files.createSymbolicLink(data.resolveSibling("link"), linked);
    Stream.of(photos, linked, bound)
        .forEach(it -> node.stacks().grant(NAME, Grant.parse("bind:" + it), "anna"));
    node.createIdle(
        NAME,
        "'db:/db', /anonymous, './data:/data', './link:/link', 'in:/in', 'ram:/ram', '%s:/photos'"
            .formatted(photos),
        "db: {}, ram: {driver_opts: {type: tmpfs, device: tmpfs}},"
            + " in: {driver_opts: {type: none, o: bind, device: %s}}".formatted(bound));
    await("the files can be samples").until(() -> Instant.now().isAfter(oldEnough));
  }

  @AfterAll
  static void stop() throws Exception {
    if (node != null) {
      node.close();
      Exec.run("umount", "--lazy", disk.toString());
    }
  }

  /**
   * Saves other places than the planned ones, leaves the stack stopped, and returns what is named.
   */
  private static Set<String> missing(
      Form form, UnaryOperator<List<Place>> instead, ThrowingCallable afterwards) {
    Backups backups =
        form == Form.REPOSITORY
            ? node.backups()
            : new Backups(
                temp.resolve("archives"),
                node.engine(),
                node.stacks(),
                new DiskFloor(1),
                SavingNode.CLOCK);
    StackFiles files = node.stacks().files(NAME);
    SavedStack saved =
        backups
            .survey()
            .around(
                NAME,
                "asked",
                files,
                (places, counting) -> {
                  // Without a Compose file's name it notes nothing as left out, like a plan that
                  // errs.
                  Content what =
                      new Content(NAME, "asked", "", StackFiles.NONE, instead.apply(places), false);
                  SavedStack made = backups.write(what, new Quiesce.Stop(false), Progress.NONE);
                  assertThatCode(afterwards).doesNotThrowAnyException();
                  return made;
                });
    assertThat(backups.list()).contains(saved);
    return backups.coverage().of(NAME).missing().keySet();
  }

  @ParameterizedTest
  @EnumSource(Form.class)
  void aCompleteBackupLacksNothingThoughFilesComeAndGo(Form form) throws Exception {
    node.inVolume("shop_db", "rm -f *; touch deleted renamed");

    assertThat(
            missing(
                form,
                all -> all,
                () -> node.inVolume("shop_db", "rm deleted; mv renamed other; touch new")))
        .isEmpty();
  }

  @Test
  void eachOmittedPlaceIsNamed() {
    assertThat(missing(Form.REPOSITORY, all -> List.of(), () -> {}))
        .map(Path::of)
        .containsExactlyInAnyOrder(
            Path.of("shop_db"), Path.of("shop_app.anonymous"), data, photos, linked, bound);
  }

  @ParameterizedTest
  @EnumSource(Form.class)
  void whatOnlyTheManifestHasIsNamed(Form form) throws Exception {
    Files.createDirectories(temp.resolve("wrong/data"));
    Place other = Place.folder(Place.STACK_FOLDER, temp.resolve("wrong").toString());
    UnaryOperator<List<Place>> wrongFolder =
        all -> all.stream().map(it -> it.key().equals(other.key()) ? other : it).toList();
    Exec.run("mount", "-t", "tmpfs", "cover", disk.toString());

    assertThat(missing(form, wrongFolder, () -> Exec.run("umount", disk.toString())))
        .map(Path::of)
        .containsExactlyInAnyOrder(data, disk);
  }

  @Test
  void whatIsKnowinglyLeftOutIsNotNamed() {
    StackFiles files = node.stacks().files(NAME).with("data/old", "text");
    Content what = new Content(NAME, "asked", StackFiles.COMPOSE, files, List.of(), false);
    Set<String> declined =
        Set.of("shop_db/cache", photos.toString(), data.resolveSibling("link").toString());
    BackupWitness witness = witness(List.of("in", "app.anonymous"), declined);
    String id = node.backups().write(what, new Quiesce.Stop(false), Progress.NONE).id();

    assertThat(witness.unsaved(() -> node.backups().open(id))).containsOnlyKeys("shop_db");
  }

  private BackupWitness witness(List<String> skipped, Set<String> declined) {
    return new BackupWitness(
        node.engine(), data.getParent(), node.stacks().work(), skipped, declined, Set.of());
  }

  @Test
  void excludingAFolderAroundAMountDoesNotHideTheMount() {
    Content what = new Content(NAME, "asked", "", StackFiles.NONE, List.of(), false);
    BackupWitness witness = witness(List.of(), Set.of(temp.toString()));
    String id = node.backups().write(what, new Quiesce.Stop(false), Progress.NONE).id();

    assertThat(witness.unsaved(() -> node.backups().open(id))).containsKey(photos.toString());
  }

  @Test
  void aBackupThatCannotBeComparedIsKeptAndDoesNotCountAsComplete() throws Exception {
    Path keys = node.saved().resolve("repository/restic/keys");
    Path away = temp.resolve("away");
    try {
      assertThat(missing(Form.REPOSITORY, all -> all, () -> Files.move(keys, away)))
          .singleElement()
          .asString()
          .contains("could not be checked");
    } finally {
      Files.move(away, keys);
    }
  }
}
