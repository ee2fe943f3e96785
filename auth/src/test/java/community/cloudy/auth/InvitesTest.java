package community.cloudy.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.auth.Invites.Made;
import community.cloudy.base.RefusedException.Code;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class InvitesTest {
  private static final Secret PASSWORD = Secret.of("correct horse");
  private static final Optional<Duration> USUAL = Optional.empty();

  private final ManualClock clock = new ManualClock();
  private final SecureRandom random = new SecureRandom();
  @TempDir private Path folder;
  private LocalUsers users;
  private Invites invites;

  @BeforeEach
  void open() {
    PasswordHash hash = new PasswordHash(random, Duration.ofSeconds(10), 8);
    users = LocalUsers.open(folder.resolve("users"), hash, clock, random);
    invites = reopened();
  }

  private Invites reopened() {
    return Invites.open(folder.resolve("invites"), users, clock, random);
  }

  private static void refuses(Code code, Runnable deed) {
    assertThatThrownBy(deed::run)
        .isInstanceOfSatisfying(AuthException.class, e -> assertThat(e.reason()).isEqualTo(code));
  }

  @Test
  void isGoodOnceHoweverItIsTypedAndAfterARestart() throws IOException {
    Made made = invites.create(Role.OPERATOR, USUAL, "");
    String typed = made.code().revealText().toUpperCase(Locale.ROOT).replace("-", " ");
    assertThat(Files.readString(folder.resolve("invites")))
        .doesNotContain(made.code().revealText());

    reopened().accept(Secret.of(typed), "maria", PASSWORD);

    assertThat(users.get("maria").role()).isEqualTo(Role.OPERATOR);
    refuses(Code.NOT_FOUND, () -> reopened().accept(made.code(), "joan", PASSWORD));
  }

  @Test
  void isGoodStillWhenANameOrAPasswordDoesNotDo() {
    users.add("joan", Role.VIEWER, PASSWORD);
    Secret code = invites.create(Role.VIEWER, USUAL, "").code();

    refuses(Code.EXISTS, () -> invites.accept(code, "joan", PASSWORD));
    refuses(Code.INVALID, () -> invites.accept(code, "maria", Secret.of("short")));

    invites.accept(code, "maria", PASSWORD);
    assertThat(invites.list()).isEmpty();
  }

  @Test
  void changesThePasswordOfOneAccountAlone() {
    users.add("joan", Role.ADMIN, PASSWORD);
    Secret code = invites.create("joan", USUAL, "").code();

    refuses(Code.FORBIDDEN, () -> invites.accept(code, "maria", PASSWORD));
    invites.accept(code, "joan", Secret.of("battery staple"));

    LoginName joan = LoginName.parse("joan").orElseThrow();
    assertThat(users.verify(joan, Secret.of("battery staple"))).isPresent();
    assertThat(users.verify(joan, PASSWORD)).isEmpty();
    refuses(Code.NOT_FOUND, () -> invites.create("nobody", USUAL, ""));
  }

  @Test
  void endsAfterItsTimeOrWhenItIsWithdrawn() {
    Made first = invites.create(Role.VIEWER, Optional.of(Duration.ofDays(2)), "");
    Made second = invites.create(Role.VIEWER, USUAL, "");
    invites.withdraw(second.invite().id());
    refuses(Code.NOT_FOUND, () -> invites.accept(second.code(), "maria", PASSWORD));
    refuses(Code.NOT_FOUND, () -> invites.withdraw(second.invite().id()));

    clock.advance(Duration.ofDays(2));

    refuses(Code.NOT_FOUND, () -> invites.accept(first.code(), "maria", PASSWORD));
    assertThat(invites.list()).isEmpty();
    refuses(Code.INVALID, () -> invites.create(Role.VIEWER, Optional.of(Duration.ofDays(32)), ""));
  }

  @Test
  void keepsAHundredAtTheMost() {
    for (int i = 0; i < 100; i++) {
      assertThat(invites.create(Role.VIEWER, USUAL, "").code().revealText())
          .matches("[a-z2-9]{4}(-[a-z2-9]{4}){2}");
    }
    refuses(Code.FULL, () -> invites.create(Role.VIEWER, USUAL, ""));
    clock.advance(Duration.ofDays(8));
    assertThat(invites.create(Role.VIEWER, USUAL, "").invite().login()).isEmpty();
  }
}
