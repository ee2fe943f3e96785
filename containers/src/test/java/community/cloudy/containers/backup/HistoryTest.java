package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class HistoryTest {
  private static final Instant FIRST = Instant.parse("2026-03-02T02:10:00Z");
  private static final long PHOTOS = 4L << 30;

  private static Instant night(int number) {
    return FIRST.plus(Duration.ofDays(number));
  }

  private static History.Made made(int night, long data, boolean asked) {
    SavedStack saved =
        new SavedStack(SavedStack.idOf("photos", night(night)), "photos", night(night), data / 2);
    return new History.Made(saved, data, asked);
  }

  /** Returns as many nights as there are sizes. */
  private static History nights(long... data) {
    List<History.Made> made = new ArrayList<>();
    for (int i = 0; i < data.length; i++) {
      made.add(made(i, data[i], false));
    }
    return new History(made);
  }

  @Test
  void seesThatNextToNothingIsLeft() {
    assertThat(nights(PHOTOS, PHOTOS / 2, 2048, 4096).emptied())
        .containsOnlyKeys(night(2), night(3))
        .allSatisfy((time, good) -> assertThat(good.time()).isEqualTo(night(1)));
  }

  @Test
  void letsSmallDataComeAndGo() {
    assertThat(nights(900_000, 1024, 700_000, 0).emptied()).isEmpty();
  }

  @Test
  void takesDataThatCameBackForGood() {
    assertThat(nights(PHOTOS, 2048, PHOTOS, PHOTOS / 3).emptied()).containsOnlyKeys(night(1));
  }

  @Test
  void takesWhatAPersonSavedForRight() {
    History history =
        new History(List.of(made(3, 2048, false), made(2, 2048, true), made(0, PHOTOS, false)));
    assertThat(history.emptied()).isEmpty();
  }

  @Test
  void noEmptyOnePushesOutAGoodOne() {
    long[] year = new long[400];
    List<Instant> times = new ArrayList<>();
    for (int i = 0; i < year.length; i++) {
      year[i] = i < 30 ? PHOTOS : 2048;
      times.add(night(i));
    }
    Set<Instant> gone = nights(year).superfluous(times, new Retention(7, 0, 0), ZoneOffset.UTC);

    times.removeAll(gone);
    assertThat(times).startsWith(night(23), night(24)).contains(night(29)).endsWith(night(399));
    assertThat(times).hasSize(14);
  }

  @Test
  void neverGivesUpTheNewestGoodOne() {
    assertThat(nights(PHOTOS, PHOTOS, 2048).dispensable())
        .extracting(History.Made::time)
        .containsExactly(night(0), night(2));
  }

  @Test
  void namesTheLastGoodOneUntilTheDataAreBack() {
    assertThat(nights(PHOTOS, PHOTOS, 2048, 4096).emptiedAfter()).contains(night(1));
    assertThat(nights(PHOTOS, 2048, PHOTOS).emptiedAfter()).isEmpty();
    assertThat(nights().emptiedAfter()).isEmpty();
  }

  @Test
  void nextToNothingIsLessThanATenthOfAtLeastOneMebibyte() {
    assertThat(nights(1 << 20, 104_856).emptied()).hasSize(1);
    assertThat(nights(1 << 20, 104_857).emptied()).isEmpty();
  }

  @Test
  void remembersALossAfterTheDataAreBack() {
    History history = nights(PHOTOS, 2048, PHOTOS);
    assertThat(history.isEmptiedSince(night(1))).isTrue();
    assertThat(history.isEmptiedSince(night(2))).isFalse();
  }
}
