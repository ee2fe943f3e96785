package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import community.cloudy.containers.Progress;
import community.cloudy.containers.backup.repository.Packs;
import community.cloudy.containers.backup.repository.Restic;
import community.cloudy.gossip.discovery.store.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A bit flips in each kind of file of the repository. {@code -Drot.seed=…} chooses other bits. */
final class BitRotIT {
  private static final Random RANDOM = new Random(Long.getLong("rot.seed", 1));
  @TempDir static Path temp;
  private static SavingNode node;
  private static Path pictures;
  private static final AtomicLong SECONDS = new AtomicLong(1_770_000_000);
  @TempDir Path disk;
  private Backups backups;

  @BeforeAll
  static void start() throws Exception {
    node = SavingNode.withRepository(temp);
    node.createIdle("album", "'pics:/pics'", "pics: {}");
    pictures = Path.of(node.engine().volumes().inspect("album_pics").path());
  }

  @AfterAll
  static void stop() throws IOException {
    if (node != null) {
      node.close();
    }
  }

  @BeforeEach
  void fill() throws IOException {
    backups =
        new Backups(
            disk,
            SavingNode.repository(temp),
            node.engine(),
            node.stacks(),
            new DiskFloor(1),
            () -> Instant.ofEpochSecond(SECONDS.incrementAndGet()));
    node.stacks().down("album", Progress.NONE);
    paint();
  }

  private static void paint() throws IOException {
    for (int i = 0; i < 12; i++) {
      byte[] picture = new byte[400_000];
      RANDOM.nextBytes(picture);
      Files.write(pictures.resolve("p: " + i), picture);
    }
  }

  private static Map<String, String> hashes() throws IOException {
    Map<String, String> all = new TreeMap<>();
    try (Stream<Path> files = Files.list(pictures)) {
      for (Path file : files.toList()) {
        all.put(file.getFileName().toString(), Sha256.of(file));
      }
    }
    return all;
  }

  private String save() {
    return backups.create("album", "asked", Progress.NONE).id();
  }

  private void restore(String id) {
    backups.restore(id, Optional.empty(), true, "anna", Progress.NONE);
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
    String old = save();
    Map<String, String> saved = hashes();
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
    String next = save();
    paint();
    restore(next);
    assertThat(hashes()).isEqualTo(saved);
    if (!kind.equals("trees")) {
      assertThat(backups.integrity().report().incomplete()).isEmpty();
      assertThat(backups.check(old, Progress.NONE).stack())
          .as("the older one healed too")
          .isEqualTo("album");
    }
  }

  @Test
  void whatIsSoundIsRestoredAndSpaceIsStillFreed() throws Exception {
    String first = save();
    paint();
    List<Path> firstPacks = Packs.files(repository(), "data");
    String old = save();
    Map<String, String> saved = hashes();
    flip(
        Packs.files(repository(), "data").stream()
            .filter(it -> !firstPacks.contains(it))
            .max(Comparator.comparingLong(it -> it.toFile().length()))
            .orElseThrow(),
        size -> size / 3);
    paint();
    Map<String, String> live = hashes();
    assertThatThrownBy(() -> backups.check(old, Progress.NONE)).hasMessageContaining("is damaged");
    assertThat(backups.integrity().report().incomplete()).containsExactly(old);

    backups.thin("album", "asked", made -> Set.of(backups.manifest(first).made()));
    assertThat(firstPacks).anyMatch(Files::notExists);
    assertThat(backups.integrity().readAll(Progress.NONE).incomplete()).containsExactly(old);

    assertThatThrownBy(() -> restore(old)).hasMessageContaining("except for 1 damaged");
    String lost =
        Files.readString(disk.resolve("repository/damaged/" + old + ".txt"))
            .strip()
            .replace("pics/", "");
    saved.put(lost, live.getOrDefault(lost, ""));
    assertThat(hashes()).isEqualTo(saved);
  }
}
