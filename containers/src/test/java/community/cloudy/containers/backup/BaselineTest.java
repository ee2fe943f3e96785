package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.containers.data.Census;
import community.cloudy.containers.data.Place;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class BaselineTest {

  private static final Place PHOTOS = Place.volume("photos", "album_photos");

  private Baseline baseline = Baseline.NONE;
  private int night;

  /** Tells whether an older backup is pinned after one of that many files of 100 bytes. */
  private boolean pins(String reason, int files, int edition) {
    List<Integer> hashes = IntStream.range(0, files).mapToObj(it -> edition * 1000 + it).toList();
    Census census = new Census(files, files * 100L, hashes);
    baseline = baseline.after(Instant.ofEpochSecond(++night), reason, Map.of(PHOTOS, census));
    return baseline.pinned().isPresent();
  }

  private boolean pins(int files, int edition) {
    return pins(BackupKind.SCHEDULED.reason(), files, edition);
  }

  @Test
  void losingMoreThanHalfPinsTheLastGoodBackupUntilTheFilesAreBack() {
    pins(20, 0);
    assertThat(pins(10, 0)).isFalse();
    assertThat(pins(4, 0)).isTrue();
    assertThat(baseline.empty()).isFalse();
    pins(1, 0);
    assertThat(baseline.empty()).isTrue();
    assertThat(baseline.pinned()).contains(Instant.ofEpochSecond(2));
    assertThat(baseline.lost()).containsExactly("album_photos");
    assertThat(pins(10, 0)).isFalse();
  }

  @Test
  void aFewSmallFilesMayVanish() {
    pins(9, 0);
    assertThat(pins(0, 0)).isFalse();
  }

  @Test
  void aBackupByHandAcceptsRewrittenFilesUntilSevenBackupsSawNone() {
    pins(10, 0);
    assertThat(pins(10, 1)).isTrue();
    assertThat(pins(BackupKind.MANUAL.reason(), 10, 1)).isFalse();
    assertThat(pins(10, 2)).isFalse();
    IntStream.range(0, 7).forEach(any -> pins(10, 2));
    assertThat(pins(10, 3)).isTrue();
  }

  @Test
  void anUpdateMayRewriteFilesButNotDeleteThem() {
    pins(Backups.BEFORE_UPDATE, 10, 0);
    assertThat(pins(10, 1)).isFalse();
    assertThat(pins(4, 1)).isTrue();
  }
}
