package community.cloudy.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.junit.jupiter.api.Test;

final class BoundedInputTest {
  private static InputStream fourOf(int bytes) {
    return new BoundedInput(new ByteArrayInputStream(new byte[bytes]), 4);
  }

  @Test
  void letsPassAsManyAsMayCome() throws IOException {
    assertThat(fourOf(4).readAllBytes()).hasSize(4);
  }

  @Test
  void failsAtOneMoreReadOrSkipped() {
    assertThatIOException()
        .isThrownBy(() -> fourOf(5).readAllBytes())
        .withMessage("it has more than 4 bytes");
    assertThatIOException()
        .isThrownBy(() -> fourOf(5).skipNBytes(5))
        .withMessage("it has more than 4 bytes");
  }
}
