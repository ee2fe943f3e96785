package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What becomes of the repository of a box that becomes a node without any copies. */
final class FetchedBackupsTest {
  @TempDir Path temp;
  private Path folder;
  private Path own;
  private Path before;

  @BeforeEach
  void makeRepository() throws IOException {
    folder = Files.createDirectory(temp.resolve("backups"));
    own = Files.createDirectory(temp.resolve("identity"));
    before = Files.createDirectory(temp.resolve("identity.before"));
    Files.writeString(Files.createDirectory(folder.resolve("repository")).resolve("a"), "backup");
  }

  private Optional<Path> settle() throws IOException {
    return new FetchedBackups(folder, own.resolve("backups.key"), false, DiskFloor.USUAL)
        .settle(own, Optional.of(before));
  }

  @Test
  void whatAnotherKeyOpensGoesAsideWhole() throws IOException {
    Files.writeString(before.resolve("backups.key"), "of the new box");
    newBoxMadeIt();
    Files.writeString(own.resolve("backups.key"), "of the node");

    assertThat(settle()).contains(folder.resolve("repository.before-restore"));
    assertThat(folder.resolve("repository")).doesNotExist();
    assertThat(folder.resolve("repository.before-restore/a")).hasContent("backup");
  }

  @Test
  void aNodeWithoutAnyKeyDoesNotMeetWhatItCannotOpen() throws IOException {
    Files.writeString(before.resolve("backups.key"), "of the new box");
    newBoxMadeIt();

    assertThat(settle()).contains(folder.resolve("repository.before-restore"));
  }

  @Test
  void onTheSameBoxTheBackupsStay() throws IOException {
    Files.writeString(before.resolve("backups.key"), "of the node");
    Files.writeString(own.resolve("backups.key"), "of the node");

    assertThat(settle()).isEmpty();
    assertThat(folder.resolve("repository/a")).hasContent("backup");
  }

  private void newBoxMadeIt() throws IOException {
    Files.createFile(
        Files.createDirectory(before.resolve("backups.key.repository")).resolve("config"));
  }

  @Test
  void aDiskThatOutlivedTheBoxStaysInUse() throws IOException {
    Files.writeString(before.resolve("backups.key"), "from the new box's first start");
    Files.writeString(own.resolve("backups.key"), "of the node");

    assertThat(settle()).isEmpty();
    assertThat(folder.resolve("repository/a")).hasContent("backup");
  }

  @Test
  void aDamagedKeyMovesNoBackups() throws IOException {
    Files.writeString(before.resolve("backups.key"), "of the node");
    newBoxMadeIt();
    Files.write(own.resolve("backups.key"), new byte[32]);

    assertThat(settle()).isEmpty();
  }
}
