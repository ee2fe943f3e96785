package community.cloudy.services.copies.neighbours;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import community.cloudy.base.SafeFile;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.services.copies.settings.OwnSettings;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What links, power cuts, thieves and wrong clocks do to copies. */
@Timeout(300)
final class TroubleIT extends AtticAndCellar {
  private Path file(String kind) throws IOException {
    try (Stream<Path> files = Files.walk(folder.resolve("cellar/store"))) {
      return files
          .filter(it -> Files.isRegularFile(it) && it.toString().contains("/" + kind))
          .findFirst()
          .orElseThrow();
    }
  }

  private static void backup(Session session, String name, String time, String content)
      throws IOException {
    List<String> backup =
        List.of("backup", "--stdin", "--stdin-filename=" + name, "--time=" + time, "--quiet");
    session.call(
        restic ->
            restic.feed(
                backup,
                out -> {
                  Seams.Writer seams = new Seams.Writer(out);
                  seams.write(content.getBytes(StandardCharsets.UTF_8));
                  seams.close();
                }));
  }

  @Test
  void whatComesWholeAtASecondLookIsNotRemoved() throws Exception {
    archives.save("album", FIRST, photos(3 * MIB));
    agree("100m");
    assertThat(done(copies.now())).isEqualTo(COPIED);
    flip();
    Path pack = changed();
    // It comes as it was once restic has failed: the link is back.
    Path program = folder.resolve("restic.sh");
    Files.writeString(
        program,
        "#!/bin/sh\n%s \"$@\"\nstatus=$?\n[ $status = 0 ] || cp %s.whole %s\nexit $status\n"
            .formatted(RESTIC, pack, pack));
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    copies.close();
    copies =
        new OwnCopies(
            new OwnSettings(List.of(), Optional.empty(), Optional.empty(), true, program), attic);

    assertThatThrownBy(() -> done(copies.check("cellar")))
        .hasMessageContaining("not all backups at cellar could be read");

    assertThat(store.lodgers().get(0).removed()).isZero();
    assertThat(copies.health().state()).isEqualTo(Health.State.OK);
    assertThat(done(copies.check("cellar"))).contains("are intact");
  }

  /** Returns the file that was changed; as it was it lies beside. */
  private Path changed() throws IOException {
    Path pack = largest();
    byte[] content = Files.readAllBytes(pack);
    content[MIB] ^= 1;
    Files.write(pack.resolveSibling(pack.getFileName() + ".whole"), content);
    return pack;
  }

  @Test
  void copiesThatAreNotThereAnyMoreAreToldAndBroughtAgain() throws Exception {
    archives.save("album", FIRST, photos(3 * MIB));
    agree("100m");
    assertThat(done(copies.now())).isEqualTo(COPIED);
    try (Session burglar = session()) {
      for (Snapshot copy : burglar.snapshots()) {
        burglar.call(restic -> restic.run("forget", "--prune", copy.id()));
      }
    }

    assertThatThrownBy(() -> done(copies.check("cellar")))
        .hasMessageContaining(
            "cellar no longer has the off-site backups of album, the node itself");

    assertThat(copies.health().state()).isEqualTo(Health.State.FAILING);
    assertThat(copies.log(10))
        .anyMatch(line -> line.contains("no longer has the off-site backups"));
    try (Session session = session()) {
      assertThat(session.newest()).hasSize(2);
    }
    assertThat(done(copies.check("cellar"))).contains("are intact");
  }

  @Test
  void whatCutsHaveLeftIsInNobodysWay() throws Exception {
    archives.save("album", FIRST, photos(MIB));
    agreeOnBareRoom("100m");
    try (Session first = session()) {
      first.call(restic -> restic.run("init", "--repository-version", "2"));
    }
    Files.delete(file("config"));
    assertThat(done(copies.now())).isEqualTo(COPIED);

    try (Session cut = session()) {
      assertThatThrownBy(
              () ->
                  cut.call(
                      restic ->
                          restic.feed(
                              List.of("backup", "--stdin"),
                              out -> {
                                await().until(() -> !cut.stock().names("locks").isEmpty());
                                throw new IOException("the power was cut");
                              })))
          .hasMessage("the power was cut");
      assertThat(cut.stock().names("locks")).isNotEmpty();
    }
    Path left = folder.resolve("attic/restic/cache/restic-check-cache-17");
    Files.createDirectories(left.resolve("index"));

    assertThat(done(copies.check("cellar"))).contains("are intact");
    assertThat(left).doesNotExist();
    assertThat(done(copies.now())).isEqualTo(COPIED);
  }

  @Test
  void aListThatTheDiskHasChangedIsMadeAnew() throws Exception {
    archives.save("album", FIRST, photos(MIB));
    agree("100m");
    assertThat(done(copies.now())).isEqualTo(COPIED);
    try (RandomAccessFile index = new RandomAccessFile(file("index/").toFile(), "rw")) {
      index.seek(40);
      index.write('?');
    }

    assertThatThrownBy(() -> done(copies.check("cellar")))
        .hasMessageContaining("the disk of cellar had corrupted 1 files; they were replaced");

    assertThat(done(copies.check("cellar"))).contains("are intact");
    assertThat(done(copies.fetch("cellar", "album", ""))).startsWith("It is here.");
  }

  @Test
  void theFileThatOpensAllIsPutBack() throws Exception {
    agreeOnBareRoom("100m");
    assertThat(done(copies.now())).isEqualTo(COPIED);
    Path key = file("keys/");
    Files.writeString(key, Files.readString(key).replaceFirst("data", "dat?"));

    assertThat(done(copies.now())).isEqualTo(COPIED);
    assertThat(copies.health().evidence()).contains("the disk of cellar had corrupted 1 files");

    Files.delete(key);
    assertThat(done(copies.now())).isEqualTo(COPIED);
    store.bringBack("attic");
    assertThat(done(copies.now())).isEqualTo(COPIED);
    try (Session session = session()) {
      assertThat(session.newest()).hasSize(1);
    }
  }

  @Test
  void theNewestIsTheLastThatArrivedWhateverItsDate() throws Exception {
    agree("100m");
    assertThat(done(copies.now())).isEqualTo(COPIED);
    try (Session before = session()) {
      backup(before, "node.tar", "2099-01-01 00:00:00", "a node whose clock was ahead");
    }
    assertThat(done(copies.now())).isEqualTo(COPIED);

    try (Session session = session()) {
      assertThat(session.snapshots()).hasSize(3);
      Snapshot newest = session.newest().iterator().next();
      assertThat(session.read(newest, InputStream::readAllBytes))
          .asString(StandardCharsets.UTF_8)
          .isEqualTo("the node");
    }
    aNeighbourThatIsGoneIsGivenUpBeforeResticWould();
  }

  private void aNeighbourThatIsGoneIsGivenUpBeforeResticWould() throws IOException {
    // Without what earlier sessions have cached.
    SafeFile.deleteTree(folder.resolve("new-box"));
    try (Session visit = session()) {
      // At once: restic 0.14 asks for its first file a single time.
      visit.giveUpAfter(Duration.ZERO);
      assertThat(visit.snapshots()).hasSize(3);

      store.close();

      assertThatThrownBy(visit::snapshots).isInstanceOf(NoMoreException.class);
    }
  }

  @Test
  void olderCopiesAreListedAndFetched() throws Exception {
    byte[] first = photos(MIB);
    byte[] second = photos(2 * MIB);
    archives.save("album", FIRST, first);
    agree("100m");
    assertThat(done(copies.now())).isEqualTo(COPIED);
    archives.save("album", FIRST.plus(Duration.ofDays(3)), second);
    assertThat(done(copies.now())).isEqualTo(COPIED);

    List<AllCopies.One> albums =
        copies.all().copies().stream().filter(it -> it.name().equals("album")).toList();
    assertThat(albums)
        .extracting(AllCopies.One::made)
        .containsExactly(FIRST.plus(Duration.ofDays(3)), FIRST);
    assertThat(albums)
        .extracting(it -> it.bytes().orElse(0L))
        .containsExactly(2L * MIB, (long) MIB);
    assertThatThrownBy(() -> done(copies.fetch("cellar", "album", "2025-05-31")))
        .hasMessageContaining("cellar has no such off-site backup of album");
    assertThatThrownBy(() -> copies.fetch("cellar", "album", "yesterday"))
        .hasMessageContaining("2026-12-01");
    done(copies.fetch("cellar", "album", "2025-06-03"));
    assertThat(archives.fetched()).isEqualTo(first);
    done(copies.fetch("cellar", "album", albums.get(0).id().substring(0, 8)));
    assertThat(archives.fetched()).isEqualTo(second);
  }
}
