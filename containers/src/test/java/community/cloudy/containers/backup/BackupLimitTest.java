package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class BackupLimitTest {
  /** Each has one byte, and its letter is its stack; the newest comes first. */
  private static List<String> excess(long limit, String ids, String... pinned) {
    List<SavedStack> all =
        Stream.of(ids.split(" "))
            .map(it -> new SavedStack(it, it.substring(0, 1), Instant.EPOCH, 1))
            .toList();
    return new BackupLimit(limit, 5, List::size)
        .excess(all, it -> !it.id().endsWith("!"), Set.of(pinned)).stream()
            .map(SavedStack::id)
            .toList();
  }

  @Test
  void onlyAsManyOfTheOldestGoAsMust() {
    assertThat(excess(3, "a3 a2 a1")).isEmpty();
    assertThat(excess(2, "a4 a3 a2 a1")).containsExactly("a1", "a2");
    assertThat(excess(99, "a6 a5 a4 a3 a2 a1")).containsExactly("a1");
  }

  @Test
  void theLastOfAStackAndAPinnedOneStayUpToTwiceTheLimit() {
    assertThat(excess(2, "a3 a2 a1 b1", "a1")).containsExactly("a2");
    assertThat(excess(1, "a1 b1 c1")).containsExactly("c1");
  }

  @Test
  void whatMayNotGoAlwaysStays() {
    assertThat(excess(1, "a4! a3 a2! a1!")).containsExactly("a3");
  }

  @Test
  void evenTheOnlyOneGoesBeyondTwiceTheLimit() {
    assertThat(excess(0, "a1")).containsExactly("a1");
  }
}
