package community.cloudy.services.spi.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PasswordSourceTest {
  @ParameterizedTest
  @CsvSource({"UTF-8,false", "UTF-8,true", "UTF-16LE,true", "UTF-16BE,true", "ISO-8859-1,false"})
  void readsThePasswordHoweverItIsSaved(Charset charset, boolean marked) throws IOException {
    byte[] saved = ((marked ? "\ufeff" : "") + "cançó de nit \r\nnote\r\n").getBytes(charset);
    assertThat(PasswordSource.firstLine(new ByteArrayInputStream(saved)))
        .isEqualTo("cançó de nit ");
  }
}
