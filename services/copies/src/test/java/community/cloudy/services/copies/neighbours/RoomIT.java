package community.cloudy.services.copies.neighbours;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Copies where the room is short. */
@Timeout(300)
final class RoomIT extends AtticAndCellar {
  private void save(int day, int megabytes) {
    byte[] content = new byte[megabytes * MIB];
    new Random(day).nextBytes(content);
    archives.save("album", FIRST.plus(Duration.ofDays(day)), content);
  }

  /** Makes all that was removed so old that it goes for good. */
  private void aMonthLater() throws IOException {
    try (Stream<Path> all = Files.walk(folder.resolve("cellar/store"))) {
      List<Path> removed = all.filter(it -> it.endsWith("removed")).toList();
      for (Path one : removed) {
        String today = LocalDate.now(ZoneId.systemDefault()).toString();
        Files.move(one.resolve(today), one.resolve("2025-01-01"));
      }
    }
    store.tidy();
  }

  @Test
  void whatDoesNotFitKeepsNothingElseFromBeingCopied() throws Exception {
    archives.save("album", FIRST, photos(40 * MIB));
    archives.save("diary", FIRST, photos(MIB));
    agree("20m");

    String said = done(copies.now());

    assertThat(said)
        .contains("album was not copied: the quota is full: 20.0 MiB were granted")
        .contains("cloudy offsite ask cellar 4")
        .doesNotContain("diary");
    assertThat(place().problem()).contains("album was not copied", "the quota is full");
    assertThat(store.lodgers().get(0).used()).isLessThanOrEqualTo(20 * MIB);
    assertThat(place().copies())
        .extracting(View.Held::name)
        .containsExactly("the node itself", "diary");
  }

  @Test
  void aFullRoomGivesUpOldCopiesAndHasRoomAMonthLater() throws Exception {
    agree("30m");
    for (int day = 0; day < 2; day++) {
      save(day, 12);
      assertThat(done(copies.now())).isEqualTo(COPIED);
    }
    save(2, 12);

    String day = LocalDate.now(ZoneId.systemDefault()).plusDays(31).toString();
    assertThat(done(copies.now()))
        .contains("album was not copied: the quota is full")
        .contains("Space will be free on " + day);
    assertThat(store.lodgers().get(0).removed()).isGreaterThan(11 * MIB);
    assertThat(held("album").made()).isEqualTo(FIRST.plus(Duration.ofDays(1)));

    aMonthLater();
    assertThat(done(copies.now())).isEqualTo(COPIED);
    assertThat(held("album").made()).isEqualTo(FIRST.plus(Duration.ofDays(2)));
    assertThat(done(copies.fetch("cellar", "album", ""))).startsWith("It is here.");
  }

  @Test
  void whoGetsLessRoomThanIsTakenCanStillGiveUpCopies() throws Exception {
    agree("60m");
    for (int day = 0; day < 2; day++) {
      save(day, 3);
      assertThat(done(copies.now())).isEqualTo(COPIED);
    }
    store.allow("attic", 5 * MIB);

    try (Session session = session()) {
      String oldest = session.snapshots().get(0).id();
      session.call(restic -> restic.run("forget", oldest));
      assertThat(session.snapshots()).hasSize(3);
    }
  }

  @Test
  void aDiskThatCannotBeWrittenIsNamedAndCanBeRead() throws Exception {
    save(0, 1);
    agree("60m");
    assertThat(done(copies.now())).isEqualTo(COPIED);
    try (Stream<Path> all = Files.walk(folder.resolve("cellar/store"))) {
      for (Path beside : all.filter(it -> it.endsWith("new")).toList()) {
        // A folder that is only missing is made again, and root writes whatever its mode says.
        Files.delete(beside);
        Files.createFile(beside);
      }
    }
    save(1, 1);

    assertThat(done(copies.now())).contains("the disk there cannot be written");
    assertThat(done(copies.fetch("cellar", "album", ""))).startsWith("It is here.");
  }
}
