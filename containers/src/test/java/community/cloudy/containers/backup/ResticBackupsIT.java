package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.base.SafeFile;
import community.cloudy.containers.Progress;
import community.cloudy.containers.backup.repository.Restic;
import community.cloudy.gossip.serf.host.Exec;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Backups that restic copies from the node's repository to another, and back. */
final class ResticBackupsIT {
  @TempDir static Path temp;
  private static SavingNode node;
  private static Keeping keeping;
  private static Path elsewhere;
  private static SavedStack saved;
  private static String content;

  @BeforeAll
  static void copyElsewhere() throws Exception {
    node = SavingNode.withRepository(temp);
    keeping = SavingNode.repository(temp);
    node.stacks()
        .create("small", SavingNode.standIn("'data:/data'", "data: {}"), "anna", Progress.NONE);
    saved = node.backups().create("small", "asked", Progress.NONE);
    content = node.content("small_data");
    // With a file of its own for the same password it has another master key, as a neighbour's has.
    Path other = Files.createDirectory(temp.resolve("elsewhere"));
    Files.copy(keeping.key(), SavingNode.repository(other).key());
    new Repository(other, SavingNode.repository(other), SavingNode.CLOCK).make();
    elsewhere = other.resolve("restic");
    Optional<String> copied =
        node.backups()
            .restic()
            .lend(
                saved.id(),
                lent ->
                    restic(elsewhere, Optional.of(lent.place().folder()), "copy", lent.snapshot()));
    assertThat(copied).isPresent();
  }

  @AfterAll
  static void stop() throws IOException {
    if (node != null) {
      node.close();
    }
  }

  /** Runs restic; all repositories here have the same password. */
  private static String restic(Path repository, Optional<Path> from, String... arguments)
      throws IOException {
    List<String> argv = new ArrayList<>(List.of(keeping.restic().toString(), "--no-cache"));
    argv.addAll(List.of(arguments));
    ProcessBuilder builder =
        new ProcessBuilder(argv).redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().put("RESTIC_REPOSITORY", repository.toString());
    builder.environment().put("RESTIC_PASSWORD_FILE", keeping.key().toString());
    from.ifPresent(
        path -> {
          builder.environment().put("RESTIC_FROM_REPOSITORY", path.toString());
          builder.environment().put("RESTIC_FROM_PASSWORD_FILE", keeping.key().toString());
        });
    Process process = builder.start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException("restic " + arguments[0] + " failed");
    }
    return said;
  }

  private static void back(ResticBackups.Place to) throws IOException {
    String unused = restic(to.folder(), Optional.of(elsewhere), "copy", "latest");
  }

  private static void isRestored(Backups from) throws Exception {
    from.restore(saved.id(), Optional.of("other"), false, "anna", Progress.NONE);
    assertThat(node.content("other_data")).isEqualTo(content);
    node.stacks().remove("other", false, Progress.NONE);
  }

  private static Backups backups(Path folder, Path key) {
    Keeping kept = new Keeping(Optional.of(Form.REPOSITORY), key, keeping.restic());
    return new Backups(
        folder, kept, node.engine(), node.stacks(), new DiskFloor(1), SavingNode.CLOCK);
  }

  private static String cuts(Path folder) throws IOException {
    return restic(folder.resolve("repository/restic"), Optional.empty(), "cat", "config");
  }

  @Test
  void aNewDiskHasTheSameRepositoryAndTakesTheBackupBack() throws Exception {
    String cuts = cuts(node.saved());
    Path disk = temp.resolve("new-disk");
    Backups backups = backups(disk, keeping.key());

    SavedStack back = backups.restic().take(saved.id(), (to, watch) -> back(to));

    assertThat(back.id()).isEqualTo(saved.id());
    assertThat(backups.list()).extracting(SavedStack::id).containsExactly(saved.id());
    assertThat(cuts(disk)).isEqualTo(cuts);
    isRestored(backups);
    backups.delete(saved.id());
    assertThat(backups.list()).isEmpty();
  }

  @Test
  void whatTheDiskHasDamagedIsReplaced() throws Exception {
    Path disk = temp.resolve("bad-disk");
    EmptyRepository.lay(disk, keeping.key());
    Backups backups = backups(disk, keeping.key());
    SavedStack first = backups.restic().take(saved.id(), (to, watch) -> back(to));
    try (Stream<Path> files = Files.walk(disk.resolve("repository/restic/data"))) {
      Path pack = files.max(Comparator.comparingLong(it -> it.toFile().length())).orElseThrow();
      byte[] damaged = Files.readAllBytes(pack);
      damaged[damaged.length / 2] ^= 1;
      Files.delete(pack);
      Files.write(pack, damaged);
    }
    assertThatThrownBy(() -> backups.check(first.id(), Progress.NONE))
        .hasMessageContaining("is damaged");

    assertThatThrownBy(
            () ->
                backups
                    .restic()
                    .take(
                        saved.id(),
                        (to, watch) -> {
                          throw new IOException("the link dropped");
                        }))
        .hasMessage("the link dropped");
    assertThat(backups.list()).hasSize(1);
    SavedStack again = backups.restic().take(saved.id(), (to, watch) -> back(to));

    assertThat(backups.check(again.id(), Progress.NONE).stack()).isEqualTo("small");
    assertThat(backups.list()).hasSize(1);
    isRestored(backups);
  }

  @Test
  void oneThatIsHereIsNotFetched() throws Exception {
    SavedStack here =
        node.backups()
            .restic()
            .take(
                saved.id(),
                (to, watch) -> {
                  throw new IOException("nobody is asked");
                });

    assertThat(here).isEqualTo(saved);
  }

  @Test
  void aTrialUsesWhatCameAlone() throws Exception {
    Path tried = temp.resolve("tried");
    ResticBackups copies = node.backups().restic().in(tried);
    SavedStack copy = copies.take(saved.id(), (to, watch) -> back(to));

    Trials trials = new Trials(node.engine(), node.stacks(), new DiskFloor(1));
    assertThat(trials.test(copies, copy.id(), Progress.NONE).took()).isPositive();

    SafeFile.deleteTree(tried);
    assertThat(node.backups().list()).hasSize(1);
  }

  @Test
  void backupsComeBeforeTheBoxIsTheNode() throws Exception {
    Path folder = Files.createDirectories(temp.resolve("box/backups"));
    Path identity = Files.createDirectories(temp.resolve("box/identity"));
    // This box has made a backup of its own, by another key.
    Backups before = backups(folder, temp.resolve("box/other.key"));
    SavedStack own = before.create("small", "asked", Progress.NONE);
    Path fetched = temp.resolve("box/fetched/backups.key");
    FetchedBackups backups = new FetchedBackups(folder, fetched, false, new DiskFloor(1));
    backups.use(keeping.key().resolveSibling(""));

    SavedStack back = backups.take(saved.id(), temp, (to, watch) -> back(to));
    assertThat(before.list()).containsExactly(own);

    assertThat(backups.settle(identity, Optional.empty()))
        .contains(folder.resolve("repository.before-restore"));
    Backups now = backups(folder, identity.resolve("backups.key"));
    assertThat(now.list()).extracting(SavedStack::id).containsExactly(back.id());
    isRestored(now);
  }

  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void withAnEmptyKeyResticFailsInsteadOfAskingForOne() throws IOException {
    Restic restic =
        new Restic(
            keeping.restic(),
            node.saved().resolve("repository/restic"),
            Files.createFile(temp.resolve("empty.key")),
            temp);

    assertThatThrownBy(() -> restic.run("cat", "config", "--no-lock"))
        .isInstanceOf(IOException.class);
  }

  @Test
  void anExportOfASparseFileIsRefusedBeforeItFillsTheDisk() throws Exception {
    Path disk = Files.createDirectory(temp.resolve("small-disk"));
    Exec.run("mount", "-t", "tmpfs", "-o", "size=32m", "tmpfs", disk.toString());
    Path sparse = Path.of(node.engine().info().root(), "volumes/small_data/_data/sparse");
    try {
      Exec.run("truncate", "-s", "60M", sparse.toString());
      EmptyRepository.lay(disk.resolve("backups"), keeping.key());
      Backups backups = backups(disk.resolve("backups"), keeping.key());
      String id = backups.create("small", "asked", Progress.NONE).id();

      assertThatThrownBy(() -> backups.export(id, OutputStream.nullOutputStream(), Progress.NONE))
          .isInstanceOfSatisfying(
              BackupException.class,
              e -> assertThat(e.message().code()).isEqualTo("deed-failed-no-room"));
    } finally {
      Files.deleteIfExists(sparse);
      Exec.run("umount", "--lazy", disk.toString());
    }
  }
}
