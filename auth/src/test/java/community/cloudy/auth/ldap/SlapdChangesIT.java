package community.cloudy.auth.ldap;

import static org.assertj.core.api.Assertions.assertThat;

import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.Modification;
import com.unboundid.ldap.sdk.ModificationType;
import community.cloudy.auth.Person;
import community.cloudy.auth.Role;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link DirectoryChanges} in the usual setups of a real OpenLDAP. */
final class SlapdChangesIT {
  private static final String GROUPS = "ou=groups," + People.BASE;
  private static final String READABLE = "access to * by * read";

  @TempDir private static Path folder;
  private static Slapd plain;
  private static Slapd withPolicy;
  private static Slapd hidingGroups;

  @BeforeAll
  static void start() throws Exception {
    Slapd.needed();
    Path certificate = Certificates.authority(folder.resolve("ca")).sign("s", "IP:127.0.0.1", 30);
    String ldif = People.ldif(12);
    withPolicy = Slapd.start(folder.resolve("policy"), certificate, ldif);
    plain =
        Slapd.start(
            folder.resolve("plain"),
            certificate,
            ldif.replaceAll("(?m)^(objectClass: pwdPolicy|pwd).*\n", ""),
            conf -> conf.replaceAll("(?m)^.*ppolicy.*\n", ""));
    hidingGroups =
        Slapd.start(
            folder.resolve("hiding"),
            certificate,
            ldif,
            conf ->
                conf.replace(
                    READABLE,
                    "access to dn.subtree=" + GROUPS + " by users read by * none\n" + READABLE));
  }

  @AfterAll
  static void stop() {
    Stream.of(plain, withPolicy, hidingGroups).filter(Objects::nonNull).forEach(Slapd::close);
  }

  private static LdapConfig anonymous(Slapd server) {
    return People.config(People.PLAIN, UserMatch.ByFilter.UID, Optional.empty(), server.url());
  }

  private abstract static class OfSlapd extends DirectoryChanges {
    @Override
    String userDn(String name) {
      return "uid=" + name + ",ou=people," + People.BASE;
    }

    @Override
    String groupDn(String name) {
      return "cn=" + name + "," + GROUPS;
    }

    @Override
    Entry user(String name) {
      Entry entry = new Entry(userDn(name));
      entry.setAttribute("objectClass", "account", "shadowAccount");
      entry.setAttribute("userPassword", PASSWORD);
      return entry;
    }

    @Override
    String groupClass() {
      return "groupOfNames";
    }

    @Override
    Modification expiry(Instant when) {
      long days = Duration.between(Instant.EPOCH, when).toDays();
      return new Modification(ModificationType.REPLACE, "shadowExpire", Long.toString(days));
    }

    @Override
    Modification newPassword(String password) {
      return new Modification(ModificationType.REPLACE, "userPassword", password);
    }
  }

  @Nested
  final class PlainAndAnonymous extends OfSlapd {
    @Override
    LDAPConnection admin() throws Exception {
      return plain.root();
    }

    @Override
    LdapConfig config() {
      return anonymous(plain);
    }
  }

  @Nested
  final class WithAPolicyAndABindAccount extends OfSlapd {
    @Override
    LDAPConnection admin() throws Exception {
      return withPolicy.root();
    }

    @Override
    LdapConfig config() {
      return People.config(withPolicy.url());
    }
  }

  @Test
  void anImportedPasswordSurvivesGuessesAndItsFirstChangeIsSeen(@TempDir Path state)
      throws Exception {
    try (AccountsFixture node =
            new AccountsFixture(state, People.config(withPolicy.url()), People.ROLES);
        LDAPConnection root = withPolicy.root()) {
      AccountsFixture.Held held = node.equip(People.login(3), People.password(3).revealText());
      node.logIn(People.login(3), "a wrong password");
      node.accounts().recheck();
      assertThat(node.people(held)).containsKey("session");

      root.modify(People.dn(3), new Modification(ModificationType.REPLACE, "userPassword", "new"));
      node.accounts().recheck();

      assertThat(node.people(held)).containsOnlyKeys("device", "token");
    }
  }

  @Test
  void aGroupThatOnlyALoginSeesCountsForADayAfterEach(@TempDir Path state) {
    String password = People.password(1).revealText();
    try (AccountsFixture node = new AccountsFixture(state, anonymous(hidingGroups), People.ROLES)) {
      AccountsFixture.Held held = node.equip(People.login(1), password);
      node.advance(Duration.ofHours(22));
      node.accounts().recheck();
      assertThat(node.people(held))
          .hasSize(5)
          .allSatisfy((kind, who) -> assertThat(who.role()).isEqualTo(Role.ADMIN));

      node.advance(Duration.ofHours(2));
      node.accounts().recheck();
      assertThat(node.people(held).values()).extracting(Person::role).containsOnly(Role.VIEWER);

      node.logIn(People.login(1), password);
      assertThat(node.people(held).get("token").role()).isEqualTo(Role.ADMIN);
    }
  }

  @Test
  void credentialsWhoseOnlyRoleIsUnconfirmedAreRefusedUntilTheNextLogin(@TempDir Path state) {
    String password = People.password(1).revealText();
    Roles ops = new Roles(Map.of(Role.ADMIN, Set.of("cn=ops," + GROUPS)));
    try (AccountsFixture node = new AccountsFixture(state, anonymous(hidingGroups), ops)) {
      AccountsFixture.Held held = node.equip(People.login(1), password);
      node.advance(Duration.ofDays(1));
      node.accounts().recheck();
      node.accounts().recheck();
      assertThat(node.people(held)).isEmpty();

      node.logIn(People.login(1), password);

      assertThat(node.people(held)).containsOnlyKeys("device", "token", "cli");
    }
  }
}
