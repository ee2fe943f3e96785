package community.cloudy.containers.backup.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RawNameTest {
  private static byte[] latin(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  @Test
  void whatIsUtf8StaysAsItIs() {
    for (String name : List.of("teulada.jpg", "cançó 日本 🎉", "a\nb", "\ufffd")) {
      assertThat(RawName.read(name.getBytes(StandardCharsets.UTF_8))).isEqualTo(name);
      assertThat(RawName.isOdd(name)).isFalse();
    }
  }

  @Test
  void allOtherBytesComeBack() {
    byte[] every = new byte[255];
    for (int i = 0; i < every.length; i++) {
      every[i] = (byte) (i + 1);
    }
    for (byte[] name : List.of(latin("caf\u00e9.txt"), latin("\u00e2\u0082"), every)) {
      String text = RawName.read(name);

      assertThat(RawName.bytes(text)).isEqualTo(name);
      assertThat(RawName.isOdd(text)).isTrue();
    }
  }

  @Test
  void twoNamesStayTwoAndLookAlikeToOthers() {
    String one = RawName.read(latin("caf\u00e9"));
    String other = RawName.read(latin("caf\u00e8"));

    assertThat(one).isNotEqualTo(other);
    assertThat(RawName.known(one)).isEqualTo(RawName.known(other)).isEqualTo("caf\ufffd");
  }
}
