package community.cloudy.services.copies.neighbours;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import community.cloudy.gossip.discovery.Health;
import community.cloudy.services.copies.store.Store;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.peer.Agreements;
import community.cloudy.services.spi.settings.Size;
import community.cloudy.services.spi.settings.Times;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The attic's copies in the cellar, by the real restic. */
@Timeout(300)
final class NeighboursIT extends AtticAndCellar {
  @Test
  void aRequestThatDoesNotArriveLeavesNothing() {
    Agreements.of(attic).deliverBy(any -> false);

    assertThatThrownBy(() -> copies.ask("cellar", 0)).hasMessageContaining("its peer port open");

    assertThat(Agreements.of(attic).all()).isEmpty();
    assertThat(copies.view().neighbours()).isEmpty();
  }

  @Test
  void theNeighbourAgreesOnceAndThePaperReadsAllAgain() throws Exception {
    byte[] photos = photos(3 * MIB);
    archives.save("album", FIRST, photos);
    copies.ask("Cellar", 0);

    assertThat(done(copies.now())).contains("cellar: its owner has not answered yet");
    assertThat(store.wishes())
        .singleElement()
        .satisfies(wish -> assertThat(wish.node()).isEqualTo("attic"))
        .satisfies(wish -> assertThat(wish.key()).isEqualTo(attic.key().fingerprint()));
    assertThatThrownBy(() -> store.allow("attic", new Size("2g").bytes()))
        .isInstanceOf(ServiceException.class)
        .hasMessageContaining("this node offers 1.0 GiB");

    store.allow("attic", new Size("100m").bytes());
    assertThat(done(copies.now())).isEqualTo(COPIED);

    assertThat(place().copies()).extracting(View.Held::name).contains("album", "the node itself");
    assertThat(place().partsRead()).isEqualTo(1);
    assertThat(copies.view().trials())
        .singleElement()
        .satisfies(trial -> assertThat(trial.took()).isEqualTo(Duration.ofSeconds(3)));
    assertThat(copies.health().evidence())
        .isEqualTo(
            "off-site backups at cellar; last fully verified: not yet; last restore test: album");
    assertThat(copies.log(10)).anyMatch(line -> line.contains("may not read it: /etc/secret"));
    try (Session session = session()) {
      for (Snapshot copy : session.newest()) {
        byte[] read = session.read(copy, InputStream::readAllBytes);
        assertThat(read)
            .isEqualTo(copy.isNode() ? "the node".getBytes(StandardCharsets.UTF_8) : photos);
      }
    }
    whoNeedsOnlyTheBeginningOfACopyWaitsForNoMore(photos);
    aChangeOfTenantsSendsTheNodeBeforeItsDayIsOver();
  }

  private void whoNeedsOnlyTheBeginningOfACopyWaitsForNoMore(byte[] photos) throws IOException {
    try (Session session = session()) {
      byte[] read = session.read(session.newest("album").orElseThrow(), in -> in.readNBytes(100));

      assertThat(read).isEqualTo(Arrays.copyOf(photos, 100));
      assertThat(session.newest()).hasSize(2);
    }
  }

  private void aChangeOfTenantsSendsTheNodeBeforeItsDayIsOver() {
    Instant changed = Instant.now();

    archives.changeNode(changed);

    await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () -> {
              copies.look();
              return held("the node itself").made().isAfter(changed);
            });
  }

  @Test
  void aFileThatChangedCostsItselfAndNotItsNeighbours() throws Exception {
    List<Integer> sizes = Collections.nCopies(12, 1_200_000);
    archives.save("album", FIRST, SeamsTest.tar(new Random(1), sizes));
    agree("500m");
    assertThat(done(copies.now())).isEqualTo(COPIED);

    byte[] changed = SeamsTest.tar(new Random(1), sizes);
    for (int file : List.of(2, 5, 9)) {
      int begin = changed.length / 12 * file + 5_000;
      byte[] other = new byte[1_190_000];
      new Random(file).nextBytes(other);
      System.arraycopy(other, 0, changed, begin, other.length);
    }
    archives.save("album", FIRST.plusSeconds(86_400), changed);
    assertThat(done(copies.now())).isEqualTo(COPIED);

    assertThat(held("album").sent()).isLessThan(3 * 1_300_000);
    assertThat(done(copies.fetch("cellar", "album", ""))).startsWith("It is here.");
    assertThat(archives.fetched()).isEqualTo(changed);
  }

  @Test
  void aDayWithLittleChangeCostsLittle() throws Exception {
    byte[] photos = photos(24 * MIB);
    archives.save("album", FIRST, photos);
    agree("500m");
    assertThat(done(copies.now())).isEqualTo(COPIED);
    assertThat(held("album").sent()).isGreaterThan(24 * MIB);

    Arrays.fill(photos, 12 * MIB, 12 * MIB + photos.length / 100, (byte) 7);
    archives.save("album", FIRST.plusSeconds(86_400), photos);
    assertThat(done(copies.now())).isEqualTo(COPIED);

    assertThat(held("album").sent()).isLessThan(4 * MIB);
  }

  @Test
  void aFlippedByteIsFoundAndReplaced() throws Exception {
    byte[] photos = photos(6 * MIB);
    archives.save("album", FIRST, photos);
    agree("500m");
    assertThat(done(copies.now())).isEqualTo(COPIED);
    assertThat(done(copies.check("cellar"))).contains("are intact");
    assertThat(place().proved()).isPresent();

    flip();
    assertThatThrownBy(() -> done(copies.check("cellar")))
        .isInstanceOf(ServiceException.class)
        .hasMessageContaining("the disk of cellar had corrupted 1 files; they were replaced");

    assertThat(copies.health().state()).isEqualTo(Health.State.FAILING);
    isWhole("cellar", "album", photos);
  }

  @Test
  void ofDamageThatNobodyCanMendOnlyTheOldCopyIsLost() throws Exception {
    archives.save("album", FIRST, photos(3 * MIB));
    agree("500m");
    assertThat(done(copies.now())).isEqualTo(COPIED);
    flip();
    byte[] today = new byte[3 * MIB];
    new Random(25).nextBytes(today);
    archives.save("album", FIRST.plusSeconds(86_400), today);
    assertThat(done(copies.now())).isEqualTo(COPIED);

    assertThatThrownBy(() -> done(copies.check("cellar")))
        .hasMessageContaining("and 1 older copies are lost");

    isWhole("cellar", "album", today);
  }

  @Test
  void whatABurglarDeletesIsBroughtBack() throws Exception {
    byte[] photos = photos(5 * MIB);
    archives.save("album", FIRST, photos);
    agree("500m");
    assertThat(done(copies.now())).isEqualTo(COPIED);
    try (Session burglar = session()) {
      List<Snapshot> all = burglar.snapshots();
      for (Snapshot copy : all) {
        burglar.call(restic -> restic.run("forget", "--prune", copy.id()));
      }
      assertThat(burglar.newest()).isEmpty();
    }

    assertThat(store.bringBack("attic")).isPositive();

    try (Session session = session()) {
      assertThat(session.newest()).hasSize(2);
    }
    isWhole("cellar", "album", photos);
  }

  @Test
  void aNeighbourThatDidNotAnswerIsTriedAgainBeforeTheNextRound() throws Exception {
    agree("100m");
    store.close();
    assertThat(done(copies.now())).isNotEqualTo(COPIED);
    store = new Store(offer(List.of()), cellar);

    await()
        .atMost(Duration.ofMinutes(3))
        .untilAsserted(
            () -> {
              copies.lookIfExpected();
              assertThat(place().copies()).isNotEmpty();
            });
  }

  @Test
  void whatDidNotStartIsTriedAgainFromANewerCopy() throws Exception {
    archives.save("album", FIRST, photos(MIB));
    agree("100m");
    archives.failWith("its image is missing");
    assertThat(done(copies.now())).isEqualTo(COPIED);
    assertThat(copies.health().state()).isEqualTo(Health.State.FAILING);
    assertThat(copies.health().evidence()).contains("album", "its image is missing");

    archives.mend();
    assertThat(done(copies.now())).isEqualTo(COPIED);
    assertThat(copies.health().evidence()).contains("its image is missing");

    archives.save("album", FIRST.plus(Duration.ofDays(1)), photos(2 * MIB));

    assertThat(done(copies.now())).isEqualTo(COPIED);
    assertThat(copies.health().state()).isEqualTo(Health.State.OK);
  }

  @Test
  void goesOnWhereItWasCalledOff() throws Exception {
    byte[] photos = photos(48 * MIB);
    archives.save("album", FIRST, photos);
    agree("500m");
    copies.close();
    copies = new OwnCopies(own(Optional.of(new Size("8m"))), attic);
    FutureTask<String> copying = new FutureTask<>(() -> done(copies.now()));
    Thread caller = new Thread(copying);
    caller.start();
    await().atMost(Duration.ofMinutes(1)).until(() -> storedBytes() > 20 * MIB);
    caller.interrupt();
    assertThatThrownBy(copying::get).hasCauseInstanceOf(InterruptedException.class);
    await().until(() -> copies.view().doing().isEmpty());
    assertThat(place().problem()).isEmpty();
    copies.close();
    caller.join();

    copies = new OwnCopies(own(Optional.empty()), attic);
    assertThat(done(copies.now())).isEqualTo(COPIED);

    // Files that were half there when it was cut come again.
    assertThat(held("album").sent()).isLessThan(36 * MIB);
    assertThat(done(copies.fetch("cellar", "album", ""))).startsWith("It is here.");
  }

  @Test
  void nothingIsBroughtOutsideTheHours() throws Exception {
    archives.save("album", FIRST, photos(MIB));
    agree("20m");
    store.close();
    int hour = java.time.LocalTime.now(java.time.ZoneId.systemDefault()).getHour();
    String closed = "%d-%d".formatted((hour + 12) % 24, (hour + 13) % 24);
    store = new Store(offer(List.of(new Times(closed))), cellar);

    assertThat(done(copies.now())).isEqualTo("cellar: it accepts backups " + closed);
    assertThat(place().problem()).isEmpty();
  }

  @Test
  void saysWhenARestoreWouldTakeWhatACloneHasSent() throws Exception {
    archives.save("album", FIRST, photos(100));
    agree("100m");
    assertThat(done(copies.now())).isEqualTo(COPIED);
    Path ledger = attic.folder().resolve("copies.json");
    byte[] own = Files.readAllBytes(ledger);
    Path cache = attic.folder().resolve("restic/said");
    Path ownCache = Files.move(cache, folder.resolve("said"));
    archives.save("album", FIRST.plusSeconds(86_400), photos(50));
    attic.clock(Clock.offset(Clock.systemUTC(), Duration.ofMinutes(1)));
    assertThat(done(copies.now())).isEqualTo(COPIED);

    copies.close();
    Files.write(ledger, own);
    Files.move(cache, folder.resolve("clone"));
    Files.move(ownCache, cache);
    archives.save("album", FIRST, photos(100));
    attic.clock(Clock.offset(Clock.systemUTC(), Duration.ofMinutes(2)));
    copies = new OwnCopies(own(Optional.empty()), attic);
    copies.look();
    await().atMost(Duration.ofMinutes(2)).until(() -> !copies.issues().isEmpty());
    assertThat(copies.issues().toString()).contains("settings and accounts", "cloudy offsite now");
    assertThat(done(copies.now())).contains("another box has sent", "cloudy backup create album");
    assertThat(copies.issues()).hasSize(1);

    archives.save("album", FIRST.plusSeconds(90_000), photos(100));
    assertThat(done(copies.now())).isEqualTo(COPIED);
  }
}
