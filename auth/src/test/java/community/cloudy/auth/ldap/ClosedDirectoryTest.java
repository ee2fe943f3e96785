package community.cloudy.auth.ldap;

import static org.assertj.core.api.Assertions.assertThat;

import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import com.unboundid.ldap.listener.interceptor.InMemoryInterceptedSearchRequest;
import com.unboundid.ldap.listener.interceptor.InMemoryInterceptedSimpleBindRequest;
import com.unboundid.ldap.listener.interceptor.InMemoryOperationInterceptor;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.ResultCode;
import community.cloudy.auth.LoginName;
import community.cloudy.auth.Role;
import community.cloudy.auth.Secret;
import community.cloudy.auth.Verdict;
import community.cloudy.auth.ldap.LdapStep.Kind;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Directories in which nobody may look who is not known, and what the test says of them. */
final class ClosedDirectoryTest {
  private static final Secret PASSWORD = Secret.of("planted-canary-1");
  private static final UserMatch BY_DN = new UserMatch.ByDn("uid={user},dc=x");
  private static final Roles ALL = new Roles(Map.of(Role.VIEWER, Set.of("*")));
  private static final Roles GROUP = new Roles(Map.of(Role.VIEWER, Set.of("cn=ops,dc=x")));

  private InMemoryDirectoryServer server;
  private volatile long known = -1;

  @AfterEach
  void stop() {
    server.shutDown(true);
  }

  /** Starts one that answers {@code code} to who searches as nobody. */
  private Directory start(ResultCode code, UserMatch users, Roles roles) throws Exception {
    var config = new InMemoryDirectoryServerConfig("dc=x");
    config.setSchema(null);
    config.setListenerConfigs(
        new InMemoryListenerConfig("ldap", InetAddress.getLoopbackAddress(), 0, null, null, null));
    config.addInMemoryOperationInterceptor(
        new InMemoryOperationInterceptor() {
          @Override
          public void processSearchRequest(InMemoryInterceptedSearchRequest search)
              throws LDAPException {
            if (search.getConnectionID() != known) {
              throw new LDAPException(code, "said so");
            }
          }

          @Override
          public void processSimpleBindRequest(InMemoryInterceptedSimpleBindRequest bind) {
            known = bind.getRequest().getBindDN().isEmpty() ? -1 : bind.getConnectionID();
          }
        });
    server = new InMemoryDirectoryServer(config);
    server.add("dn: dc=x", "objectClass: domain", "dc: x");
    server.add(
        "dn: uid=ana,dc=x",
        "objectClass: inetOrgPerson",
        "uid: ana",
        "cn: Ana",
        "userPassword: " + PASSWORD.revealText());
    server.add("dn: cn=ops,dc=x", "objectClass: groupOfNames", "member: uid=ana,dc=x");
    server.startListening();
    LdapUrl url = new LdapUrl(false, "127.0.0.1", server.getListenPort());
    return Directory.open(
        new LdapConfig(
            List.of(url),
            "dc=x",
            users,
            Optional.empty(),
            People.PLAIN,
            Optional.empty(),
            People.LIMITS,
            0),
        roles,
        InstantSource.system());
  }

  @ParameterizedTest
  @ValueSource(ints = {32, 50, 53, 8, 1})
  void worksWhereTheNameOfTheEntryIsKnown(int code) throws Exception {
    for (Roles roles : List.of(ALL, GROUP)) {
      try (Directory directory = start(ResultCode.valueOf(code), BY_DN, roles)) {
        assertThat(directory.test("ana", Optional.empty())).allMatch(LdapStep::ok);
        assertThat(directory.test("ana", Optional.of(PASSWORD))).allMatch(LdapStep::ok);
        assertThat(directory.authenticate(new LoginName("ana"), PASSWORD))
            .isInstanceOf(Verdict.Accepted.class);
      }
      stop();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {53, 8, 1})
  void asksForAnAccountWhereItIsNot(int code) throws Exception {
    try (Directory directory = start(ResultCode.valueOf(code), UserMatch.ByFilter.UID, ALL)) {
      List<LdapStep> steps = directory.test("ana", Optional.of(PASSWORD));

      LdapStep last = steps.get(steps.size() - 1);
      assertThat(last.kind()).isEqualTo(Kind.SEARCH);
      assertThat(last.detail()).contains("said so");
      assertThat(last.remedy()).contains("bind_dn");
    }
  }

  @Test
  void sendsAWrongPasswordAwayAllTheSame() throws Exception {
    try (Directory directory = start(ResultCode.NO_SUCH_OBJECT, BY_DN, ALL)) {
      assertThat(directory.authenticate(new LoginName("ana"), Secret.of("wrong")))
          .isInstanceOf(Verdict.Refused.class);
    }
  }
}
