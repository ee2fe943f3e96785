package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.containers.backup.SavedEntry.Kind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class FilePageTest {
  private static SavedEntry entry(String path, Kind kind) {
    return new SavedEntry(path, kind, 1, Instant.EPOCH);
  }

  private static List<String> names(String wanted, List<SavedEntry> entries) {
    FilePage page = new FilePage(wanted, Optional.empty(), 10);
    entries.forEach(page);
    return page.entries().stream().map(SavedEntry::name).toList();
  }

  @Test
  void foldersComeFirstAndCapitalsDoNotCount() {
    assertThat(
            names(
                "",
                List.of(
                    entry("/b.txt", Kind.FILE),
                    entry("/Àlbum", Kind.FILE),
                    entry("/zoo", Kind.FOLDER),
                    entry("/Attic", Kind.FOLDER))))
        .containsExactly("Attic", "zoo", "Àlbum", "b.txt");
  }

  @Test
  void isFoundByAPartOfTheNameWithoutAccents() {
    List<SavedEntry> entries =
        List.of(
            entry("/roof/TEULADA-1.jpg", Kind.FILE),
            entry("/roof/estació.jpg", Kind.FILE),
            // As some phones write it.
            entry("/roof/estacio\u0301 2.jpg", Kind.FILE));

    assertThat(names("teula", entries)).containsExactly("TEULADA-1.jpg");
    assertThat(names("estacio", entries)).hasSize(2);
    assertThat(names("estació", entries)).hasSize(2);
    assertThat(names("roof", entries)).isEmpty();
  }

  @Test
  void pagesHaveAllOnce() {
    List<SavedEntry> all = new ArrayList<>();
    for (int i = 0; i < 1000; i++) {
      // Some are called the same, in other folders.
      all.add(entry("/%d/IMG_%d".formatted(i, i / 3), i % 7 == 0 ? Kind.FOLDER : Kind.FILE));
    }
    Collections.shuffle(all, new Random(1));
    List<SavedEntry> seen = new ArrayList<>();
    boolean more = true;
    while (more) {
      Optional<SavedEntry> last =
          seen.isEmpty() ? Optional.empty() : Optional.of(seen.get(seen.size() - 1));
      FilePage page = new FilePage("img", last, 99);
      all.forEach(page);
      more = page.isFull();
      assertThat(page.entries()).hasSizeLessThanOrEqualTo(99);
      seen.addAll(page.entries());
    }

    assertThat(seen).hasSize(1000).containsExactlyInAnyOrderElementsOf(all);
  }
}
