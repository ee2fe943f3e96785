package community.cloudy.auth.ldap;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.auth.LoginName;
import community.cloudy.auth.Role;
import community.cloudy.auth.Secret;
import community.cloudy.auth.Verdict;
import community.cloudy.auth.ldap.LdapStep.Kind;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A directory in which the groups know their members, and one entry that names its group. */
@Tag("every-day")
final class GroupsIT {
  private static final Secret PASSWORD = Secret.of("planted-canary-5");
  private static final Roles EVERYBODY = new Roles(Map.of(Role.VIEWER, Set.of("*")));

  @TempDir private static Path folder;
  private static Slapd slapd;

  @BeforeAll
  static void start() throws Exception {
    Slapd.needed();
    Path certificate =
        Certificates.authority(folder.resolve("ca")).sign("server", "IP:127.0.0.1", 30);
    slapd = Slapd.start(folder.resolve("slapd"), certificate, ldif());
  }

  @AfterAll
  static void stop() {
    if (slapd != null) {
      slapd.close();
    }
  }

  private static String ldif() {
    StringBuilder ldif =
        new StringBuilder(
            """
            dn: dc=example,dc=org
            objectClass: dcObject
            objectClass: organization
            dc: example
            o: example

            dn: ou=groups,dc=example,dc=org
            objectClass: organizationalUnit
            ou: groups

            dn: cn=choir,ou=groups,dc=example,dc=org
            objectClass: groupOfNames
            cn: choir
            member: uid=pep,dc=example,dc=org

            dn: cn=veïns,ou=groups,dc=example,dc=org
            objectClass: groupOfUniqueNames
            cn: veïns
            uniqueMember: uid=mar,dc=example,dc=org

            dn: cn=walkers,ou=groups,dc=example,dc=org
            objectClass: posixGroup
            cn: walkers
            gidNumber: 1200
            memberUid: roc

            dn: uid=pau,dc=example,dc=org
            objectClass: account
            objectClass: posixAccount
            uid: pau
            cn: pau
            uidNumber: 2000
            gidNumber: 1200
            homeDirectory: /home/pau
            userPassword: planted-canary-5

            dn: cn=all,ou=groups,dc=example,dc=org
            objectClass: groupOfNames
            cn: all
            member: cn=choir,ou=groups,dc=example,dc=org
            member: cn=veïns,ou=groups,dc=example,dc=org
            member: cn=walkers,ou=groups,dc=example,dc=org

            """);
    for (String login : List.of("lia", "pep", "mar", "roc")) {
      ldif.append(
          """
          dn: uid=%1$s,dc=example,dc=org
          objectClass: inetOrgPerson
          uid: %1$s
          cn: %1$s
          sn: %1$s
          userPassword: %2$s
          %3$s

          """
              .formatted(
                  login,
                  PASSWORD.revealText(),
                  login.equals("lia")
                      ? "memberOf: cn=choir,ou=groups,dc=example,dc=org"
                      : "description: x"));
    }
    return ldif.toString();
  }

  private static Directory open(Optional<String> groupBase) {
    LdapConfig config =
        new LdapConfig(
            List.of(slapd.url()),
            People.BASE,
            UserMatch.ByFilter.UID,
            Optional.empty(),
            People.PLAIN,
            groupBase,
            People.LIMITS,
            7);
    return Directory.open(config, EVERYBODY, InstantSource.system());
  }

  private static Set<String> units(Directory directory, String login) {
    Verdict verdict = directory.authenticate(new LoginName(login), PASSWORD);
    assertThat(verdict).isInstanceOf(Verdict.Accepted.class);
    return ((Verdict.Accepted) verdict).entry().state().names();
  }

  private static List<String> steps(Directory directory, String login) {
    return directory.test(login, Optional.of(PASSWORD)).stream()
        .filter(step -> step.kind() != Kind.SEARCH)
        .map(step -> step.kind() + " " + step.detail())
        .toList();
  }

  @Test
  void tellsTheSameOfAMemberAsOfAnEntryThatNamesItsGroup() {
    try (Directory directory = open(Optional.empty())) {
      assertThat(units(directory, "pep"))
          .isEqualTo(units(directory, "lia"))
          .containsExactlyInAnyOrder(
              People.BASE, "cn=choir,ou=groups," + People.BASE, "cn=all,ou=groups," + People.BASE);
      assertThat(steps(directory, "pep"))
          .isEqualTo(steps(directory, "lia"))
          .contains("GROUPS 2 groups", "ROLE viewer");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"mar:veïns", "roc:walkers", "pau:walkers"})
  void knowsEveryWayToHoldMembersThoughNoRoleAsksForAGroup(String member) {
    String[] parts = member.split(":", 2);
    try (Directory directory = open(Optional.empty())) {
      assertThat(units(directory, parts[0]))
          .contains(
              "cn=" + parts[1] + ",ou=groups," + People.BASE, "cn=all,ou=groups," + People.BASE);
    }
  }

  @Test
  void letsEverybodyInWhereGroupsCannotBeSearched() {
    try (Directory directory = open(Optional.of("ou=nowhere," + People.BASE))) {
      assertThat(units(directory, "pep")).containsExactly(People.BASE);
      assertThat(units(directory, "lia")).contains("cn=choir,ou=groups," + People.BASE);
    }
  }
}
