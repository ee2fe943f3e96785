package community.cloudy.auth;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.auth.AuditLog.Filter;
import community.cloudy.base.Message;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who is asked in which order, and what comes of their answers. */
final class LoginTest {
  private static final Secret PASSWORD = Secret.of("planted-canary");
  private static final Person JOAN = new Person("joan", "Joan", Role.VIEWER, Person.Means.LDAP);
  private static final Message DOWN = Message.uncoded("it is down");
  private static final Message WAIT = Message.uncoded("Wait.");
  private static final Optional<InetAddress> FROM = Optional.of(InetAddress.getLoopbackAddress());

  @TempDir private Path folder;
  private final ManualClock clock = new ManualClock();
  private final SecureRandom random = new SecureRandom();
  private final PasswordHash hash = new PasswordHash(random, Duration.ofSeconds(60), 8);
  private final List<String> asked = new ArrayList<>();
  private Verdict verdict = new Verdict.Refused("no entry matches");
  private LocalUsers locals;
  private AuditLog audit;
  private Login login;

  @BeforeEach
  void open() {
    locals = LocalUsers.open(folder.resolve("users"), hash, clock, random);
    audit = new AuditLog(folder.resolve("audit.log"), clock);
    OfflineCache offline =
        OfflineCache.open(
            folder.resolve("offline"), "dc=x", Duration.ofDays(7), hash, clock, random);
    login =
        new Login(
            new Throttle(clock),
            locals,
            Optional.of(
                (name, password) -> {
                  asked.add(name.text());
                  return verdict;
                }),
            offline,
            hash,
            audit);
  }

  private LoginResult attempt(String name) {
    return login.attempt(name, PASSWORD, FROM);
  }

  private static Verdict verdictOf(Person who) {
    String name = who.login();
    LdapEntry entry =
        new LdapEntry(
            name, name, Set.of(name), Set.of(), true, who.display(), "", DirectoryState.NONE);
    return new Verdict.Accepted(entry, Optional.of(who.role()));
  }

  private static Person accepted(LoginResult result) {
    assertThat(result).isInstanceOf(LoginResult.Accepted.class);
    return ((LoginResult.Accepted) result).person();
  }

  @Test
  void asksTheDirectoryForWhoIsNotLocal() {
    verdict = verdictOf(JOAN);

    assertThat(accepted(attempt(" Joan"))).isEqualTo(JOAN);
    assertThat(asked).containsExactly("joan");
  }

  @Test
  void neverAsksTheDirectoryForALocalUser() {
    locals.add("maria", Role.ADMIN, PASSWORD);
    verdict = verdictOf(JOAN);

    assertThat(accepted(attempt("MARIA")).means()).isEqualTo(Person.Means.LOCAL);
    assertThat(login.attempt("maria", Secret.of("wrong"), FROM))
        .isInstanceOf(LoginResult.Rejected.class);
    assertThat(asked).isEmpty();
  }

  @Test
  void doesNotLetTheDirectoryNameSomebodyAsALocalUser() {
    locals.add("maria", Role.ADMIN, PASSWORD);
    verdict = verdictOf(new Person("maria", "", Role.VIEWER, Person.Means.LDAP));

    assertThat(attempt("maria@example.org")).isInstanceOf(LoginResult.Rejected.class);
  }

  @Test
  void saysTheSameWhateverTheReason() {
    locals.add("maria", Role.ADMIN, Secret.of("another password"));
    String unknown = ((LoginResult.Rejected) attempt("nobody")).said().toString();
    String wrong = ((LoginResult.Rejected) attempt("maria")).said().toString();
    String invalid = ((LoginResult.Rejected) attempt("\u0000")).said().toString();

    assertThat(List.of(wrong, invalid)).containsOnly(unknown);
    assertThat(audit.read(3, Filter.ALL))
        .extracting(AuditEntry::detail)
        .containsExactly(
            "not a login", "wrong password of a local user, or locked", "no entry matches");
  }

  @Test
  void tellsThePersonWhatTheDirectoryHasThemDo() {
    verdict = new Verdict.Refused("data 773", Optional.of(Refusal.MUST_CHANGE));

    assertThat(((LoginResult.Rejected) attempt("joan")).said().toString())
        .contains("must be changed first")
        .doesNotContain("773");
  }

  @Test
  void remembersOnlyForWhenNoServerIsReached() {
    verdict = verdictOf(JOAN);
    attempt("joan");

    verdict = new Verdict.Unreachable(DOWN, WAIT);
    assertThat(accepted(attempt("joan")).means()).isEqualTo(Person.Means.LDAP_OFFLINE);
    verdict = new Verdict.Unable(DOWN, WAIT);
    assertThat(attempt("joan"))
        .isEqualTo(
            new LoginResult.Unavailable(Message.uncoded("it is down"), Message.uncoded("Wait.")));
  }

  @Test
  void forgetsWhoIsRejected() {
    verdict = verdictOf(JOAN);
    attempt("joan");
    verdict = new Verdict.Refused("the directory refuses the password");
    attempt("joan");

    verdict = new Verdict.Unreachable(DOWN, WAIT);
    assertThat(attempt("joan")).isInstanceOf(LoginResult.Unavailable.class);
  }

  @Test
  void answersTheUnknownAndTheWrongAlikeWhileOffline() {
    verdict = verdictOf(JOAN);
    attempt("joan");
    verdict = new Verdict.Unreachable(DOWN, WAIT);

    assertThat(login.attempt("joan", Secret.of("wrong"), FROM))
        .isEqualTo(attempt("nobody"))
        .isInstanceOf(LoginResult.Unavailable.class);
  }

  @Test
  void throttlesGuessesOnlineAndOffline() {
    for (int i = 0; i < 5; i++) {
      assertThat(login.attempt("maria", Secret.of("guess" + i), FROM))
          .isInstanceOf(LoginResult.Rejected.class);
    }
    assertThat(attempt("maria")).isEqualTo(new LoginResult.Throttled(Duration.ofSeconds(1)));

    verdict = new Verdict.Unreachable(DOWN, WAIT);
    for (int i = 0; i < 5; i++) {
      assertThat(login.attempt("joan", Secret.of("guess" + i), FROM))
          .isInstanceOf(LoginResult.Unavailable.class);
    }
    assertThat(attempt("joan")).isInstanceOf(LoginResult.Throttled.class);
  }

  @Test
  void aDeviceThatRepeatsAnOldPasswordHoldsNobodyElseBack() {
    locals.add("pau", Role.GUEST, PASSWORD);
    locals.add("quim", Role.GUEST, PASSWORD);
    for (int i = 1; i <= 1500; i++) {
      clock.advance(Duration.ofSeconds(5));
      assertThat(login.attempt("pau", Secret.of("old"), FROM))
          .isNotInstanceOf(LoginResult.Accepted.class);
      if (i % 60 == 0) {
        accepted(attempt("pau"));
        accepted(attempt("quim"));
      }
    }
    assertThat(audit.read(1000, Filter.ALL))
        .filteredOn(it -> it.outcome() == AuditEntry.Outcome.REFUSED)
        .hasSizeLessThan(25);
  }

  @Test
  void whoMustWaitLearnsNothingAboutTheRightOrTheOldPassword() {
    locals.add("pau", Role.GUEST, PASSWORD);
    accepted(attempt("pau"));
    for (int i = 0; i < 5; i++) {
      login.attempt("pau", Secret.of("guess" + i), FROM);
    }

    assertThat(List.of(PASSWORD, Secret.of("guess0"), Secret.of("new")))
        .map(it -> login.attempt("pau", it, FROM))
        .containsOnly(new LoginResult.Throttled(Duration.ofSeconds(1)));
  }

  @Test
  void aRepetitionThatNobodyCouldJudgeTakesNoGuessBack() {
    for (int i = 0; i < 5; i++) {
      verdict = new Verdict.Refused("wrong");
      login.attempt("joan", Secret.of("guess" + i), FROM);
      verdict = new Verdict.Unable(DOWN, WAIT);
      login.attempt("joan", Secret.of("guess" + i), FROM);
    }
    assertThat(attempt("joan")).isInstanceOf(LoginResult.Throttled.class);
  }

  @Test
  void rightPasswordsDoNotKeepTheMistakesOfAnAddressForEver() {
    locals.add("pau", Role.GUEST, PASSWORD);
    for (int i = 0; i < 100; i++) {
      if (i % 4 == 0) {
        login.attempt("pau", Secret.of("old"), FROM);
      }
      accepted(attempt("pau"));
      clock.advance(Duration.ofMinutes(30));
    }
  }

  @Test
  void doesNotCountWhatTheDirectoryCouldNotJudge() {
    verdict = new Verdict.Unable(DOWN, WAIT);
    for (int i = 0; i < 30; i++) {
      assertThat(attempt("joan")).isInstanceOf(LoginResult.Unavailable.class);
    }
  }

  @Test
  void forgetsFailuresAfterASuccess() {
    for (int i = 0; i < 4; i++) {
      attempt("joan");
    }
    verdict = verdictOf(JOAN);
    for (int i = 0; i < 30; i++) {
      assertThat(accepted(attempt("joan"))).isEqualTo(JOAN);
    }
  }

  @Test
  void writesNoPasswordToTheAuditLog() {
    verdict = verdictOf(JOAN);
    attempt("joan");
    verdict = new Verdict.Refused("x");
    attempt("joan");

    assertThat(audit.read(10, Filter.ALL)).hasSize(2);
    assertThat(audit.read(10, Filter.ALL).toString()).doesNotContain("canary");
    assertThat(folder.resolve("audit.log")).content().doesNotContain("canary");
  }

  @Test
  void refusesWhatIsTooLong() {
    assertThat(login.attempt("joan", Secret.of("x".repeat(1025)), FROM))
        .isInstanceOf(LoginResult.Rejected.class);
    assertThat(attempt("x".repeat(129))).isInstanceOf(LoginResult.Rejected.class);
    assertThat(asked).isEmpty();
  }
}
