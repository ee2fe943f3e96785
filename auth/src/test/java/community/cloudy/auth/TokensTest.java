package community.cloudy.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.auth.Tokens.Token;
import community.cloudy.base.RefusedException.Code;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TokensTest {
  private static final Person MARIA =
      new Person("maria", "Maria", Role.OPERATOR, Person.Means.LOCAL);

  @TempDir private Path folder;
  private final ManualClock clock = new ManualClock();

  private Tokens open() {
    return Tokens.open(folder.resolve("tokens"), clock, new SecureRandom());
  }

  private static Secret create(Tokens tokens, String name, Role role) {
    return tokens.create(MARIA, name, role, Optional.empty());
  }

  private static void fails(Code code, ThrowingCallable action) {
    assertThatThrownBy(action)
        .isInstanceOfSatisfying(AuthException.class, e -> assertThat(e.reason()).isEqualTo(code))
        .hasMessageMatching("Could not .+: .+\\. .+\\.");
  }

  @Test
  void aTokenLosesWhatItsOwnerLosesAndGainsNothing() {
    assertThat(Role.ADMIN.ofTokenUnder(Role.VIEWER)).isEqualTo(Role.VIEWER);
    assertThat(Role.VIEWER.ofTokenUnder(Role.ADMIN)).isEqualTo(Role.VIEWER);
    assertThat(Role.VIEWER.ofTokenUnder(Role.TENANT)).isEqualTo(Role.GUEST);
  }

  @Test
  void grantsItsRoleAndNoMore() {
    Secret secret = create(open(), "backup", Role.VIEWER);

    assertThat(secret.revealText()).matches("cloudy_[A-Za-z0-9_-]{43}");
    Token token = open().verify(secret).orElseThrow();
    assertThat(token.person())
        .isEqualTo(new Person("maria", "maria", Role.VIEWER, Person.Means.TOKEN));
  }

  @Test
  void takesNothingThatIsNotAToken() {
    Tokens tokens = open();
    String right = create(tokens, "backup", Role.VIEWER).revealText();

    assertThat(tokens.verify(Secret.of(""))).isEmpty();
    assertThat(tokens.verify(Secret.of(right.substring(1)))).isEmpty();
    assertThat(tokens.verify(Secret.of(right + "x"))).isEmpty();
    char last = right.charAt(right.length() - 1) == 'A' ? 'B' : 'A';
    assertThat(tokens.verify(Secret.of(right.substring(0, right.length() - 1) + last))).isEmpty();
  }

  @Test
  void keepsNothingThatCouldBePresented() throws Exception {
    Secret secret = create(open(), "backup", Role.VIEWER);

    Path file = folder.resolve("tokens");
    assertThat(Files.readString(file))
        .contains("maria:backup:viewer:20261124T101500Z:20270222T101500Z::")
        .doesNotContain(secret.revealText().substring(7));
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
  }

  @Test
  void expires() {
    Tokens tokens = open();
    Secret secret = tokens.create(MARIA, "short", Role.VIEWER, Optional.of(Duration.ofDays(1)));

    clock.advance(Duration.ofDays(1).minusSeconds(1));
    assertThat(tokens.verify(secret)).isPresent();
    clock.advance(Duration.ofSeconds(1));
    assertThat(tokens.verify(secret)).isEmpty();
    assertThat(open().verify(secret)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {8 * 365, 400, -24 * 365})
  void worksAgainWhenTheClockIsRight(int days) {
    Secret secret = create(open(), "backup", Role.VIEWER);
    clock.advance(Duration.ofDays(days));
    Tokens tokens = open();
    tokens.verify(secret);
    create(tokens, "other", Role.VIEWER);

    clock.advance(Duration.ofDays(-days));
    assertThat(tokens.verify(secret)).isPresent();
    assertThat(open().verify(secret)).isPresent();
  }

  @Test
  void makesRoomWithTheOneThatExpiredFirst() {
    Tokens tokens = open();
    for (int i = 0; i < 20; i++) {
      tokens.create(MARIA, "t" + i, Role.VIEWER, Optional.of(Duration.ofDays(i == 7 ? 1 : 2)));
    }
    clock.advance(Duration.ofDays(3));

    create(tokens, "new", Role.VIEWER);
    create(tokens, "t3", Role.VIEWER);

    assertThat(tokens.list()).extracting(Token::name).hasSize(20).doesNotContain("t7");
    fails(Code.EXISTS, () -> create(tokens, "t3", Role.VIEWER));
  }

  @Test
  void notesItsUseAtMostOnceAMinute() throws Exception {
    Tokens tokens = open();
    Secret secret = create(tokens, "backup", Role.VIEWER);
    Instant first = clock.instant();
    assertThat(tokens.verify(secret).orElseThrow().used()).contains(first);
    Files.delete(folder.resolve("tokens"));

    clock.advance(Duration.ofSeconds(59));
    tokens.verify(secret);
    assertThat(folder.resolve("tokens")).doesNotExist();
    clock.advance(Duration.ofSeconds(1));
    tokens.verify(secret);
    assertThat(open().list().get(0).used()).contains(clock.instant());
  }

  @Test
  void worksThoughItsUseCannotBeNoted() throws Exception {
    Tokens tokens = open();
    Secret secret = create(tokens, "backup", Role.VIEWER);
    Files.createDirectories(folder.resolve("tokens.new").resolve("in the way"));

    assertThat(tokens.verify(secret)).isPresent();
    fails(Code.STORAGE, () -> create(tokens, "other", Role.VIEWER));
    assertThat(tokens.list()).hasSize(1);
  }

  @Test
  void staysWhereRevokingItCannotBeWritten() throws Exception {
    Tokens tokens = open();
    Secret secret = create(tokens, "backup", Role.VIEWER);
    Path obstacle = Files.createDirectories(folder.resolve("tokens.new").resolve("in the way"));

    fails(Code.STORAGE, () -> tokens.revoke("maria", "backup"));
    fails(Code.STORAGE, () -> tokens.revokeAll("maria"));
    assertThat(tokens.list()).hasSize(1);
    assertThat(open().verify(secret)).isPresent();

    Files.delete(obstacle);
    tokens.revoke("maria", "backup");
    assertThat(open().verify(secret)).isEmpty();
  }

  @Test
  void isRevoked() {
    Tokens tokens = open();
    Secret one = create(tokens, "one", Role.VIEWER);
    Secret two = create(tokens, "two", Role.VIEWER);

    tokens.revoke("maria", "one");
    assertThat(open().verify(one)).isEmpty();
    assertThat(open().verify(two)).isPresent();
    fails(Code.NOT_FOUND, () -> tokens.revoke("maria", "one"));
    fails(Code.NOT_FOUND, () -> tokens.revoke("joan", "two"));
    assertThat(tokens.revokeAll("maria")).isEqualTo(1);
    assertThat(tokens.verify(two)).isEmpty();
  }

  @Test
  void isRefusedToWhoMayNotHaveIt() {
    Tokens tokens = open();
    Person offline = new Person("maria", "", Role.ADMIN, Person.Means.LDAP_OFFLINE);
    Person token = new Person("maria", "", Role.ADMIN, Person.Means.TOKEN);

    fails(Code.FORBIDDEN, () -> create(tokens, "x", Role.ADMIN));
    fails(Code.FORBIDDEN, () -> tokens.create(offline, "x", Role.VIEWER, Optional.empty()));
    fails(Code.FORBIDDEN, () -> tokens.create(token, "x", Role.VIEWER, Optional.empty()));
    fails(Code.INVALID, () -> create(tokens, "", Role.VIEWER));
    fails(Code.INVALID, () -> create(tokens, "a:b", Role.VIEWER));
    fails(
        Code.INVALID,
        () -> tokens.create(MARIA, "x", Role.VIEWER, Optional.of(Duration.ofDays(367))));
    fails(Code.INVALID, () -> tokens.create(MARIA, "x", Role.VIEWER, Optional.of(Duration.ZERO)));
    assertThat(tokens.list()).isEmpty();
  }

  @Test
  void isBoundedForEachPerson() {
    Tokens tokens = open();
    for (int i = 0; i < 20; i++) {
      create(tokens, "t" + i, Role.VIEWER);
    }

    fails(Code.EXISTS, () -> create(tokens, "t0", Role.VIEWER));
    fails(Code.FULL, () -> create(tokens, "t20", Role.VIEWER));
  }
}
