package community.cloudy.agent.people;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.auth.LoginResult;
import community.cloudy.auth.Person;
import community.cloudy.auth.Role;
import community.cloudy.auth.Secret;
import community.cloudy.auth.ldap.LdapConfig;
import community.cloudy.auth.ldap.Lockouts;
import community.cloudy.auth.ldap.Roles;
import community.cloudy.services.spi.People.Known;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node is restarted with other settings. Maria is in the group {@code friends}; Joan is not. */
final class LdapSettingsTest {
  private static final String FRIENDS = "['cn=friends,o=valley']";

  @TempDir private Path folder;
  private InMemoryDirectoryServer ldap;
  private AccountsRig node;

  @BeforeEach
  void start() throws Exception {
    var config = new InMemoryDirectoryServerConfig("o=valley");
    config.setListenerConfigs(
        new InMemoryListenerConfig("ldap", InetAddress.getLoopbackAddress(), 0, null, null, null));
    config.addAdditionalBindCredentials("cn=node", "node");
    Files.writeString(folder.resolve("password"), "node");
    ldap = new InMemoryDirectoryServer(config);
    ldap.add("dn: o=valley", "objectClass: organization", "o: valley");
    ldap.add(
        "dn: cn=friends,o=valley",
        "objectClass: groupOfNames",
        "cn: friends",
        "member: uid=maria,o=valley");
    addEntry("maria");
    addEntry("joan");
    ldap.startListening();
    node = new AccountsRig(folder, settings("", ""));
  }

  @AfterEach
  void stop() {
    node.close();
    ldap.close();
  }

  private void addEntry(String uid) throws Exception {
    ldap.add(
        "dn: uid=" + uid + ",o=valley",
        "objectClass: inetOrgPerson",
        "uid: " + uid,
        "cn: A",
        "sn: A",
        "userPassword: " + AccountsRig.PASSWORD.revealText());
  }

  private String settings(String more, String roles) {
    return "ldap: {servers: ['ldap://127.0.0.1:%d'], allow_plain: true, base: o=valley, bind_dn: cn=node, bind_password_file: %s%s}, roles: {%s}"
        .formatted(
            ldap.getListenPort(),
            folder.resolve("password"),
            more,
            roles.isEmpty() ? "viewer: ['*']" : roles);
  }

  private void restart(String settings) throws Exception {
    node.close();
    node = new AccountsRig(folder, settings);
    node.accounts.recheck();
  }

  private boolean isTenant(String login) {
    return node.accounts.isTenant(node.accounts.names().owner(login).orElseThrow());
  }

  @ParameterizedTest
  @ValueSource(strings = {"guest", "viewer"})
  void theTenantsGroupAddsARightToTheRole(String role) throws Exception {
    restart(settings("", role + ": ['*'], tenant: " + FRIENDS));

    assertThat(node.equip("maria").person().role().word()).isEqualTo(role);
    assertThat(node.visitor("joan").groups()).contains(role).doesNotContain("tenant");
    assertThat(List.of("maria", "joan")).filteredOn(this::isTenant).containsExactly("maria");

    ldap.delete("cn=friends,o=valley");
    restart(settings("", role + ": ['*'], tenant: " + FRIENDS));
    assertThat(isTenant("maria")).isFalse();
  }

  private String wrong(String what) {
    return switch (what) {
      case "roles" -> settings("", "tenant: " + FRIENDS);
      case "filter" -> settings(", user_filter: '(&(uid={user})(sn=B))'", "");
      default -> "";
    };
  }

  @ParameterizedTest
  @ValueSource(strings = {"roles", "filter", "no directory"})
  void credentialsAreRefusedUnderAWrongSettingAndWorkOnceItIsUndone(String what) throws Exception {
    AccountsRig.Held joan = node.equip("joan");
    node.addCodes(joan.person());

    restart(wrong(what));
    restart(wrong(what));
    assertThat(node.logIn("joan")).isInstanceOf(LoginResult.Rejected.class);
    node.accounts.lock("joan");
    node.accounts.unlock("joan");
    assertThat(node.working(joan)).isEmpty();

    restart(settings("", ""));
    assertThat(node.working(joan)).containsExactly("token", "cli", "device");
    assertThat(node.logIn("joan")).isInstanceOf(LoginResult.Challenged.class);
  }

  @Test
  void whoeverWasRemovedMeanwhileStaysOutAndANamesakeGetsNothing() throws Exception {
    List<AccountsRig.Held> held = List.of(node.equip("joan"), node.equip("maria"));
    restart(wrong("filter"));
    ldap.delete("uid=joan,o=valley");
    addEntry("joan");
    node.accounts.remove("maria");

    restart(settings("", ""));

    assertThat(node.visitor("joan").login()).isEqualTo("joan-2");
    assertThat(held).flatMap(node::working).isEmpty();
    node.accounts.remove("joan");
    assertThat(node.people.devices().list()).isEmpty();
    assertThat(node.visitor("joan").login()).isEqualTo("joan-2");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRoleThatASettingLoweredComesBackWithAllItHeld(boolean seesGroups) throws Exception {
    String without = seesGroups ? "^$" : ", bind_dn[^}]*";
    String right = settings("", "viewer: ['*'], admin: " + FRIENDS).replaceAll(without, "");
    restart(right);
    Secret token = node.equip("maria").token();
    String issued =
        node.people
            .devices()
            .create(((LoginResult.Accepted) node.logIn("joan")).person(), "tv", "maria")
            .revealText();

    restart(settings("", "").replaceAll(without, ""));
    node.logIn("maria");
    assertThat(node.byToken(token).map(Person::role)).contains(Role.VIEWER);
    assertThat(node.door.device(issued)).isEmpty();

    restart(right);
    node.logIn("maria");
    assertThat(node.byToken(token).map(Person::role)).contains(Role.ADMIN);
    assertThat(node.door.device(issued)).isPresent();
  }

  @Test
  void aRestartEndsAWithdrawnRoleWithoutALoginAndLeavesOtherRoles() throws Exception {
    String anonymous = settings("", "viewer: ['*'], admin: %s").replaceAll(", bind_dn[^}]*", "");
    restart(anonymous.formatted(FRIENDS));
    AccountsRig.Held maria = node.equip("maria");
    AccountsRig.Held joan = node.equip("joan");

    restart(anonymous.formatted("['cn=friends,o=valley', 'cn=board,o=valley']"));
    assertThat(node.byToken(maria.token()).map(Person::role)).contains(Role.ADMIN);
    assertThat(node.working(maria)).contains("session");

    restart(anonymous.formatted("['cn=board,o=valley']"));
    assertThat(node.byToken(maria.token()).map(Person::role)).contains(Role.VIEWER);
    assertThat(node.working(maria)).doesNotContain("session");
    assertThat(node.working(joan)).contains("session");
  }

  private String check(String settings) throws Exception {
    Path file = Files.writeString(folder.resolve("next.yaml"), "auth: {" + settings + "}");
    return node.people
        .lockouts(new ConfigFiles(Optional.of(file), List.of()).load().auth())
        .map(Object::toString)
        .orElse("");
  }

  @Test
  void aChangeIsNamedBeforeItApplies() throws Exception {
    AccountsRig.Held joan = node.equip("joan");
    node.equip("maria");

    assertThat(check(settings("", "viewer: ['*'], tenant: " + FRIENDS))).isEmpty();
    assertThat(check(wrong("roles"))).contains("lock out: joan.", "lower role: maria.");
    assertThat(check(wrong("filter"))).contains("lock out: joan, maria.");
    assertThat(check(wrong("no directory"))).contains("lock out: joan, maria.");
    assertThat(check(settings("", "").replace("cn=node", "cn=nod"))).contains("does not confirm");
    assertThat(node.working(joan)).hasSize(5);

    restart(wrong("roles"));
    assertThat(node.accounts.excluded()).containsExactly("joan");
    node.accounts.remove("joan");
    assertThat(node.accounts.excluded()).isEmpty();
    String running = wrong("roles");
    ldap.shutDown(true);
    assertThat(check(running)).isEmpty();
  }

  @Test
  void aDirectorysNameIsNotTakenForTheLocalUserWhoIsSpelledLikeIt() throws Exception {
    addEntry("pau vila");
    node.accounts.add("pau-vila", Role.GUEST, Secret.of("bread and honey"));

    assertThat(
            node.people.login().attempt("Pau Vila", Secret.of("bread and honey"), Optional.empty()))
        .isInstanceOf(LoginResult.Accepted.class);
    assertThat(node.visitor("Pau Vila").login()).isEqualTo("pau vila");
    node.accounts.passwd("pau-vila", AccountsRig.PASSWORD);
    assertThat(node.visitor("Pau Vila").login()).isEqualTo("pau vila");
    assertThat(node.accounts.lock("Pau Vila").login()).isEqualTo("pau vila");
  }

  @Test
  void startTlsIsTriedFirst() {
    node.logIn("joan");
    LdapConfig plain = node.door.ldap().orElseThrow();
    Path file = folder.resolve("auth/accounts");
    Roles roles = new Roles(Map.of());

    assertThat(Lockouts.unreachable(file, plain, roles)).isEmpty();
    assertThat(Lockouts.unreachable(file, plain.withStartTls(), roles)).containsExactly("joan");
  }

  @Test
  void theGroupsThatTheLastReleaseKeptWithADevicePasswordCountDuringAnOutageForNinetyDays()
      throws Exception {
    String settings = settings("", "");
    Secret device = node.equip("maria").device();
    node.close();
    ldap.shutDown(true);
    rewrite("accounts", "(?m)^(maria(:[^:]*){9}):.*$", "$1");
    rewrite("offline", "(?m)^maria.*$", "");
    rewrite(
        "devices",
        "(?m)^maria:phone:::ldap:(\\w+):::",
        "maria:phone:Maria:viewer:ldap:$1::$1:cn=friends,o=valley");

    restart(settings);
    assertThat(node.door.device(device.revealText()).orElseThrow().groups())
        .containsOnly("viewer", "cn=friends,o=valley");
    restart(settings);
    assertThat(node.door.device(device.revealText()).orElseThrow().groups())
        .contains("cn=friends,o=valley");

    node.close();
    node = new AccountsRig(folder, settings, () -> Instant.now().plus(Duration.ofDays(90)));
    assertThat(node.door.device(device.revealText())).isEmpty();
  }

  private void rewrite(String name, String pattern, String replacement) throws IOException {
    Path file = folder.resolve("auth").resolve(name);
    String before = Files.readString(file);
    assertThat(before).containsPattern(pattern);
    Files.writeString(file, before.replaceAll(pattern, replacement));
  }

  @Test
  void withoutRolesTheDirectoryHasOnlyTheWebProxyAndWhomARuleNamesStaysAFriend() throws Exception {
    AccountsRig.Held joan = node.equip("joan");
    AccountsRig.Held maria = node.equip("maria");

    restart(settings("", "admin: []"));
    node.accounts.rules().readBy(any -> false, it -> it.login().equals("maria"));
    node.accounts.recheck();

    assertThat(node.working(joan)).isEmpty();
    assertThat(node.logIn("joan")).isInstanceOf(LoginResult.Rejected.class);
    assertThat(node.door.login("joan", AccountsRig.PASSWORD.revealText(), ""))
        .isEqualTo(new Known("joan", Set.of("o=valley"), false));
    assertThat(node.byToken(maria.token()).map(Person::role)).contains(Role.GUEST);
    assertThat(node.door.device(maria.device().revealText()).orElseThrow().groups())
        .containsOnly("friend", "o=valley", "cn=friends,o=valley");
  }

  @Test
  void aMemberWithoutARoleCanBeMadeAFriendOrFamilyButNotLowerThanTheirGroups() throws Exception {
    restart(settings("", "operator: " + FRIENDS));

    node.accounts.setFriend("joan", true);
    assertThat(node.visitor("joan").groups()).containsOnly("friend", "o=valley");
    node.accounts.setFriend("joan", false);
    assertThat(node.visitor("joan").groups()).containsOnly("guest", "o=valley");
    assertThatThrownBy(() -> node.accounts.setRole("maria", Role.GUEST))
        .hasMessageContaining("give the role operator");
  }

  @Test
  void aGuestOfTheDirectoryCanBeTakenOutOfTheFamily() throws Exception {
    restart(settings("", "guest: ['*']"));
    node.accounts.setFriend("joan", true);

    assertThat(node.visitor("joan").groups()).contains("friend").doesNotContain("guest");
    assertThat(node.visitor("maria").groups()).contains("guest");
    assertThat(node.accounts.list()).noneMatch(node.accounts.family()::isUnconfirmed);
  }
}
