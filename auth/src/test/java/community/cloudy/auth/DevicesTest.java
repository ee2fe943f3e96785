package community.cloudy.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DevicesTest {
  private static final LoginResult.Accepted MARIA = who("maria", Person.Means.LOCAL);
  private static final LoginResult.Accepted JOAN =
      who("joan", Person.Means.LDAP, "cn=a:b,dc=x", "cn=ñ");

  @TempDir private Path folder;
  private final ManualClock clock = new ManualClock();
  private final SecureRandom random = new SecureRandom();
  private LocalUsers users;

  private static LoginResult.Accepted who(String login, Person.Means means, String... groups) {
    return new LoginResult.Accepted(new Person(login, login, Role.VIEWER, means), Set.of(groups));
  }

  @BeforeEach
  void prepare() {
    users =
        LocalUsers.open(
            folder.resolve("users"),
            new PasswordHash(random, Duration.ofSeconds(60), 8),
            clock,
            random);
    users.add("maria", Role.VIEWER, Secret.of("planted-canary"));
  }

  /** Each time as after a restart. */
  private Devices devices() {
    return Devices.open(folder.resolve("devices"), users, clock, random);
  }

  @Test
  void aPasswordIsNotKeptAndHoldsHoweverItIsTypedUntilItIsRevoked() {
    Secret phone = devices().create(MARIA, "Núria's phone: old", "");
    Secret tv = devices().create(MARIA, "TV", "");

    assertThat(folder.resolve("devices")).content().doesNotContain(phone.revealText());
    assertThat(
            devices()
                .verify(Secret.of(phone.revealText().toUpperCase(Locale.ROOT).replace("-", " "))))
        .contains(MARIA);
    assertThat(devices().list())
        .extracting(it -> it.used().isPresent())
        .containsExactly(true, false);
    devices().revoke("maria", "Núria's phone: old");
    assertThat(devices().verify(phone)).isEmpty();
    assertThat(devices().verify(tv)).contains(MARIA);
  }

  @Test
  void aLockedAccountStopsItsDevices() {
    Secret phone = devices().create(MARIA, "phone", "");
    users.lock("maria");

    assertThat(devices().verify(phone)).isEmpty();
  }

  @Test
  void thoseOfTheDirectoryHoldForNinetyDaysAfterALoginWithTheGroupsOfThen() {
    Secret phone = devices().create(JOAN, "phone", "");
    clock.advance(Duration.ofDays(89));
    assertThat(devices().verify(phone)).contains(JOAN);
    clock.advance(Duration.ofDays(1));
    assertThat(devices().verify(phone)).isEmpty();

    devices().renew(who("joan", Person.Means.LDAP));
    assertThat(devices().verify(phone)).contains(who("joan", Person.Means.LDAP));
  }

  @Test
  void whoGetsTheNameOfSomebodyInTheDirectoryDoesNotGetTheirDevices() {
    Secret phone = devices().create(JOAN, "phone", "");
    users.add("joan", Role.ADMIN, Secret.of("planted-canary"));

    assertThat(devices().verify(phone)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "..", "a/b", "a\nb", "phone"})
  void aNameThatCannotBeToldApartIsRefused(String name) {
    Secret unused = devices().create(MARIA, "phone", "");

    assertThatThrownBy(() -> devices().create(MARIA, name, "")).isInstanceOf(AuthException.class);
    assertThat(devices().list()).hasSize(1);
  }
}
