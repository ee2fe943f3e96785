package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import community.cloudy.containers.Progress;
import community.cloudy.containers.backup.repository.Packs;
import community.cloudy.containers.backup.repository.Restic;
import community.cloudy.containers.data.Place;
import community.cloudy.gossip.discovery.store.Sha256;
import community.cloudy.gossip.serf.host.Exec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A bit flips in each kind of file of the repository. {@code -Drot.seed=…} chooses other bits. */
final class BitRotIT {
  private static final Random RANDOM = new Random(Long.getLong("rot.seed", 1));
  @TempDir static Path temp;
  private static SavingNode node;
  private static String old;
  @TempDir Path disk;
  private Backups backups;

  @BeforeAll
  static void start() throws Exception {
    node = SavingNode.withRepository(temp);
    create("album");
    old = node.backups().create("album", "asked", Progress.NONE).id();
  }

  @AfterAll
  static void stop() throws IOException {
    if (node != null) {
      node.close();
    }
  }

  private static void create(String stack) throws IOException {
    node.createIdle(stack, "'pics:/pics'", "pics: {}");
    node.stacks().down(stack, Progress.NONE);
    paint(stack);
  }

  private void open() {
    backups =
        new Backups(
            disk,
            SavingNode.repository(temp),
            node.engine(),
            node.stacks(),
            new DiskFloor(1),
            SavingNode.CLOCK);
  }

  private static Path pictures(String stack) {
    return Path.of(node.engine().volumes().inspect(stack + "_pics").path());
  }

  private static void paint(String stack) throws IOException {
    Path pictures = pictures(stack);
    for (int i = 0; i < 12; i++) {
      byte[] picture = new byte[400_000];
      RANDOM.nextBytes(picture);
      Files.write(pictures.resolve("p: " + i), picture);
    }
  }

  private static Map<String, String> hashes(String stack) throws IOException {
    Map<String, String> all = new TreeMap<>();
    try (Stream<Path> files = Files.list(pictures(stack))) {
      for (Path file : files.toList()) {
        all.put(file.getFileName().toString(), Sha256.of(file));
      }
    }
    return all;
  }

  private String save(String stack) {
    return backups.create(stack, "asked", Progress.NONE).id();
  }

  private Map<String, String> restored(String id, String stack) throws IOException {
    backups.restore(id, Optional.of(stack), false, "anna", Progress.NONE);
    return hashes(stack);
  }

  private Map<String, String> read(String id) throws IOException {
    ByteArrayOutputStream zip = new ByteArrayOutputStream();
    backups.files().writeFolder(id, "/pics", zip);
    Map<String, String> all = new TreeMap<>();
    try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(zip.toByteArray()))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        all.put(entry.getName(), Sha256.of(in.readAllBytes()));
      }
    }
    return all;
  }

  private Path repository() {
    return disk.resolve("repository/restic");
  }

  private Path largest(String kind) throws IOException {
    return Collections.max(
        Packs.files(repository(), kind), Comparator.comparingLong(it -> it.toFile().length()));
  }

  private Path packOfTrees() throws IOException {
    Keeping keeping = SavingNode.repository(temp);
    Restic restic = new Restic(keeping.restic(), repository(), keeping.key(), temp);
    for (JsonNode pack :
        new ObjectMapper()
            .readTree(restic.run("cat", "index", largest("index").getFileName().toString()))
            .path("packs")) {
      if (pack.at("/blobs/0/type").asText().equals("tree")) {
        return Packs.pack(repository(), pack.path("id").asText());
      }
    }
    throw new AssertionError("no pack of trees");
  }

  private static void flip(Path file, IntUnaryOperator position) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[position.applyAsInt(bytes.length)] ^= (byte) (1 << RANDOM.nextInt(8));
    Files.write(file, bytes);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"data", "header", "trees", "index", "snapshots", "keys", "config", "vanished"})
  void isToldAndTheNextBackupRestoresWhole(String kind) throws Exception {
    // Nothing touches the pictures, so restic takes them for stored.
    Exec.run("cp", "-aT", node.saved().toString(), disk.toString());
    open();
    assertThat(backups.integrity().report().damagedAt()).isEmpty();
    switch (kind) {
      case "header" -> flip(largest("data"), size -> size - 1 - RANDOM.nextInt(70));
      case "trees" -> flip(packOfTrees(), RANDOM::nextInt);
      case "config" -> flip(repository().resolve(kind), RANDOM::nextInt);
      case "vanished" -> Files.delete(largest("data"));
      default -> flip(largest(kind), RANDOM::nextInt);
    }

    backups.integrity().nightly(Duration.ZERO);

    assertThat(backups.integrity().report().damagedAt()).isPresent();
    assertThat(backups.integrity().report().unrepaired()).isFalse();
    // Damage is also what makes a restore fail, and the backup after that is made in a hurry.
    String reason = kind.equals("vanished") ? BackupKind.FAILED_RESTORE.reason() : "asked";
    String next = backups.create("album", reason, Progress.NONE).id();
    // To start a stack on it costs more than all the rest, and differs only by what else is
    // incomplete.
    Map<String, String> back =
        Set.of("data", "trees").contains(kind) ? restored(next, kind) : read(next);
    assertThat(back).hasSize(12).isEqualTo(hashes("album"));
    if (!kind.equals("trees")) {
      assertThat(backups.integrity().report().incomplete()).isEmpty();
      assertThat(backups.check(old, Progress.NONE).stack())
          .as("the older one healed too")
          .isEqualTo("album");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"backup", "comparison"})
  void theNextSnapshotSharesWhatAnInterruptedOneLeftToRoot(String kind) throws Exception {
    Exec.run("cp", "-aT", node.saved().toString(), disk.toString());
    List<Path> left = List.of(largest("data"), largest("index"), largest("snapshots"));
    for (Path file : left) {
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }
    open();

    if (kind.equals("backup")) {
      save("album");
    } else {
      List<Place> places = List.of(Place.folder("pics", pictures("album").toString()));
      try (Opened backup = backups.open(old)) {
        DataRestore restore =
            DataRestore.of(
                node.engine(),
                node.stacks().work(),
                backup,
                places,
                Optional.empty(),
                Progress.NONE);
        assertThat(restore.isUnchanged()).isTrue();
      }
    }

    for (Path file : left) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
          .isEqualTo("r--r-----");
    }
  }

  @Test
  void whatIsSoundIsRestoredAndSpaceIsStillFreed() throws Exception {
    create("roll");
    EmptyRepository.lay(disk, SavingNode.repository(temp).key());
    open();
    String first = save("roll");
    paint("roll");
    List<Path> firstPacks = Packs.files(repository(), "data");
    String second = save("roll");
    Map<String, String> saved = hashes("roll");
    flip(
        Packs.files(repository(), "data").stream()
            .filter(it -> !firstPacks.contains(it))
            .max(Comparator.comparingLong(it -> it.toFile().length()))
            .orElseThrow(),
        size -> size / 3);
    paint("roll");
    Map<String, String> live = hashes("roll");
    assertThatThrownBy(() -> backups.check(second, Progress.NONE))
        .hasMessageContaining("is damaged");
    assertThat(backups.integrity().report().incomplete()).containsExactly(second);

    backups.thin("roll", "asked", made -> Set.of(backups.manifest(first).made()));
    assertThat(firstPacks).anyMatch(Files::notExists);
    assertThat(backups.integrity().readAll(Progress.NONE).incomplete()).containsExactly(second);

    assertThatThrownBy(() -> backups.restore(second, Optional.empty(), true, "anna", Progress.NONE))
        .hasMessageContaining("except for 1 damaged");
    String lost =
        Files.readString(disk.resolve("repository/damaged/" + second + ".txt"))
            .strip()
            .replace("pics/", "");
    assertThatThrownBy(() -> backups.putBack(second, lost, Progress.NONE))
        .hasMessageContaining("is damaged");
    saved.put(lost, live.getOrDefault(lost, ""));
    assertThat(hashes("roll")).isEqualTo(saved);
  }
}
