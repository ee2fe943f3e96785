package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.base.SafeFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EvictionTest {

  @TempDir private Path folder;
  private Instant now = Instant.parse("2026-03-02T02:00:00Z");
  private Shelf shelf;
  private Eviction eviction;

  @BeforeEach
  void open() {
    Keeping keeping =
        new Keeping(Optional.empty(), folder.resolve("key"), folder.resolve("restic"));
    Repository repository = new Repository(folder.resolve("repository"), keeping, () -> now);
    shelf = new Shelf(folder, repository, () -> now);
    eviction = new Eviction(shelf, repository, folder.resolve("evicted.json"), () -> now);
  }

  private SavedStack archive(int bytes) throws IOException {
    now = now.plus(Duration.ofHours(1));
    Path file = folder.resolve(SavedStack.idOf("wiki", now) + ".zip");
    return SavedStack.of(Files.write(file, new byte[bytes])).orElseThrow();
  }

  /** Makes the one backup of a repository whose restic always prints {@code answer}. */
  private SavedStack snapshot(String answer) throws IOException {
    for (String part : List.of("restic/snapshots", "notes", "work")) {
      Files.createDirectories(folder.resolve("repository/" + part));
    }
    String name = "a".repeat(64);
    Files.createFile(folder.resolve("repository/restic/config"));
    Files.createFile(folder.resolve("repository/restic/snapshots/" + name));
    var files = List.of(new Manifest.Part("files/compose.yaml", "", 1));
    var manifest =
        new Manifest(
            "wiki",
            now,
            BackupKind.SCHEDULED.reason(),
            files,
            List.of(),
            List.of(),
            "compose.yaml",
            List.of(),
            false,
            List.of(),
            Optional.empty(),
            Optional.empty());
    Files.writeString(
        folder.resolve("repository/notes/" + name + ".json"),
        "{\"stack\": \"wiki\", \"added\": 9999, \"manifest\": %s}"
            .formatted(new String(manifest.write(), StandardCharsets.UTF_8)));
    String script = "#!/bin/sh\necho \"$*\" >>\"$0.log\"; echo " + answer;
    SafeFile.write(folder.resolve("restic"), script.getBytes(StandardCharsets.UTF_8), "rwx------");
    return shelf.list().get(0);
  }

  @Test
  void onlyTheOldestThatAreNeededGo() throws Exception {
    List<SavedStack> all = List.of(archive(1), archive(50), archive(50), archive(50));
    assertThat(eviction.free(100, all)).isTrue();
    assertThat(shelf.list()).containsExactly(all.get(3), all.get(0));
  }

  @Test
  void nothingGoesUnlessItFreesEnoughByResticsCount() throws Exception {
    List<SavedStack> all = List.of(snapshot("total prune: 3 blobs / 1.5 MiB"), archive(64));
    assertThat(eviction.free(1536 * 1024 + 65, all)).isFalse();
    assertThat(shelf.list()).hasSize(2);
    assertThat(eviction.free(1536 * 1024 + 64, all)).isTrue();
    assertThat(shelf.list()).isEmpty();
    assertThat(folder.resolve("restic.log")).content().contains(" prune");
  }

  @Test
  void nothingGoesIfResticGivesNoSize() throws Exception {
    assertThat(eviction.free(1, List.of(snapshot("done"), archive(64)))).isFalse();
    assertThat(shelf.list()).hasSize(2);
  }

  @Test
  void deletionsWithinTwelveHoursAreReportedTogether() throws Exception {
    SavedStack last = archive(1);
    eviction.free(1, List.of(archive(1)));
    eviction.free(1, List.of(archive(1)));
    assertThat(eviction.last().ids()).hasSize(2);
    now = now.plus(Duration.ofHours(12));
    eviction.free(1, List.of(last));
    assertThat(eviction.last().ids()).containsExactly(last.id());
  }
}
