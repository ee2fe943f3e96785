package community.cloudy.agent.containers;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.gossip.discovery.Health;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CrashLoopsTest {
  private long seconds;

  @ParameterizedTest
  @CsvSource({
    "0, 10, UNKNOWN",
    "0, 121, OK",
    "0 1 3 7 15 31 63, 70, UNKNOWN",
    "0 40 80 120 160 200, 230, FAILING",
    "0 40 80 120 160 200, 321, OK",
    "0 300 600, 1100, FAILING",
    "0 3600 7200, 7201, UNKNOWN"
  })
  void onlyCrashesThatGoOnForMinutesAreAFailure(String crashes, long now, Health.State state) {
    CrashLoops loops = new CrashLoops(() -> TimeUnit.SECONDS.toNanos(seconds));
    for (String at : crashes.split(" ", -1)) {
      seconds = Long.parseLong(at);
      loops.add("a");
    }
    seconds = now;
    assertThat(loops.of("a")).isEqualTo(state);
    assertThat(loops.of("its replacement")).isEqualTo(Health.State.OK);
  }
}
