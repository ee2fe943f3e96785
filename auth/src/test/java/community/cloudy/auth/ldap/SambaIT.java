package community.cloudy.auth.ldap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.Modification;
import com.unboundid.ldap.sdk.ModificationType;
import community.cloudy.auth.LoginName;
import community.cloudy.auth.Refusal;
import community.cloudy.auth.Role;
import community.cloudy.auth.Secret;
import community.cloudy.auth.Verdict;
import community.cloudy.auth.ldap.LdapConfig.Account;
import community.cloudy.auth.ldap.LdapConfig.Limits;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real Samba domain controller, with the Active Directory settings of the manual. */
final class SambaIT extends DirectoryChanges {
  // Samba's ports are fixed, so it gets a loopback address of its own.
  private static final String HOST = "127.38.9.1";
  private static final LdapUrl LDAPS = new LdapUrl(true, HOST, 636);
  private static final String USERS = "cn=Users," + People.BASE;
  private static final String BIND_DN = "cn=cloudy," + USERS;
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final Roles ROLES =
      new Roles(
          Map.of(
              Role.ADMIN, Set.of("cn=ops," + USERS),
              Role.GUEST, Set.of("cn=Domain Users," + USERS)));

  @TempDir private static Path folder;
  private static Path ca;
  private static Process samba;

  @BeforeAll
  @Timeout(600)
  static void start() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/sbin/samba")), "needs samba");
    assumeTrue(Files.isDirectory(Path.of("/usr/share/samba/setup")), "needs samba-ad-provision");
    assumeTrue(System.getProperty("user.name").equals("root"), "needs root for Samba's ports");
    Certificates authority = Certificates.authority(folder.resolve("ca"));
    ca = authority.ca();
    provision(authority.sign("dc", "IP:" + HOST, 30));
    samba =
        new ProcessBuilder(
                "/usr/sbin/samba",
                "-i",
                "-M",
                "single",
                "-s",
                folder + "/etc/smb.conf",
                // By default Samba accepts the old password for an hour after a change.
                "--option=old password allowed period=0")
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("samba.log").toFile())
            .start();
    await("Samba listens")
        .atMost(Duration.ofMinutes(2))
        .ignoreException(LDAPException.class)
        .untilAsserted(() -> administrator().close());
    try (LDAPConnection ldap = administrator()) {
      populate(ldap);
    }
  }

  private static void provision(Path certificate) throws Exception {
    Exec.run(
        folder,
        "samba-tool",
        "domain",
        "provision",
        "--configfile=" + Files.createFile(folder.resolve("empty.conf")),
        "--targetdir=" + folder,
        "--realm=EXAMPLE.ORG",
        "--domain=EXAMPLE",
        "--host-name=dc1",
        "--dns-backend=NONE",
        "--adminpass=" + PASSWORD,
        "--option=server services=ldap",
        "--option=vfs objects=dfs_samba4 acl_xattr xattr_tdb",
        "--option=interfaces=" + HOST + "/8",
        "--option=bind interfaces only=yes",
        "--option=pid directory=" + folder,
        "--option=ncalrpc dir=" + folder.resolve("rpc"),
        "--option=log file=" + folder.resolve("log"),
        "--option=tls cafile=" + ca,
        "--option=tls certfile=" + certificate,
        "--option=tls keyfile=" + Certificates.key(certificate));
  }

  private static LDAPConnection administrator() throws LDAPException {
    TlsSockets tls = TlsSockets.trusting(Optional.of(ca), PATIENCE);
    return new LDAPConnection(tls, HOST, LDAPS.port(), "cn=Administrator," + USERS, PASSWORD);
  }

  private static void populate(LDAPConnection ldap) throws Exception {
    ldap.add("dn: ou=staff," + People.BASE, "objectClass: organizationalUnit");
    ldap.add(user("cloudy", USERS));
    ldap.add(user("marta", USERS));
    ldap.add(user("pere", "ou=staff," + People.BASE));
    Entry disabled = user("disabled", USERS);
    disabled.setAttribute("userAccountControl", "514");
    ldap.add(disabled);
    Entry reset = user("reset", USERS);
    reset.setAttribute("pwdLastSet", "0");
    ldap.add(reset);
    ldap.add("dn: cn=inner," + USERS, "objectClass: group", "member: cn=marta," + USERS);
    ldap.add("dn: cn=ops," + USERS, "objectClass: group", "member: cn=inner," + USERS);
  }

  private static Entry user(String name, String parent) {
    Entry entry = new Entry("cn=" + name + "," + parent);
    entry.setAttribute("objectClass", "user");
    entry.setAttribute("sAMAccountName", name);
    entry.setAttribute("userAccountControl", "512");
    entry.setAttribute("unicodePwd", quoted(PASSWORD));
    return entry;
  }

  @AfterAll
  static void stop() throws InterruptedException {
    if (samba != null) {
      assertThat(samba.destroyForcibly().waitFor(60, TimeUnit.SECONDS)).isTrue();
    }
  }

  private static Verdict ask(LdapUrl url, String base, String bind, String login, String password) {
    return ask(url, base, bind, "(objectCategory=person)", login, password);
  }

  private static Verdict ask(
      LdapUrl url, String base, String bind, String filter, String login, String password) {
    LdapConfig config = config(url, base, bind, filter);
    try (Directory directory = Directory.open(config, ROLES, InstantSource.system())) {
      return directory.authenticate(new LoginName(login), Secret.of(password));
    }
  }

  private static LdapConfig config(LdapUrl url, String base, String bind, String filter) {
    return new LdapConfig(
        List.of(url),
        base,
        new UserMatch.ByFilter("(&" + filter + "(sAMAccountName={user}))"),
        Optional.of(new Account(bind, Secret.of(PASSWORD))),
        People.trusting(ca, !url.tls()),
        Optional.empty(),
        new Limits(PATIENCE, PATIENCE, 1),
        0);
  }

  @Override
  LdapConfig config() {
    return config(LDAPS, People.BASE, BIND_DN, "(objectCategory=person)");
  }

  @Override
  LDAPConnection admin() throws LDAPException {
    return administrator();
  }

  @Override
  String userDn(String name) {
    return "cn=" + name + "," + USERS;
  }

  @Override
  String groupDn(String name) {
    return userDn(name);
  }

  @Override
  Entry user(String name) {
    return user(name, USERS);
  }

  @Override
  String groupClass() {
    return "group";
  }

  @Override
  Modification expiry(Instant when) {
    long seconds = Duration.between(Instant.parse("1601-01-01T00:00:00Z"), when).toSeconds();
    return new Modification(ModificationType.REPLACE, "accountExpires", seconds + "0000000");
  }

  @Override
  Modification newPassword(String password) {
    return new Modification(ModificationType.REPLACE, "unicodePwd", quoted(password));
  }

  private static byte[] quoted(String password) {
    return ('"' + password + '"').getBytes(StandardCharsets.UTF_16LE);
  }

  private static void assertRole(Verdict verdict, Role role) {
    assertThat(verdict)
        .isInstanceOfSatisfying(Verdict.Accepted.class, it -> assertThat(it.role()).contains(role));
  }

  @Test
  void admitsANestedMemberByLdapsAndStartTls() {
    for (LdapUrl url : List.of(LDAPS, new LdapUrl(false, HOST, 389))) {
      assertRole(ask(url, People.BASE, BIND_DN, "marta", PASSWORD), Role.ADMIN);
      assertThat(ask(url, People.BASE, BIND_DN, "marta", "wrong"))
          .isInstanceOf(Verdict.Refused.class);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {People.BASE, "ou=staff," + People.BASE})
  void countsDomainUsersAlsoOutsideTheBase(String base) {
    assertRole(ask(LDAPS, base, BIND_DN, "pere", PASSWORD), Role.GUEST);
  }

  @ParameterizedTest
  @ValueSource(strings = {"cloudy@example.org", "EXAMPLE\\cloudy"})
  void bindsByLogonName(String name) {
    assertRole(ask(LDAPS, People.BASE, name, "marta", PASSWORD), Role.ADMIN);
  }

  @Test
  void saysWhyAnAccountIsRefused() {
    Map.of("disabled", Refusal.DISABLED, "reset", Refusal.MUST_CHANGE)
        .forEach(
            (login, why) ->
                assertThat(ask(LDAPS, People.BASE, BIND_DN, login, PASSWORD))
                    .isInstanceOfSatisfying(
                        Verdict.Refused.class, it -> assertThat(it.refusal()).contains(why)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"memberOf=cn=inner,", "memberOf:1.2.840.113556.1.4.1941:=cn=ops,"})
  void aFilterAdmitsOnlyDirectOrNestedMembers(String group) {
    String filter = "(" + group + USERS + ")";
    assertRole(ask(LDAPS, People.BASE, BIND_DN, filter, "marta", PASSWORD), Role.ADMIN);
    assertThat(ask(LDAPS, People.BASE, BIND_DN, filter, "pere", PASSWORD))
        .isInstanceOf(Verdict.Refused.class);
  }
}
