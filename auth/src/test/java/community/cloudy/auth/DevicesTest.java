package community.cloudy.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DevicesTest {
  private static final Person MARIA = new Person("maria", "", Role.VIEWER, Person.Means.LOCAL);

  @TempDir private Path folder;
  private final ManualClock clock = new ManualClock();
  private final SecureRandom random = new SecureRandom();

  /** Each time as after a restart. */
  private Devices devices() {
    return Devices.open(folder.resolve("devices"), clock, random);
  }

  private Optional<String> owner(Secret password) {
    return devices().verify(password, any -> true).map(Devices.Device::owner);
  }

  @Test
  void aPasswordIsNotKeptAndHoldsHoweverItIsTypedUntilItIsRevoked() {
    Secret phone = devices().create(MARIA, "Núria's phone: old", "");
    Secret tv = devices().create(MARIA, "TV", "");

    assertThat(folder.resolve("devices")).content().doesNotContain(phone.revealText());
    assertThat(owner(Secret.of(phone.revealText().toUpperCase(Locale.ROOT).replace("-", " "))))
        .contains("maria");
    assertThat(devices().list())
        .extracting(it -> it.used().isPresent())
        .containsExactly(true, false);
    devices().revoke("maria", "Núria's phone: old");
    assertThat(owner(phone)).isEmpty();
    assertThat(owner(tv)).contains("maria");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "..", "a/b", "a\nb", "phone"})
  void aNameThatCannotBeToldApartIsRefused(String name) {
    Secret unused = devices().create(MARIA, "phone", "");

    assertThatThrownBy(() -> devices().create(MARIA, name, "")).isInstanceOf(AuthException.class);
    assertThat(devices().list()).hasSize(1);
  }
}
