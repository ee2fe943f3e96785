package community.cloudy.agent.box;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.nayuki.qrcodegen.QrCode;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ConsoleBannerTest {
  private static final String SCRIPT = "../packaging/deb/root/usr/lib/cloudy/qr.awk";
  private static final List<String> TYPED = List.of("http://192.168.100.200/");
  private static final List<String> FORMS = List.of("https://192.168.100.200:7000/");
  private static final String CODE = "abcde-fghjk-mnpqr-stuvw-xyz23";
  private static final QrCode WANTED =
      QrCode.encodeText(FORMS.get(0) + "#abcdefghjkmnpqrstuvwxyz23", QrCode.Ecc.LOW);

  private static List<String> drawn(String console) throws Exception {
    Process awk = new ProcessBuilder("awk", "-v", "console=" + console, "-f", SCRIPT).start();
    try (OutputStream in = awk.getOutputStream()) {
      in.write(ConsoleBanner.beforeSetup(TYPED, FORMS, Optional.of(CODE)).getBytes(UTF_8));
    }
    String text = new String(awk.getInputStream().readAllBytes(), UTF_8);
    assertThat(text).contains("  Setup code: " + CODE + "\n").doesNotContain("\nQR ");
    return text.replace("\033[40m  ", "#")
        .replace("\033[47m  ", ".")
        .replaceAll("\033\\[[0-9;]+m", "")
        .lines()
        .toList();
  }

  @Test
  void aTerminalAndTheConsoleShowTheFormsAddressWithTheCode() throws Exception {
    List<String> terminal = drawn("0");
    List<String> console = drawn("1");
    for (int y = 0; y < WANTED.size + 4; y++) {
      for (int x = 0; x < WANTED.size + 4; x++) {
        boolean dark = WANTED.getModule(x - 2, y - 2);
        assertThat(console.get(y).charAt(x) == '#').isEqualTo(dark);
        assertThat((y % 2 == 0 ? "█▀" : "█▄").indexOf(terminal.get(y / 2).charAt(x)) >= 0)
            .isEqualTo(dark);
      }
    }
  }

  @Test
  void thereIsNoPictureWithoutAnAddressOrACode() {
    assertThat(ConsoleBanner.beforeSetup(TYPED, FORMS, Optional.empty())).doesNotContain("QR");
    assertThat(ConsoleBanner.beforeSetup(List.of(), List.of(), Optional.of(CODE)))
        .doesNotContain("QR");
  }
}
