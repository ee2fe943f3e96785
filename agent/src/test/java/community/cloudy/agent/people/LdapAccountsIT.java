package community.cloudy.agent.people;

import static community.cloudy.agent.people.AccountsRig.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.Modification;
import com.unboundid.ldap.sdk.ModificationType;
import community.cloudy.agent.Slapd;
import community.cloudy.auth.AuditEntry;
import community.cloudy.auth.LoginResult;
import community.cloudy.auth.Person;
import community.cloudy.auth.Role;
import community.cloudy.auth.Secret;
import community.cloudy.services.spi.People.Known;
import community.cloudy.services.spi.People.Visitor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Accounts while a real slapd's entries are renamed, deleted and made anew. */
@Timeout(180)
final class LdapAccountsIT {
  private static final String BASE = "dc=example,dc=org";
  private static final String MARIA = "uid=maria," + BASE;
  private static final String BY_DN = ", user_dn: 'uid={user}," + BASE + "'";

  @TempDir private Path folder;
  private Slapd slapd;
  private LDAPConnection root;
  private AccountsRig node;

  @BeforeEach
  void start() throws Exception {
    slapd = Slapd.start(Files.createDirectory(folder.resolve("ldap")));
    root = new LDAPConnection("127.0.0.1", slapd.port(), "cn=root," + BASE, "root");
    node = open("attic", "", slapd);
  }

  @AfterEach
  void stop() {
    if (slapd != null) {
      slapd.close();
      root.close();
      node.close();
    }
  }

  private AccountsRig open(String name, String more, Slapd... servers) throws IOException {
    List<String> urls =
        Stream.of(servers).map(it -> "'ldap://127.0.0.1:" + it.port() + "'").toList();
    return new AccountsRig(
        folder.resolve(name),
        "ldap: {servers: %s, allow_plain: true, base: '%s'%s}, roles: {guest: ['*'], admin: ['cn=ops,%2$s']}"
            .formatted(urls, BASE, more));
  }

  private void restart(String more) throws IOException {
    node.close();
    node = open("attic", more, slapd);
  }

  private void add(String dn, String attribute, String... values) throws LDAPException {
    root.modify(dn, new Modification(ModificationType.ADD, attribute, values));
  }

  private void addAnotherMaria() throws Exception {
    root.add(
        "dn: " + MARIA,
        "objectClass: inetOrgPerson",
        "cn: Other",
        "sn: Other",
        "userPassword: " + Slapd.PASSWORD);
  }

  @ParameterizedTest
  @ValueSource(strings = {"uid", "mail"})
  void oneEntryIsOneAccountHoweverItIsTyped(String attribute) throws Exception {
    add(MARIA, attribute, "m@example.org", "puig@example.org");
    restart(", user_filter: '(" + attribute + "={user})'");
    Visitor first = node.visitor("m@example.org");

    assertThat(node.visitor("Puig@Example.org")).isEqualTo(first);
    assertThat(first.isNamedBy("puig@example.org")).isTrue();
    assertThat(((Known) node.door.login("m@example.org", Slapd.PASSWORD, "")).aliases())
        .contains("puig@example.org");
    node.addCodes(node.equip("m@example.org").person());
    assertThat(node.logIn("puig@example.org")).isInstanceOf(LoginResult.Challenged.class);
  }

  @Test
  void mailGoesToTheEntrysAddressUntilTheAccountIsLocked() throws Exception {
    root.modify(MARIA, new Modification(ModificationType.REPLACE, "mail", "m@example.org"));
    String id = node.visitor("maria").account().id();
    restart("");

    assertThat(node.accounts.profiles().mailboxes(node.accounts.list()))
        .containsEntry("maria", "m@example.org");
    assertThat(node.door.export(Set.of(id))).contains("m@example.org");
    node.accounts.lock("maria");
    assertThat(node.accounts.profiles().mailboxes(node.accounts.list())).containsEntry("maria", "");
  }

  @Test
  void aLoginThatTwoEntriesHaveNamesNeitherAsAnAlias() throws Exception {
    add("uid=joan," + BASE, "uid", "maria");
    assertThat(node.visitor("joan").isNamedBy("maria")).isFalse();
  }

  @Test
  void aDeletedEntryLosesEverythingWithoutAnybodyAsking() throws Exception {
    AccountsRig.Held maria = node.equip("maria");
    AccountsRig.Held joan = node.equip("joan");
    assertThat(joan.person().role()).isEqualTo(Role.GUEST);

    root.delete(MARIA);

    await().atMost(Duration.ofMinutes(2)).until(() -> node.working(maria).isEmpty());
    assertThat(node.working(joan)).hasSize(5);
    slapd.kill();
    assertThat(node.logIn("maria")).isInstanceOf(LoginResult.Unavailable.class);
  }

  @Test
  void aDisabledEntryLosesEverythingToo() throws Exception {
    AccountsRig.Held maria = node.equip("maria");

    add(MARIA, "objectClass", "shadowAccount");
    add(MARIA, "shadowExpire", "1");

    await().atMost(Duration.ofMinutes(2)).until(() -> node.working(maria).isEmpty());
  }

  @Test
  void aLoginThatFindsNoEntryEndsEverythingAtOnceButAWrongPasswordDoesNot() throws Exception {
    AccountsRig.Held maria = node.equip("maria");
    node.door.login("maria", "a wrong password", "");
    assertThat(node.working(maria)).hasSize(5);
    root.delete(MARIA);

    assertThat(node.logIn("maria")).isInstanceOf(LoginResult.Rejected.class);

    assertThat(node.working(maria)).isEmpty();
  }

  @Test
  void anOutageEndsNothingButALockWorksDuringIt() throws Exception {
    AccountsRig.Held maria = node.equip("maria");
    slapd.kill();
    node.accounts.recheck();
    assertThat(node.working(maria)).hasSize(5);
    assertThat(node.logIn("maria")).isInstanceOf(LoginResult.Accepted.class);

    node.accounts.lock("Maria");
    node.accounts.lock("joan");

    assertThat(node.working(maria)).isEmpty();
    assertThat(node.logIn("maria")).isInstanceOf(LoginResult.Unavailable.class);
    slapd.start("ldap");
    restart("");
    assertThat(List.of(node.logIn("maria"), node.logIn("joan")))
        .hasOnlyElementsOfType(LoginResult.Rejected.class);
    node.accounts.unlock("maria");
    assertThat(node.visitor("maria").login()).isEqualTo("maria");
  }

  @Test
  void aSpareServerWithOtherUuidsDeletesNoTokenOrDevicePassword() throws Exception {
    try (Slapd spare = Slapd.start(Files.createDirectory(folder.resolve("spare")));
        AccountsRig both = open("barn", "", slapd, spare)) {
      AccountsRig.Held maria = both.equip("maria");
      both.accounts.recheck();
      slapd.kill();
      both.accounts.recheck();
      assertThat(both.working(maria)).isEmpty();
      slapd.start("ldap");
      both.accounts.recheck();
      assertThat(both.working(maria)).containsExactly("token", "cli", "device");
    }
  }

  @Test
  void anEntryThatOnlyItsOwnerCanReadIsNotTakenForDeleted() throws Exception {
    slapd.kill();
    Path conf = folder.resolve("ldap/slapd.conf");
    Files.writeString(
        conf,
        Files.readString(conf)
            .replace(
                "access to * by",
                "access to dn.one=" + BASE + " by users read by * none\naccess to * by"));
    slapd.start("ldap");
    restart(BY_DN);
    AccountsRig.Held maria = node.equip("maria");

    node.accounts.recheck();

    assertThat(node.working(maria)).hasSize(5);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", BY_DN})
  void aRenamedEntryKeepsItsAccountAndTheNextWithItsNameGetsAnother(String match) throws Exception {
    restart(match);
    AccountsRig.Held maria = node.equip("maria");
    add("cn=ops," + BASE, "member", "uid=mia," + BASE);
    root.modifyDN(MARIA, "uid=mia", true);
    addAnotherMaria();
    node.accounts.recheck();

    // Without ppolicy, any change of the entry may be a new password.
    assertThat(node.working(maria)).containsExactly("token", "device", "invitation");
    assertThat(node.visitor("maria").login()).isEqualTo("maria-2");
    assertThat(node.visitor("mia").login()).isEqualTo("maria");
    root.delete("uid=mia," + BASE);
    node.accounts.recheck();
    assertThat(node.working(maria)).isEmpty();
  }

  @Test
  void anEntryMadeAnewIsAStrangerUntilAnAdminRelinksIt() throws Exception {
    String stored = node.door.reference("Maria");
    root.delete(MARIA);
    addAnotherMaria();

    Visitor stranger = node.visitor("maria");
    assertThat(stranger.isNamedBy(stored)).isFalse();
    assertThat(node.door.reference("maria")).isEqualTo("maria-2");

    node.accounts.namesakes().relink("maria");
    restart("");
    assertThat(node.visitor("maria").login()).isEqualTo(stored);
    assertThat(node.visitor("maria").account().id()).isEqualTo(stranger.account().id());
  }

  @Test
  void leavingTheAdminsGroupLowersWhatIsHeld() throws Exception {
    restart(
        ", bind_dn: 'cn=root,"
            + BASE
            + "', bind_password_file: "
            + Files.writeString(folder.resolve("password"), "root\n"));
    AccountsRig.Held maria = node.equip("maria");
    root.delete("cn=ops," + BASE);

    node.accounts.recheck();

    assertThat(node.working(maria)).containsExactly("token", "cli", "device");
    assertThat(node.byToken(maria.token()).map(Person::role)).contains(Role.GUEST);
  }

  @Test
  void aNewcomerCannotChooseANameOfTheDirectory() throws Exception {
    Secret code = node.invitation();
    assertThatThrownBy(() -> node.people.welcome(code, "joan", PASSWORD))
        .hasMessageContaining("somebody else's");
    slapd.kill();
    assertThatThrownBy(() -> node.people.welcome(code, "joan", PASSWORD))
        .hasMessageContaining("does not answer");
    slapd.start("ldap");
    node.people.welcome(code, "neus", PASSWORD);
    assertThat(node.accounts.add("joan", Role.GUEST, PASSWORD).login()).isEqualTo("joan-2");
  }

  @Test
  void aPortableNameMeansTheSameEntryAtNodesOfTheSameDirectoryOnly() throws Exception {
    String portable = node.door.portable("maria");
    try (Slapd other = Slapd.start(Files.createDirectory(folder.resolve("other")));
        AccountsRig barn = open("barn", "", slapd);
        AccountsRig mill = open("mill", "", other)) {
      assertThat(barn.visitor("maria").isNamedBy(portable)).isTrue();
      assertThat(barn.visitor("joan").isNamedBy(portable)).isFalse();
      assertThat(mill.visitor("maria").isNamedBy(portable)).isFalse();
      assertThat(node.door.directoryId())
          .isPresent()
          .isEqualTo(barn.door.directoryId())
          .isNotEqualTo(mill.door.directoryId());
      slapd.kill();
      restart("");
      assertThat(node.door.directoryId()).isEqualTo(barn.door.directoryId());
    }
  }

  @Test
  void anUpgradeJoinsTheTwoAccountsThatAnEntryHad() throws Exception {
    add(MARIA, "uid", "puig");
    List<AccountsRig.Held> held =
        Stream.of("maria", "puig")
            .map(
                login ->
                    node.equip(
                        new LoginResult.Accepted(
                            new Person(login, login, Role.ADMIN, Person.Means.LDAP))))
            .toList();
    node.people
        .audit()
        .record(held.get(0).person(), "test", "login", "", AuditEntry.Outcome.DONE, "");
    node.addCodes(held.get(1).person());
    node.close();
    Files.delete(folder.resolve("attic/auth/accounts"));
    node = open("attic", "", slapd);

    assertThat(List.of(node.logIn("puig"), node.logIn("maria")))
        .hasOnlyElementsOfType(LoginResult.Challenged.class);
    for (AccountsRig.Held one : held) {
      assertThat(node.byToken(one.token()).map(Person::login)).contains("maria");
      assertThat(node.door.device(one.device().revealText()).orElseThrow().isNamedBy("puig"))
          .isTrue();
    }
  }
}
