package community.cloudy.containers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class TransferMeterTest {
  private long now;
  private String shown = "";
  private final Progress meter = new TransferMeter((step, done, total) -> shown = step, () -> now);

  private String at(long second, long megabytes, long total) {
    now = TimeUnit.SECONDS.toNanos(second);
    meter.report("copy", megabytes * 1_000_000, total * 1_000_000);
    return shown;
  }

  @Test
  void estimatesFromWhatMovedAndNotFromWhatWasThere() {
    assertThat(at(0, 500, 900)).isEqualTo("copy");
    assertThat(at(10, 501, 900)).isEqualTo("copy: 501 of 900 MB, about 1 h 7 min left");
    assertThat(at(15, 502, 900)).startsWith("copy: 501 ");
    assertThat(at(16, 900, 900)).isEqualTo("copy");
  }

  @Test
  void promisesNoTimeWithoutARateOrATotal() {
    assertThat(at(0, 1, 5)).isEqualTo("copy");
    assertThat(at(10, 1, 5)).isEqualTo("copy: 1 MB so far");
    assertThat(at(20, 7, 5)).isEqualTo("copy: 7 MB so far");
  }
}
