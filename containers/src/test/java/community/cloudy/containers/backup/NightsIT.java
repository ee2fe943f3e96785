package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.containers.Progress;
import community.cloudy.gossip.serf.host.Exec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nights in the repository, on a small disk, that go wrong. */
final class NightsIT {
  private static final int MIB = 1 << 20;
  @TempDir static Path temp;
  private static SavingNode node;
  @TempDir Path state;
  private final Random random = new Random(1);
  private Instant now = Instant.parse("2026-03-02T12:00:00Z");
  private Path disk;
  private Backups backups;
  private Schedules schedules;
  private boolean powerCut;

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
  void install() throws Exception {
    disk = Files.createDirectory(state.resolve("disk"));
    Exec.run("mount", "-t", "tmpfs", "-o", "size=150m", "small", disk.toString());
    EmptyRepository.lay(disk, SavingNode.repository(temp).key());
    restart();
    node.createIdle("album", "'pics:/pics', 'db:/db'", "pics: {}, db: {}");
    node.stacks().down("album", Progress.NONE);
    schedules.run();
  }

  @AfterEach
  void remove() throws Exception {
    node.stacks().remove("album", false, Progress.NONE);
    Exec.run("umount", "--lazy", disk.toString());
  }

  private void restart() {
    DiskFloor floor = new DiskFloor(120 * MIB);
    backups =
        new Backups(
            disk, SavingNode.repository(temp), node.engine(), node.stacks(), floor, () -> now);
    schedules =
        new Schedules(
            state.resolve(Schedules.FILE),
            backups,
            node.stacks(),
            () -> {
              if (powerCut) {
                throw new AssertionError("the power failed");
              }
              return floor.room(disk);
            },
            () -> now,
            () -> ZoneOffset.UTC,
            random);
  }

  /** Replaces all files of a volume. */
  private void fill(String volume, int files, int size) throws Exception {
    Path folder = Path.of(node.engine().volumes().inspect("album_" + volume).path());
    Exec.run("find", folder.toString(), "-type", "f", "-delete");
    for (int i = 0; i < files; i++) {
      byte[] bytes = new byte[size];
      random.nextBytes(bytes);
      Files.write(folder.resolve("f" + i), bytes);
    }
  }

  private String night() {
    now = now.plus(Duration.ofDays(1));
    schedules.run();
    return ids().get(0);
  }

  private List<String> ids() {
    return backups.list().stream().map(SavedStack::id).toList();
  }

  @Test
  void backupsGoOnlyForALackOfSpaceThatTheirDeletionEnds() throws Exception {
    String small = night();
    fill("pics", 1, 20 * MIB);
    // For a moment restic has a pack twice on the disk, which the guard of free space may see.
    Exec.run("mount", "-o", "remount,size=170m", disk.toString());
    String large = night();
    Exec.run("mount", "-o", "remount,size=150m", disk.toString());
    String quiet = night();
    assertThat(ids()).as("after a quiet day").containsExactly(quiet, large, small);

    fill("pics", 1, 3 * MIB);
    String newest = night();
    fill("db", 1, 60 * MIB);
    night();
    assertThat(ids())
        .as("where nothing would suffice")
        .containsExactly(newest, quiet, large, small);
    assertThat(schedules.list().get(0).problem()).contains("must stay free");

    // 7 MiB are left, and 27 after the deletion. While restic 0.18 writes, it needs up to three
    // times the size.
    fill("db", 1, 8 * MIB);
    String next = night();
    assertThat(ids()).containsExactly(next, newest, small);
    assertThat(schedules.evicted().ids()).containsExactly(large, quiet);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 20})
  void theNightBeforeMostFilesVanishOrChangeIsPinned(int filesLeft) throws Exception {
    schedules.set("album", Optional.empty(), LocalTime.of(3, 0), new Retention(1, 0, 0));
    fill("pics", 20, 10_000);
    fill("db", 1, MIB);
    night();
    fill("db", 1, MIB);
    String good = night();
    assertThat(schedules.loss("album")).isEmpty();

    fill("pics", filesLeft, 10_016);
    night();
    restart();
    String last = night();

    assertThat(ids()).containsExactly(last, good);
    assertThat(schedules.loss("album").orElseThrow().places()).containsExactly("album_pics");
    assertThat(schedules.emptiedAfter("album"))
        .as("for neighbours")
        .contains(backups.manifest(good).made());
    now = now.plusSeconds(60);
    backups.create("album", "asked", Progress.NONE);
    assertThat(schedules.loss("album")).isEmpty();
  }

  @Test
  void anInterruptedNightIsMadeUpButNotForEver() {
    powerCut = true;
    assertThatThrownBy(this::night).hasMessage("the power failed");
    powerCut = false;
    restart();
    schedules.run();
    assertThat(ids()).hasSize(1);

    powerCut = true;
    now = now.plus(Duration.ofDays(1));
    for (int i = 0; i < 3; i++) {
      assertThatThrownBy(schedules::run).hasMessage("the power failed");
      restart();
    }
    schedules.run();
    assertThat(schedules.list().get(0).problem()).contains("three times");
  }

  @Test
  void nothingIsPrunedWhileTheBaselineIsDamaged() throws Exception {
    schedules.set("album", Optional.empty(), LocalTime.of(3, 0), new Retention(1, 0, 0));
    fill("pics", 20, 10_000);
    String first = night();
    Path baseline =
        Files.write(
            node.stacks().storage().stateFile("album", "backup-baseline.json"), new byte[9]);

    String second = night();

    assertThat(ids()).containsExactly(second, first);
    assertThat(baseline).hasBinaryContent(new byte[9]);
    Files.delete(baseline);
  }
}
