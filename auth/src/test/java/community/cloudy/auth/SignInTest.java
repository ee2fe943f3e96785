package community.cloudy.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What it takes beside the password. Passkeys need a browser: the dashboard's tests have one. */
final class SignInTest {
  private static final Secret PASSWORD = Secret.of("planted-canary");
  private static final Person MARIA = new Person("maria", "maria", Role.ADMIN, Person.Means.LOCAL);

  /** That of RFC 6238. */
  private static final String KEY = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";

  private static final Duration STEP = Duration.ofSeconds(30);

  @TempDir private Path folder;
  private final ManualClock clock = new ManualClock();
  private final SecureRandom random = new SecureRandom();
  private final PasswordHash hash = new PasswordHash(random, Duration.ofSeconds(60), 8);
  private LocalUsers users;
  private FactorRules rules;
  private SignIn signIn;

  @BeforeEach
  void prepare() {
    users = LocalUsers.open(folder.resolve("users"), hash, clock, random);
    users.add("maria", Role.ADMIN, PASSWORD);
    users.add("joan", Role.ADMIN, PASSWORD);
    start();
    rules.addCodes(MARIA, "phone", KEY, code());
    clock.advance(STEP);
  }

  private void start() {
    AuditLog audit = new AuditLog(folder.resolve("audit.log"), clock);
    OfflineCache offline =
        OfflineCache.open(folder.resolve("offline"), "", Duration.ZERO, hash, clock, random);
    Login login = new Login(new Throttle(clock), users, Optional.empty(), offline, hash, audit);
    rules =
        new FactorRules(
            folder.resolve("rules"),
            new Factors(folder.resolve("factors"), clock, clock, random),
            clock);
    signIn =
        new SignIn(
            login,
            users,
            rules,
            Devices.open(folder.resolve("devices"), clock, random),
            audit,
            clock,
            random);
  }

  private String code() {
    return OneTimeCode.at(KEY, clock.instant());
  }

  private LoginResult password(String name) {
    return signIn.byPassword(name, PASSWORD, Optional.empty());
  }

  private Secret ticket() {
    return ((LoginResult.Challenged) password("maria")).ticket();
  }

  private LoginResult withCode(String code) {
    return signIn.byCode(ticket(), code, "here");
  }

  private static Role role(LoginResult result) {
    assertThat(result).isInstanceOf(LoginResult.Accepted.class);
    return ((LoginResult.Accepted) result).person().role();
  }

  @ParameterizedTest
  @CsvSource({"59,287082", "1111111109,081804", "1234567890,005924", "20000000000,353130"})
  void codesAreThoseOfTheRfc(long time, String code) {
    assertThat(OneTimeCode.at(KEY, Instant.ofEpochSecond(time))).isEqualTo(code);
  }

  @Test
  void aLinkIsGoodOnceAndOnlyTheNewest() {
    Secret older = signIn.link("joan");
    Secret link = signIn.link("joan");

    assertThat(signIn.byLink(older, "here")).isInstanceOf(LoginResult.Rejected.class);
    assertThat(role(signIn.byLink(link, "here"))).isEqualTo(Role.ADMIN);
    assertThat(signIn.byLink(link, "here")).isInstanceOf(LoginResult.Rejected.class);
  }

  @Test
  void aLinkExpires() {
    Secret link = signIn.link("joan");
    clock.advance(Duration.ofHours(1));

    assertThat(signIn.byLink(link, "here")).isInstanceOf(LoginResult.Rejected.class);
  }

  @Test
  void aLinkDoesNotReplaceTheSecondFactor() {
    LoginResult asked = signIn.byLink(signIn.link("maria"), "here");

    assertThat(role(signIn.byCode(((LoginResult.Challenged) asked).ticket(), code(), "here")))
        .isEqualTo(Role.ADMIN);
  }

  @Test
  void theTicketAfterAPasswordIsNoLink() {
    assertThat(signIn.byLink(ticket(), "here")).isInstanceOf(LoginResult.Rejected.class);
  }

  @Test
  void aCodeIsGoodOnceAlsoAcrossARestart() {
    assertThat(role(withCode(code().substring(0, 3) + " " + code().substring(3))))
        .isEqualTo(Role.ADMIN);
    start();

    assertThat(withCode(code())).isInstanceOf(LoginResult.Rejected.class);
  }

  @Test
  void aBackupCodeWorksOnceForItsOwnerAndIsStoredHashed() {
    Person joan = new Person("joan", "joan", Role.ADMIN, Person.Means.LOCAL);
    assertThatThrownBy(() -> rules.renewBackupCodes(joan)).isInstanceOf(AuthException.class);
    rules.addCodes(joan, "phone", KEY, code());
    String joans = rules.renewBackupCodes(joan).get(0).revealText();
    String replaced = rules.renewBackupCodes(MARIA).get(0).revealText();
    String code = rules.renewBackupCodes(MARIA).get(0).revealText();
    assertThat(folder.resolve("backup-codes"))
        .content()
        .doesNotContain(code, code.replace("-", ""));

    assertThat(role(withCode(code.replace('-', ' ')))).isEqualTo(Role.ADMIN);
    start();

    assertThat(List.of(code, replaced, joans, ""))
        .map(this::withCode)
        .hasOnlyElementsOfType(LoginResult.Rejected.class);
    assertThat(rules.backupCodesLeft("maria")).isEqualTo(9);
    rules.remove(MARIA, "phone");
    rules.reset("joan");
    assertThat(List.of("maria", "joan")).map(rules::backupCodesLeft).containsOnly(0);
  }

  @Test
  void whoHasOnlyAPasskeyIsAskedForACodeWhileBackupCodesAreLeft() throws IOException {
    Files.writeString(folder.resolve("factors"), "maria:key:PASSKEY:20261124T101500Z::0:x\n");
    start();
    for (Secret code : rules.renewBackupCodes(MARIA)) {
      assertThat(((LoginResult.Challenged) password("maria")).kinds()).contains(Factors.Kind.CODE);
      assertThat(role(withCode(code.revealText()))).isEqualTo(Role.ADMIN);
    }
    assertThat(((LoginResult.Challenged) password("maria")).kinds())
        .containsOnly(Factors.Kind.PASSKEY);
  }

  @Test
  void aPhoneMayBeAMinuteOffAndBeyondThatTheNodeTellsItsTime() {
    LoginResult far = withCode(OneTimeCode.at(KEY, clock.instant().plus(STEP.multipliedBy(3))));

    assertThat(((LoginResult.Rejected) far).said().toString()).contains("2026-11-24 10:15 UTC");
    assertThat(role(withCode(OneTimeCode.at(KEY, clock.instant().plus(STEP.multipliedBy(2))))))
        .isEqualTo(Role.ADMIN);
  }

  @Test
  void aClockThatWasYearsAheadKeepsNobodyOut() {
    Instant right = clock.instant();
    clock.advance(Duration.ofDays(4000));
    role(withCode(code()));
    clock.set(right.plus(STEP));

    assertThat(role(withCode(code()))).isEqualTo(Role.ADMIN);
  }

  @Test
  void guessesAreCountedWhateverTheTicket() {
    for (int i = 0; i < 5; i++) {
      assertThat(withCode("00000" + i)).isInstanceOf(LoginResult.Rejected.class);
    }

    assertThat(withCode(code())).isInstanceOf(LoginResult.Throttled.class);
    clock.advance(STEP);
    assertThat(role(withCode(code()))).isEqualTo(Role.ADMIN);
  }

  @Test
  void aTicketEndsWithItsUseItsTimeAndALock() {
    Secret used = ticket();
    role(signIn.byCode(used, code(), "here"));
    clock.advance(STEP);
    assertThat(signIn.byCode(used, code(), "here")).isInstanceOf(LoginResult.Rejected.class);

    Secret old = ticket();
    clock.advance(Duration.ofMinutes(5));
    assertThat(signIn.byCode(old, code(), "here")).isInstanceOf(LoginResult.Rejected.class);

    Secret before = ticket();
    users.lock("maria");
    assertThat(signIn.byCode(before, code(), "here")).isInstanceOf(LoginResult.Rejected.class);
  }

  @Test
  void whereAdminsMustAStolenPasswordOnlyLooksAndAddsNone() {
    Person joan = new Person("joan", "joan", Role.ADMIN, Person.Means.LOCAL);
    assertThatThrownBy(() -> rules.require(true, joan))
        .hasMessageContaining("your own account first");
    rules.require(true, MARIA);
    start();

    assertThat(role(password("joan"))).isEqualTo(Role.VIEWER);
    assertThatThrownBy(() -> rules.addCodes(joan, "phone", KEY, code()))
        .hasMessageContaining("Another admin");
    rules.reset("joan");
    clock.advance(Duration.ofDays(1));
    assertThatThrownBy(() -> rules.addCodes(joan, "phone", KEY, code()))
        .hasMessageContaining("Another admin");
    rules.reset("Joan");
    rules.addCodes(joan, "phone", KEY, code());
    assertThat(password("joan")).isInstanceOf(LoginResult.Challenged.class);
    assertThatThrownBy(() -> rules.remove(joan, "phone"))
        .hasMessageContaining("Add another one first");
  }

  @Test
  void whoHasLostTheirsComesInByThePasswordAfterAReset() {
    rules.reset("maria");

    assertThat(role(password("maria"))).isEqualTo(Role.ADMIN);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{}", "[", "{\"id\":\"AA\",\"rawId\":\"AA\",\"response\":{}}"})
  void whatIsNoPasskeyIsRefused(String answer) {
    assertThatThrownBy(() -> rules.addPasskey(MARIA, "key", answer))
        .isInstanceOf(AuthException.class);
    assertThat(signIn.byPasskey(Optional.empty(), answer, "here"))
        .isInstanceOf(LoginResult.Rejected.class);
  }

  @Test
  void aChallengeIsGoodOnceForTenMinutesAndOnlyHere() {
    Challenges here = new Challenges(clock, random);
    byte[] one = Base64.getUrlDecoder().decode(here.next());
    byte[] other = Base64.getUrlDecoder().decode(here.next());

    assertThat(new Challenges(clock, random).take(one)).isFalse();
    assertThat(here.take(one)).isTrue();
    assertThat(here.take(one)).isFalse();
    clock.advance(Duration.ofMinutes(10));
    assertThat(here.take(other)).isFalse();
  }
}
