package community.cloudy.containers.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class QuantityTest {
  @ParameterizedTest
  @CsvSource({
    "1s, PT1S",
    "1m30s, PT90S",
    "1h0m0s, PT1H",
    "1.5m, PT90S",
    ".5m, PT30S",
    "2500ms, PT2.5S",
    "3s20us, PT3S",
    "0s, PT0S"
  })
  void readsTimesAsComposeWritesThem(String text, Duration meant) {
    assertThat(Quantity.period(text)).isEqualTo(meant);
  }
}
