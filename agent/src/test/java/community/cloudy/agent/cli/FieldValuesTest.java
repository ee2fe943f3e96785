package community.cloudy.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.nio.charset.Charset;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FieldValuesTest {
  private static Map<String, String> read(String text, String charset) {
    return FieldValues.read("-", new ByteArrayInputStream(text.getBytes(Charset.forName(charset))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16"})
  void readsQuotesCommentsAndBlanksAsInDotEnv(String charset) {
    assertThat(
            read("# ours\r\nA=\"pa ss\"\r\nB='${x} #1' # why\r\n\r\nC = plaça$5#  \r\n", charset))
        .isEqualTo(Map.of("A", "pa ss", "B", "${x} #1", "C", "plaça$5#"));
  }

  @Test
  void refusesWhatItWouldHaveToDrop() {
    assertThatThrownBy(() -> read("A=1\nsecret", "UTF-8")).hasMessageContaining("FIELD=VALUE");
    assertThatThrownBy(() -> read("A='it's'", "UTF-8")).hasMessageContaining("FIELD=VALUE");
    assertThatThrownBy(() -> read("A=" + "x".repeat(70_000), "UTF-8"))
        .hasMessageContaining("64 KiB");
  }
}
