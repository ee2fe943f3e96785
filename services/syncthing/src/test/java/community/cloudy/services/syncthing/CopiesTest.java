package community.cloudy.services.syncthing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.api.Test;

final class CopiesTest {
  private static String version(int replaced, int changed) {
    return "{\"versionTime\": \"2026-12-%02dT12:00:00+01:00\", \"modTime\": \"2026-12-%02dT11:00:00Z\"}"
        .formatted(replaced, changed);
  }

  @Test
  void ofEachFileComesBackWhatWasThereAtThatTime() throws IOException {
    String versions =
        "{\"edited\": [%s, %s, %s], \"gone before\": [%s], \"made since\": [%s]}"
            .formatted(
                version(22, 21), version(21, 10), version(10, 5), version(19, 1), version(23, 22));

    assertThat(
            Copies.asOf(
                new ObjectMapper().readTree(versions), Instant.parse("2026-12-20T00:00:00Z")))
        .hasToString("{\"edited\":\"2026-12-21T12:00:00+01:00\"}");
  }
}
