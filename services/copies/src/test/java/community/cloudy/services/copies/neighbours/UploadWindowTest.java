package community.cloudy.services.copies.neighbours;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InterruptedIOException;
import org.junit.jupiter.api.Test;

final class UploadWindowTest {
  private long now;
  private final UploadWindow window = new UploadWindow(() -> now);

  /** Counts the uploads that begin before one would wait. */
  private int begun() {
    Thread.currentThread().interrupt();
    for (int count = 0; ; count++) {
      try {
        window.enter();
      } catch (InterruptedIOException e) {
        assertThat(Thread.interrupted()).isTrue();
        return count;
      }
    }
  }

  @Test
  void afterAFailureOneFileGoesAloneAndThenMore() {
    window.moved(5_000_000);
    assertThat(begun()).isEqualTo(5);
    for (int i = 0; i < 5; i++) {
      window.leave(false);
    }
    assertThat(begun()).isEqualTo(1);
    window.leave(true);
    assertThat(begun()).isEqualTo(2);
  }

  @Test
  void aNarrowLinkCarriesTwoFiles() {
    for (int second = 0; second < 100; second++) {
      now += 1_000_000_000;
      window.moved(256_000 / 8);
    }
    assertThat(begun()).isEqualTo(2);
  }
}
