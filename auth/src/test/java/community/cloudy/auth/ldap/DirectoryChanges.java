package community.cloudy.auth.ldap;

import static org.assertj.core.api.Assertions.assertThat;

import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.Modification;
import com.unboundid.ldap.sdk.ModificationType;
import community.cloudy.auth.Account;
import community.cloudy.auth.LoginResult;
import community.cloudy.auth.Person;
import community.cloudy.auth.Role;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What a real directory's admin does, against each kind of credential. Members are guests, ops are
 * admins, and treasurers have no role. Each test has a person and groups of its own.
 */
abstract class DirectoryChanges {
  static final String PASSWORD = "Xy7.planted-canary";
  private static final AtomicInteger NEXT = new AtomicInteger();
  private static final List<String> ALL =
      List.of("session", "remembered", "device", "token", "cli", "proxy");

  private final int number = NEXT.incrementAndGet();
  private final String name = "eva" + number;
  private final String dn = userDn(name);
  private final String members = groupDn("members" + number);
  private final String ops = groupDn("ops" + number);
  private final String treasurers = groupDn("treasurers" + number);

  @TempDir private Path state;
  private LDAPConnection ldap;
  private AccountsFixture node;

  abstract LDAPConnection admin() throws Exception;

  abstract LdapConfig config();

  abstract String userDn(String name);

  abstract String groupDn(String name);

  abstract Entry user(String name);

  abstract String groupClass();

  abstract Modification expiry(Instant when);

  abstract Modification newPassword(String password);

  @BeforeEach
  void addPerson() throws Exception {
    ldap = admin();
    ldap.add(user(name));
    for (String group : List.of(members, ops, treasurers)) {
      ldap.add(
          "dn: " + group,
          "objectClass: " + groupClass(),
          "member: " + dn,
          "member: " + People.BASE);
    }
    node =
        new AccountsFixture(
            state,
            config(),
            new Roles(Map.of(Role.ADMIN, Set.of(ops), Role.GUEST, Set.of(members))));
  }

  @AfterEach
  void closeNode() {
    node.close();
    ldap.close();
  }

  private void leave(String... groups) throws LDAPException {
    for (String group : groups) {
      ldap.modify(group, new Modification(ModificationType.DELETE, "member", dn));
    }
  }

  /** Whatever has ended must not come back with the agent. */
  private List<String> afterRecheck(AccountsFixture.Held held) {
    node.accounts().recheck();
    List<String> working = node.working(held);
    node.restart();
    assertThat(node.working(held)).as("after a restart").isEqualTo(working);
    return working;
  }

  private void recreateEntry() throws LDAPException {
    ldap.delete(dn);
    ldap.add(user(name));
    for (String group : List.of(members, ops)) {
      ldap.modify(group, new Modification(ModificationType.REPLACE, "member", dn));
    }
  }

  @Test
  void neitherARecheckNorOtherLoginsEndAnything() {
    AccountsFixture.Held held = node.equip(name, PASSWORD);

    node.logIn(name, "a wrong password");
    node.logIn(name, PASSWORD);

    assertThat(afterRecheck(held)).isEqualTo(ALL);
  }

  @Test
  void leavingAnAppsGroupTakesItFromTheAccountAtOnce() throws Exception {
    AccountsFixture.Held held = node.equip(name, PASSWORD);
    assertThat(node.groups(name)).contains(new DN(treasurers));
    AtomicInteger told = new AtomicInteger();
    node.sessions().onClose(told::incrementAndGet);

    leave(treasurers);

    assertThat(afterRecheck(held)).isEqualTo(ALL);
    assertThat(node.groups(name)).contains(new DN(ops)).doesNotContain(new DN(treasurers));
    assertThat(told).as("the reverse proxy is told to ask again").hasPositiveValue();
  }

  @Test
  void leavingTheAdminsLowersEveryCredential() throws Exception {
    AccountsFixture.Held held = node.equip(name, PASSWORD);

    leave(ops);

    assertThat(afterRecheck(held)).containsExactly("device", "token", "cli", "proxy");
    assertThat(node.people(held).values()).extracting(Person::role).containsOnly(Role.GUEST);
  }

  @Test
  void aFormerMemberKeepsOnlyTheWebProxyAlsoIfARuleNamesThem() throws Exception {
    AccountsFixture.Held held = node.equip(name, PASSWORD);
    node.nameInRules(name);

    leave(ops, members);

    assertThat(afterRecheck(held)).containsExactly("proxy");
    assertThat(node.logIn(name, PASSWORD)).isInstanceOf(LoginResult.Rejected.class);
  }

  @Test
  void aMemberWithoutARoleSignsInOnlyOnceARuleNamesThemAndIsNoFamily() throws Exception {
    leave(ops, members);
    assertThat(node.logIn(name, PASSWORD)).isInstanceOf(LoginResult.Rejected.class);
    assertThat(node.atProxy(name, PASSWORD)).isPresent();

    node.nameInRules(name);

    assertThat(afterRecheck(node.equip(name, PASSWORD))).isEqualTo(ALL);
    assertThat(node.accounts().family().includes(node.account(name))).isFalse();
  }

  @Test
  void aRoleThatAnAdminGivesByNameLastsUntilItIsWithdrawn() throws Exception {
    leave(ops, members);
    node.accounts().setRole(name, Role.OPERATOR);
    AccountsFixture.Held held = node.equip(name, PASSWORD);
    assertThat(afterRecheck(held)).isEqualTo(ALL);
    assertThat(node.people(held).values()).extracting(Person::role).containsOnly(Role.OPERATOR);

    node.accounts().withdrawRole(name);

    assertThat(afterRecheck(held)).containsExactly("proxy");
  }

  @Test
  void anExpiredEntryLosesEverything() throws Exception {
    AccountsFixture.Held held = node.equip(name, PASSWORD);

    ldap.modify(dn, expiry(Instant.now().minus(Duration.ofDays(2))));

    assertThat(afterRecheck(held)).isEmpty();
  }

  @Test
  void anExpiryThatIsKnownAppliesWithoutTheDirectory() throws Exception {
    ldap.modify(dn, expiry(Instant.now().plus(Duration.ofDays(3))));
    AccountsFixture.Held held = node.equip(name, PASSWORD);

    node.advance(Duration.ofDays(4));

    assertThat(node.working(held)).isEmpty();
  }

  @Test
  void aPasswordResetEndsWhatThePasswordOpened() throws Exception {
    AccountsFixture.Held held = node.equip(name, PASSWORD);

    ldap.modify(dn, newPassword("Zq9.another-canary"));

    assertThat(afterRecheck(held)).containsExactly("device", "token");
    assertThat(node.offlineLogins()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"lock", "factor", "rule"})
  void aNewEntryWaitsIfTheOldOneWasRestrictedAndOneStepRelinksIt(String limit) throws Exception {
    AccountsFixture.Held held = node.equip(name, PASSWORD);
    switch (limit) {
      case "lock" -> node.accounts().lock(name);
      case "factor" -> node.addSecondFactor(name);
      default -> node.nameInRules(name);
    }

    recreateEntry();

    assertThat(afterRecheck(held)).isEmpty();
    assertThat(node.logIn(name, PASSWORD)).isInstanceOf(LoginResult.Rejected.class);
    assertThat(node.accounts().namesakes().waiting()).containsExactly(name + "-2");

    assertThat(node.accounts().namesakes().relinkAll())
        .extracting(Account::login)
        .containsExactly(name);

    assertThat(node.accounts().namesakes().find()).isEmpty();
    assertThat(afterRecheck(held))
        .isEqualTo(limit.equals("lock") ? List.of() : List.of("device", "token", "cli", "proxy"));
    assertThat(node.logIn(name, PASSWORD))
        .isInstanceOf(
            switch (limit) {
              case "lock" -> LoginResult.Rejected.class;
              case "factor" -> LoginResult.Challenged.class;
              default -> LoginResult.Accepted.class;
            });
  }

  @ParameterizedTest
  @ValueSource(strings = {"lock", "factor", "namesake"})
  void anAccountIsRestrictedByALimitThatTheDirectoryDoesNotKnow(String limit) throws Exception {
    node.equip(name, PASSWORD);
    node.nameInRules(name);
    assertThat(node.accounts().restricted()).isEmpty();

    switch (limit) {
      case "lock" -> node.accounts().lock(name);
      case "factor" -> node.addSecondFactor(name);
      default -> recreateEntry();
    }
    node.accounts().recheck();

    assertThat(node.accounts().restricted())
        .extracting(Account::login)
        .containsExactly(limit.equals("namesake") ? name + "-2" : name);
  }

  @Test
  void anUnlockedNamesakeIsAnotherPersonAndIsNotRelinked() throws Exception {
    AccountsFixture.Held held = node.equip(name, PASSWORD);
    node.addSecondFactor(name);
    recreateEntry();
    node.accounts().recheck();

    node.accounts().unlock(name + "-2");

    assertThat(node.accounts().namesakes().relinkAll()).isEmpty();
    assertThat(node.equip(name, PASSWORD).login()).isEqualTo(name + "-2");
    assertThat(afterRecheck(held)).containsExactly("proxy");
  }
}
