package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.containers.stacks.StackFiles;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups that leave the node as a stream and are made again elsewhere. */
final class PlainBackupsTest {
  private static final DiskFloor FLOOR = new DiskFloor(1);
  private static final Instant MADE = Instant.parse("2026-12-01T03:00:00Z");

  @TempDir private Path here;
  @TempDir private Path there;

  /** Makes the archive of a stack with some data, as a backup does. */
  private String save(Instant made, byte[] data) throws IOException {
    String id = SavedStack.idOf("garden", made);
    try (ArchiveWriter archive = new ArchiveWriter(here.resolve(id + ".zip"))) {
      Manifest.Part compose = archive.add("files/compose.yaml", in("services: {}"), size -> {});
      Manifest.Part volume = archive.add("data/0.tar", new ByteArrayInputStream(data), size -> {});
      archive.finish(
          new Manifest(
              "garden",
              made,
              "asked",
              List.of(compose),
              List.of(new Manifest.Data(volume, "photos", "", "volume0")),
              List.of("web:1"),
              StackFiles.COMPOSE,
              List.of(),
              false,
              List.of()));
    }
    return id;
  }

  private static ByteArrayInputStream in(String text) {
    return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
  }

  private static byte[] photos() {
    byte[] data = new byte[300_000];
    new Random(24).nextBytes(data);
    return data;
  }

  private byte[] written(String id) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    new PlainBackups(here, FLOOR).write(id, out);
    return out.toByteArray();
  }

  @Test
  void comesBackAsItWas() throws IOException {
    String id = save(MADE, photos());

    SavedStack back = new PlainBackups(there, FLOOR).read(new ByteArrayInputStream(written(id)));

    assertThat(back.id()).isEqualTo(id);
    try (Archive old = Archive.open(here.resolve(id + ".zip"));
        Archive made = Archive.open(there.resolve(id + ".zip"));
        ZipFile zip = new ZipFile(there.resolve(id + ".zip").toFile())) {
      assertThat(made.manifest()).isEqualTo(old.manifest());
      assertThat(zip.getInputStream(zip.getEntry("data/0.tar"))).hasBinaryContent(photos());
    }
  }

  @Test
  void whatDidNotChangeIsTheSameBytes() throws IOException {
    byte[] first = written(save(MADE, photos()));
    byte[] second = written(save(MADE.plusSeconds(86_400), photos()));

    int head = 2048;
    assertThat(Arrays.copyOfRange(second, head, second.length))
        .isEqualTo(Arrays.copyOfRange(first, head, first.length));
  }

  @Test
  void isNotMadeOfWhatWasChangedOrCutShort() throws IOException {
    byte[] whole = written(save(MADE, photos()));
    byte[] changed = whole.clone();
    changed[whole.length / 2] ^= 1;

    assertThatThrownBy(() -> new PlainBackups(there, FLOOR).read(new ByteArrayInputStream(changed)))
        .hasMessageContaining("data/0.tar does not match its checksum");
    byte[] half = Arrays.copyOf(whole, whole.length / 2);
    assertThatThrownBy(() -> new PlainBackups(there, FLOOR).read(new ByteArrayInputStream(half)))
        .isInstanceOf(IOException.class);
    assertThat(there).isEmptyDirectory();
  }

  @Test
  void whatIsHereAndWholeIsTakenAndNotReadAgain() throws IOException {
    byte[] stream = written(save(MADE, photos()));
    PlainBackups backups = new PlainBackups(there, FLOOR);
    SavedStack first = backups.read(new ByteArrayInputStream(stream));
    Path file = there.resolve(first.id() + ".zip");
    Object before = Files.getAttribute(file, "unix:ino");
    ByteArrayInputStream again = new ByteArrayInputStream(stream);

    assertThat(backups.read(again)).isEqualTo(first);

    assertThat(Files.getAttribute(file, "unix:ino")).isEqualTo(before);
    assertThat(again.available()).isGreaterThan(photos().length);
  }

  @Test
  void aDamagedOneIsReplacedOnceTheNewOneIsWhole() throws IOException {
    byte[] stream = written(save(MADE, photos()));
    PlainBackups backups = new PlainBackups(there, FLOOR);
    Path file = there.resolve(backups.read(new ByteArrayInputStream(stream)).id() + ".zip");
    byte[] whole = Files.readAllBytes(file);
    byte[] damaged = whole.clone();
    damaged[whole.length / 2] ^= 1;
    Files.write(file, damaged);

    byte[] half = Arrays.copyOf(stream, stream.length / 2);
    assertThatThrownBy(() -> backups.read(new ByteArrayInputStream(half)))
        .isInstanceOf(IOException.class);
    assertThat(file).hasBinaryContent(damaged);

    SavedStack back = backups.read(new ByteArrayInputStream(stream));
    assertThat(back.size()).isEqualTo(whole.length);
    new PlainBackups(there, FLOOR).write(back.id(), OutputStream.nullOutputStream());
  }

  @Test
  void aDamagedBackupIsNotHandedOn() throws IOException {
    String id = save(MADE, photos());
    Path file = here.resolve(id + ".zip");
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2] ^= 1;
    Files.write(file, bytes);

    assertThatThrownBy(() -> written(id)).isInstanceOfAny(IOException.class, BackupException.class);
  }
}
