package community.cloudy.services.copies.neighbours;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import community.cloudy.gossip.discovery.Health;
import community.cloudy.services.spi.settings.Size;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Copies of backups that lie in the node's repository, by the real restic. */
@Timeout(600)
final class PiecesIT extends AtticAndCellar {
  private static final Instant SECOND = FIRST.plus(Duration.ofDays(1));
  private KeptRepository repository;

  @BeforeEach
  void makeRepository() throws IOException {
    repository = new KeptRepository(folder.resolve("attic-backups"));
  }

  private long albums() {
    return copies.all().copies().stream().filter(it -> it.name().equals("album")).count();
  }

  @Test
  void tarsAndPiecesLieSideBySide() throws Exception {
    byte[] first = photos(3 * MIB);
    byte[] second = photos(5 * MIB);
    archives.save("album", FIRST, first);
    agree("100m");
    assertThat(done(copies.now())).isEqualTo(COPIED);

    archives.save(repository, "album", SECOND, second);
    assertThat(done(copies.now())).isEqualTo(COPIED);

    assertThat(albums()).isEqualTo(2);
    assertThat(held("album").made()).isEqualTo(SECOND);
    assertThat(held("album").bytes()).isEqualTo(5 * MIB);
    assertThat(done(copies.fetch("cellar", "album", "2025-06-01"))).startsWith("It is here.");
    assertThat(archives.fetched()).isEqualTo(first);
    assertThat(done(copies.fetch("cellar", "album", ""))).contains("album_20250602T030000Z");
    assertThat(archives.fetched()).isEqualTo(second);
    assertThat(done(copies.trial("album"))).contains("started from its copy of " + SECOND, "4 s");
    assertThat(done(copies.check("cellar"))).contains("are intact");
    try (Session session = session()) {
      Snapshot old = session.snapshots().stream().filter(it -> !it.isNode()).findFirst().get();
      assertThat(session.read(old, InputStream::readAllBytes)).isEqualTo(first);
      assertThat(session.newest("album").flatMap(Snapshot::backup))
          .contains("album_20250602T030000Z");
    }
  }

  @Test
  void aDayWithLittleChangeCostsLittle() throws Exception {
    byte[] photos = photos(24 * MIB);
    archives.save(repository, "album", FIRST, photos);
    agree("500m");
    assertThat(done(copies.now())).isEqualTo(COPIED);
    assertThat(held("album").sent()).isGreaterThan(24 * MIB);

    Arrays.fill(photos, 12 * MIB, 12 * MIB + photos.length / 100, (byte) 7);
    archives.save(repository, "album", SECOND, photos);
    assertThat(done(copies.now())).isEqualTo(COPIED);

    assertThat(held("album").sent()).isLessThan(4 * MIB);
  }

  @Test
  void goesOnWhereItWasCut() throws Exception {
    byte[] photos = photos(48 * MIB);
    archives.save(repository, "album", FIRST, photos);
    agree("500m");
    copies.close();
    copies = new OwnCopies(own(Optional.of(new Size("8m"))), attic);
    FutureTask<String> copying = new FutureTask<>(() -> done(copies.now()));
    Thread caller = new Thread(copying);
    caller.start();
    await().atMost(Duration.ofMinutes(2)).until(() -> storedBytes() > 20 * MIB);
    copies.close();
    caller.join();

    copies = new OwnCopies(own(Optional.empty()), attic);
    assertThat(done(copies.now())).isEqualTo(COPIED);

    assertThat(held("album").sent()).isLessThan(30 * MIB);
    assertThat(done(copies.fetch("cellar", "album", ""))).startsWith("It is here.");
    assertThat(archives.fetched()).isEqualTo(photos);
  }

  @Test
  void whatTheNeighbourLostIsSentAgain() throws Exception {
    byte[] photos = photos(6 * MIB);
    archives.save(repository, "album", FIRST, photos);
    agree("500m");
    assertThat(done(copies.now())).isEqualTo(COPIED);

    flip();
    assertThatThrownBy(() -> done(copies.check("cellar")))
        .hasMessageContaining("the disk of cellar had corrupted 1 files; they were replaced");

    isWhole("cellar", "album", photos);
  }

  @Test
  void damageThatARestoreTestFindsIsToldAndRepaired() throws Exception {
    byte[] photos = photos(6 * MIB);
    archives.save(repository, "album", FIRST, photos);
    agree("500m");
    assertThat(done(copies.now())).isEqualTo(COPIED);

    flip();
    assertThat(done(copies.trial("album"))).contains("started from its copy");

    assertThat(copies.health().state()).isEqualTo(Health.State.FAILING);
    assertThat(place().damage()).contains("had corrupted 1 files; they were replaced");
    assertThat(albums()).isEqualTo(1);
    isWhole("cellar", "album", photos);
  }

  @Test
  void anOlderCopyIsRepairedFromTheBackupThatThisNodeStillHas() throws Exception {
    byte[] first = photos(3 * MIB);
    archives.save(repository, "album", FIRST, first);
    agree("500m");
    assertThat(done(copies.now())).isEqualTo(COPIED);
    flip();
    byte[] second = new byte[MIB];
    new Random(25).nextBytes(second);
    archives.save(repository, "album", SECOND, second);
    assertThat(done(copies.now())).isEqualTo(COPIED);

    assertThatThrownBy(() -> done(copies.check("cellar")))
        .hasMessageContaining("they were replaced")
        .hasMessageNotContaining("lost");

    assertThat(albums()).isEqualTo(2);
    isWhole("cellar", "album", second);
    assertThat(done(copies.fetch("cellar", "album", "2025-06-01"))).startsWith("It is here.");
    assertThat(archives.fetched()).isEqualTo(first);
  }

  @Test
  void theTarStaysWhereThereIsNoRoomForThePieces() throws Exception {
    byte[] first = photos(6 * MIB);
    archives.save("album", FIRST, first);
    agree("10m");
    assertThat(done(copies.now())).isEqualTo(COPIED);

    archives.save(repository, "album", SECOND, photos(6 * MIB));
    assertThat(done(copies.now()))
        .contains("album was not copied: the quota is full", "cloudy offsite ask cellar");

    assertThat(albums()).isEqualTo(1);
    assertThat(done(copies.fetch("cellar", "album", ""))).startsWith("It is here.");
    assertThat(archives.fetched()).isEqualTo(first);
  }

  @Test
  void aBackupThatCannotBeReadKeepsNoOtherFromTheNeighbour() throws Exception {
    archives.save(repository, "album", FIRST, photos(2 * MIB));
    try (Stream<Path> files = Files.walk(repository.kept().resolve("data"))) {
      Path largest = files.max(Comparator.comparingLong(it -> it.toFile().length())).orElseThrow();
      Files.delete(largest);
    }
    archives.save("wiki", FIRST, photos(3 * MIB));
    agree("500m");

    assertThat(done(copies.now())).contains("album was not copied:", "no such file");

    assertThat(held("wiki").bytes()).isEqualTo(3 * MIB);
    assertThat(albums()).isZero();
  }
}
