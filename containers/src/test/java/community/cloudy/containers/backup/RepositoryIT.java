package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import community.cloudy.base.RefusedException;
import community.cloudy.containers.Progress;
import community.cloudy.containers.backup.repository.Restic;
import community.cloudy.containers.stacks.StackFiles;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups in the repository, of a small stack on a real engine. */
final class RepositoryIT {
  private static final String FIRST_PASS = "back up the existing data";
  private static final String SECOND_PASS = "save what changed";

  @TempDir static Path temp;
  private static SavingNode node;
  private static SavedStack first;

  // A test has backups of its own: deleting one has restic prune in the background.
  private Path folder;
  private Backups backups;

  @BeforeAll
  static void start() throws Exception {
    node = SavingNode.withRepository(temp);
    node.stacks().create("small", files(), "anna", Progress.NONE);
    first = node.backups().create("small", "asked", Progress.NONE);
  }

  @AfterAll
  static void stop() throws IOException {
    if (node != null) {
      node.close();
    }
  }

  @BeforeEach
  void open() throws Exception {
    folder = Files.createTempDirectory(temp, "backups");
    EmptyRepository.lay(folder, SavingNode.repository(temp).key());

    backups = again(new DiskFloor(1));
  }

  /** Gives this test a copy of the first backup. */
  private SavedStack copyOfFirst() throws Exception {
    run(node.saved(), "cp -aT . " + folder);
    return first;
  }

  private static StackFiles files() {
    return SavingNode.standIn("'data:/data', './notes:/notes'", "data: {}");
  }

  private SavedStack save(String stack) {
    return backups.create(stack, "asked", Progress.NONE);
  }

  private void restore(SavedStack saved, String as) {
    backups.restore(saved.id(), Optional.of(as), false, "anna", Progress.NONE);
  }

  /** Returns another view of the same backups, as after a restart. */
  private Backups again(DiskFloor floor) {
    Keeping keeping = SavingNode.repository(temp);
    return new Backups(folder, keeping, node.engine(), node.stacks(), floor, SavingNode.CLOCK);
  }

  private static Path data(String stack) {
    return Path.of(node.engine().volumes().inspect(stack + "_data").path());
  }

  private static void run(Path folder, String script) throws Exception {
    Process done =
        new ProcessBuilder("sh", "-euc", script).directory(folder.toFile()).inheritIO().start();
    assertThat(done.waitFor()).isZero();
  }

  /** Returns all that can be told about files. */
  private static String told(Path folder) throws Exception {
    Process said =
        new ProcessBuilder(
                "sh",
                "-euc",
                "find . -printf '%p %y %m %U:%G %s %n %T@ %l\\n' | sort;"
                    + " getfattr -dRhm - . 2>/dev/null || :;"
                    + " find . -type f -size -1M -exec sha256sum {} + | sort")
            .directory(folder.toFile())
            .start();
    return new String(said.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  @Test
  void whatIsOddComesBackAsItWas() throws Exception {
    Path data = data("small");
    run(
        data,
        """
        mkdir -p odd/sub 'odd/a name ü'; echo a >odd/file; chown 33:44 odd/file; chmod 4755 odd/file
        ln odd/file odd/hard; ln -s file odd/link; ln -s /nowhere odd/dangling; mkfifo odd/pipe
        truncate -s 40M odd/hole; printf x | dd of=odd/hole bs=1 seek=9000000 conv=notrunc status=none
        setfattr -n user.colour -v blue odd/file 2>/dev/null || :
        chmod 2770 odd/sub; chmod 1777 odd
        touch -d '2001-02-03 04:05:06.123456789' odd/file odd/sub odd/hole
        """);
    SavedStack saved = save("small");
    assertThat(saved.form()).isEqualTo(Form.REPOSITORY);

    restore(saved, "other");

    assertThat(told(data("other").resolve("odd"))).isEqualTo(told(data.resolve("odd")));
    assertThat(node.content("other_data")).isEqualTo(node.content("small_data"));
    Process size = new ProcessBuilder("du", "-sk", data("other").resolve("odd") + "").start();
    String kib = new String(size.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(Integer.parseInt(kib.split("\\s", 2)[0])).isLessThan(2_000);
    node.stacks().remove("other", false, Progress.NONE);
    run(data, "rm -r odd");
  }

  @Test
  void whatIsWrittenThroughAMappingIsInIt() throws Exception {
    Path file = data("small").resolve("mapped");
    Files.write(file, new byte[4096]);
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      MappedByteBuffer page = channel.map(FileChannel.MapMode.READ_WRITE, 0, 4096);
      AtomicBoolean begun = new AtomicBoolean();
      Progress writer =
          (step, done, total) -> {
            if (step.equals(FIRST_PASS)) {
              if (begun.compareAndSet(false, true)) {
                page.put(0, (byte) 1);
              }
            } else if (begun.get() && !step.equals(SECOND_PASS)) {
              // The first pass is over, and the stack is being stopped.
              page.put(0, (byte) 2);
            }
          };

      SavedStack saved = backups.create("small", "asked", writer);

      ByteArrayOutputStream content = new ByteArrayOutputStream();
      backups.writeFile(saved.id(), "/mapped", content);
      assertThat(content.toByteArray()).startsWith(2);
    }
    Files.delete(file);
  }

  /** Kills a restic while it prunes or saves: its own {@code unlock} spares what that leaves. */
  private static void leaveALock(Path locks) throws Exception {
    Keeping keeping = SavingNode.repository(temp);
    ProcessBuilder saving =
        new ProcessBuilder(keeping.restic().toString(), "--no-cache", "backup", "--stdin")
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    saving.environment().put("RESTIC_REPOSITORY", locks.resolveSibling(".").toString());
    saving.environment().put("RESTIC_PASSWORD_FILE", keeping.key().toString());
    Process killed = saving.start();
    await().atMost(Duration.ofMinutes(1)).until(() -> locks.toFile().list().length > 0);
    killed.destroyForcibly().waitFor();
    assertThat(locks).isNotEmptyDirectory();
  }

  @Test
  void onlyASecondPassThatEndedWellIsABackup() throws Exception {
    Path locks = folder.resolve("repository/restic/locks");
    for (String at : List.of(FIRST_PASS, SECOND_PASS)) {
      List<Integer> seen = new ArrayList<>();
      Progress cut =
          (step, done, total) -> {
            if (step.equals(at)) {
              seen.add(backups.list().size());
              throw new IllegalStateException("the power failed");
            }
          };
      assertThatThrownBy(() -> backups.create("small", "asked", cut))
          .hasMessageContaining("the power failed");
      assertThat(seen).containsExactly(0);
      assertThat(backups.list()).isEmpty();
      assertThat(again(new DiskFloor(1)).list()).isEmpty();
      assertThat(node.stacks().get("small").up()).isTrue();
    }
    leaveALock(locks);

    SavedStack saved = save("small");

    assertThat(again(new DiskFloor(1)).list()).containsExactly(saved);
    try (Stream<Path> left = Files.list(locks)) {
      assertThat(left).isEmpty();
    }
  }

  @Test
  void aListDoesNotNeedItsNotes() throws Exception {
    SavedStack saved = copyOfFirst();
    Manifest manifest = backups.manifest(saved.id());
    run(folder.resolve("repository/notes"), "rm -f -- *.json");

    Backups again = again(new DiskFloor(1));

    assertThat(again.list()).extracting(SavedStack::id).containsExactly(saved.id());
    assertThat(again.manifest(saved.id())).isEqualTo(manifest);
  }

  @Test
  void aStackIsForgottenByItself() throws Exception {
    node.stacks().create("second", files(), "anna", Progress.NONE);
    byte[] photo = new byte[1_000_000];
    new Random(1).nextBytes(photo);
    Files.write(data("small").resolve("photo"), photo);
    SavedStack other = save("second");
    SavedStack old = save("small");
    SavedStack young = save("small");
    assertThat(old.size()).isGreaterThan(photo.length);
    assertThat(young.size()).as("equal pieces are stored once").isLessThan(100_000);

    backups.thin("small", "asked", made -> Set.of(old.made()));

    assertThat(backups.list())
        .extracting(SavedStack::id)
        .containsExactlyInAnyOrder(young.id(), other.id());
    assertThat(backups.check(other.id(), Progress.NONE).stack()).isEqualTo("second");
    assertThat(SavingNode.mounts(backups.check(young.id(), Progress.NONE))).hasSize(2);
    node.stacks().remove("second", false, Progress.NONE);
    Files.delete(data("small").resolve("photo"));
  }

  @Test
  void comesBackWithAnImageThatWasMadeHereAndIsCarriedElsewhereAsAnArchive() throws Exception {
    node.dockerd().docker("tag", "stand-in:1", "garden/tool:3");
    String compose = new String(files().content().get(StackFiles.COMPOSE), StandardCharsets.UTF_8);
    node.stacks()
        .create(
            "garden",
            StackFiles.of(compose.replace(StandIns.IMAGE, "garden/tool:3")),
            "anna",
            Progress.NONE);
    SavedStack saved = save("garden");
    String content = node.content("garden_data");
    node.stacks().remove("garden", false, Progress.NONE);
    node.dockerd().docker("rmi", "garden/tool:3");

    restore(saved, "garden");

    assertThat(node.stacks().get("garden").up()).isTrue();
    assertThat(backups.manifest(saved.id()).savedImages())
        .extracting(Manifest.Image::name)
        .containsExactly("garden/tool:3");
    node.stacks().remove("garden", false, Progress.NONE);
    for (Path carried : List.of(exported(saved), brought(saved))) {
      Backups there =
          new Backups(carried, node.engine(), node.stacks(), new DiskFloor(1), SavingNode.CLOCK);
      there.restore(saved.id(), Optional.of("other"), false, "anna", Progress.NONE);
      assertThat(node.content("other_data")).isEqualTo(content);
      node.stacks().remove("other", false, Progress.NONE);
    }
  }

  /** Returns a folder with the archive that people download. */
  private Path exported(SavedStack saved) throws IOException {
    Path elsewhere = Files.createDirectories(temp.resolve("elsewhere"));
    try (OutputStream out = Files.newOutputStream(elsewhere.resolve(saved.id() + ".zip"))) {
      backups.export(saved.id(), out, Progress.NONE);
    }
    ByteArrayOutputStream zip = new ByteArrayOutputStream();
    backups.export(saved.id(), zip, Progress.NONE);
    assertThat(elsewhere.resolve(saved.id() + ".zip"))
        .as("a download can be resumed")
        .hasBinaryContent(zip.toByteArray());
    return elsewhere;
  }

  /** Returns a folder with what neighbours get, of a backup that is deleted while it is read. */
  private Path brought(SavedStack saved) throws IOException {
    ByteArrayOutputStream plain = new ByteArrayOutputStream();
    backups.writePlain(saved.id(), plain);
    assertThat(folder.resolve("repository/work")).isEmptyDirectory();
    ByteArrayOutputStream whole = new ByteArrayOutputStream();
    OutputStream deleting =
        new OutputStream() {
          @Override
          public void write(int one) {
            if (whole.size() == 0) {
              backups.delete(saved.id());
            }
            whole.write(one);
          }
        };

    backups.writePlain(saved.id(), deleting);

    assertThat(backups.list()).isEmpty();
    assertThat(again(new DiskFloor(1)).list()).isEmpty();
    // What neighbours have already is not sent again.
    assertThat(whole.toByteArray()).isEqualTo(plain.toByteArray());
    Path brought = Files.createDirectories(temp.resolve("brought"));
    SavedStack back =
        new PlainBackups(brought, new DiskFloor(1))
            .read(new ByteArrayInputStream(whole.toByteArray()));
    assertThat(back.id()).isEqualTo(saved.id());
    return brought;
  }

  @Test
  void isTriedBesideItsStack() throws Exception {
    SavedStack saved = copyOfFirst();

    assertThat(backups.tryOut(saved.id(), Progress.NONE)).isPositive();

    assertThat(node.stacks().keeps("cloudy-trial")).isFalse();
  }

  @Test
  void whatTheDiskSpoilsIsNeitherKeptNorMissedByTheNext() throws Exception {

    AtomicBoolean spoilt = new AtomicBoolean();
    Progress disk =
        (step, done, total) -> {
          if (step.equals("check what was saved") && spoilt.compareAndSet(false, true)) {
            spoil();
          }
        };

    assertThatThrownBy(() -> backups.create("small", "asked", disk))
        .isInstanceOfSatisfying(
            BackupException.class,
            e -> assertThat(e.reason()).isEqualTo(RefusedException.Code.DAMAGED));
    assertThat(backups.list()).isEmpty();
    assertThat(node.stacks().get("small").up()).isTrue();

    SavedStack next = save("small");

    assertThat(backups.integrity().report().damagedAt()).isPresent();
    assertThat(SavingNode.mounts(backups.check(next.id(), Progress.NONE))).hasSize(2);
  }

  @Test
  void aBackupForWhichThereIsNoRoomLeavesTheDiskAsItWas() throws Exception {
    Path disk = Files.createDirectories(temp.resolve("disk"));
    run(disk, "mount -t tmpfs -o size=130m small .");
    try {
      Keeping keeping = SavingNode.repository(temp);
      EmptyRepository.lay(disk, keeping.key());
      Backups small =
          new Backups(
              disk,
              keeping,
              node.engine(),
              node.stacks(),
              new DiskFloor(100 << 20),
              SavingNode.CLOCK);
      SavedStack saved = small.create("small", "asked", Progress.NONE);
      long free = Files.getFileStore(disk).getUsableSpace();
      run(data("small"), "head -c 110M /dev/urandom >film");

      assertThatThrownBy(() -> small.create("small", "asked", Progress.NONE))
          .isInstanceOfSatisfying(
              BackupException.class,
              e -> assertThat(e.reason()).isEqualTo(RefusedException.Code.FULL));

      assertThat(Files.getFileStore(disk).getUsableSpace()).isGreaterThan(free - (5 << 20));
      try (Stream<Path> files = Files.walk(disk)) {
        assertThat(files).noneMatch(file -> file.toString().contains("-tmp-"));
      }
      assertThat(small.list()).containsExactly(saved);
      assertThat(SavingNode.mounts(small.check(saved.id(), Progress.NONE))).hasSize(2);
      assertThat(node.stacks().get("small").up()).isTrue();
    } finally {
      run(data("small"), "rm -f film");
      run(temp, "umount --lazy disk");
    }
  }

  /** Changes some bytes of each file of data, as a failing disk does. */
  private void spoil() {
    Path packs = folder.resolve("repository/restic/data");
    try (Stream<Path> files = Files.walk(packs)) {
      for (Path pack : files.filter(Files::isRegularFile).toList()) {
        Files.setPosixFilePermissions(pack, PosixFilePermissions.fromString("rw-r-----"));
        byte[] bytes = Files.readAllBytes(pack);
        // In every blob, which has 32 bytes at least. If the stack's own files were spared, the
        // backup ahead of a restore would bring the lost data in again.
        for (int at = 0; at < bytes.length; at += 32) {
          bytes[at] ^= 0x55;
        }
        Files.write(pack, bytes);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void damageIsFoundAndChangesNothing() throws Exception {
    SavedStack saved = copyOfFirst();
    spoil();
    String before = node.content("small_data");

    assertThatThrownBy(() -> backups.check(saved.id(), Progress.NONE))
        .isInstanceOfSatisfying(
            BackupException.class,
            e -> assertThat(e.reason()).isEqualTo(RefusedException.Code.DAMAGED));
    assertThatThrownBy(
            () -> backups.restore(saved.id(), Optional.empty(), true, "anna", Progress.NONE))
        .isInstanceOf(BackupException.class);

    assertThat(node.content("small_data")).isEqualTo(before);
  }

  @Test
  void whatNoBackupBringsBackIsNamed() throws Exception {
    run(data("small"), "mknod random c 1 8");

    assertThatThrownBy(() -> save("small"))
        .hasMessage(
            "Could not back up small: data/random is a device file, which cannot be restored. Remove it from the stack's data.");

    assertThat(backups.list()).isEmpty();
    run(data("small"), "rm random");
  }

  @Test
  void resticOpensItByAQuickKeyAndByNoOtherPassword() throws Exception {
    copyOfFirst();
    Keeping keeping = SavingNode.repository(temp);
    Path repository = folder.resolve("repository/restic");
    Path wrong = Files.writeString(temp.resolve("wrong"), "another password");

    assertThat(repository.resolve("keys").toFile().listFiles())
        .singleElement()
        .satisfies(key -> assertThat(key).content().contains("\"N\":128,"));
    assertThat(
            new Restic(keeping.restic(), repository, keeping.key(), temp).run("check", "--no-lock"))
        .contains("no errors were found");
    assertThatThrownBy(() -> new Restic(keeping.restic(), repository, wrong, temp).run("check"))
        .hasMessageContaining("wrong password");
  }
}
