package community.cloudy.agent.invite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.auth.Secret;
import community.cloudy.settings.HostPort;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class InviteCodeTest {
  private static final List<HostPort> DOOR = List.of(new HostPort("10.1.2.3", 7947));

  @Test
  void isTheSameAfterItWasWritten() {
    SecureRandom random = new SecureRandom();
    for (int i = 0; i < 200; i++) {
      InviteCode code = InviteCode.at(DOOR, random);

      assertThat(InviteCode.parse(code.text())).isEqualTo(code);
    }
    InviteCode zeros =
        new InviteCode(List.of(new HostPort("fd00::1", 1)), new Secret(new byte[15]));
    assertThat(zeros.text()).isEqualTo("[fd00::1]:1/000000-000000-000000-000000");
    assertThat(InviteCode.parse(zeros.text())).isEqualTo(zeros);
  }

  @Test
  void isReadAsPeopleTypeIt() {
    InviteCode code = InviteCode.parse("10.1.2.3:7947/01abcd-efghjk-mnpqrs-tvwxyz");

    assertThat(InviteCode.parse("10.1.2.3/OLABCD EFGHJK MNPQRS TVWXYZ")).isEqualTo(code);
    assertThat(InviteCode.parse(code.text().toUpperCase(Locale.ROOT))).isEqualTo(code);
    assertThat(InviteCode.parse(" sudo cloudy setup --invitation " + code.text() + "\n"))
        .isEqualTo(code);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "01abcd-efghjk-mnpqrs-tvwxyz",
        "10.1.2.3/01abcd",
        "10.1.2.3/u1abcd-efghjk-mnpqrs-tvwxyz",
        "10.1.2.3:x/01abcd-efghjk-mnpqrs-tvwxyz"
      })
  void refusesWhatIsNoCodeWithoutRepeatingIt(String text) {
    assertThatThrownBy(() -> InviteCode.parse(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageNotContaining("abcd");
  }

  @Test
  void opensOnlyWhatWasSealedWithIt() {
    SecureRandom random = new SecureRandom();
    InviteCode code = InviteCode.at(DOOR, random);
    byte[] plain = "the key".getBytes(StandardCharsets.UTF_8);
    byte[] sealed = code.seal(plain, random);

    assertThat(code.open(sealed)).isEqualTo(plain);
    assertThat(new String(sealed, StandardCharsets.ISO_8859_1)).doesNotContain("the key");
    sealed[sealed.length - 1] ^= 1;
    assertThatThrownBy(() -> code.open(sealed)).isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> code.open(new byte[0])).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void isToldFromAnAddressAlsoWithAMistake() {
    assertThat(
            List.of(
                "10.1.2.3:7947/3k7qxm-2mfd4w-8hgt5r-p0zv6n",
                "10.1.2.3:7947+[fd00::1]:7947/3k7qxm-2mf",
                "10.1.2.3/3K7QXM2MFD4W8HGT5RP0ZV6N",
                "3k7qxm-2mfd4w-8hgt5r-p0zv6n",
                "cloudy setup --invitation 10.1"))
        .allMatch(InviteCode::resembles);
    assertThat(
            List.of(
                "10.1.2.3:7946",
                "attic/10.1.2.3:7946",
                "node01 node02 node03 node04",
                "attic/[fd00::1]:7946",
                "attic/a-long-name-of-one-host-here"))
        .noneMatch(InviteCode::resembles);
  }
}
