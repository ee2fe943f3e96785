package community.cloudy.auth.ldap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import community.cloudy.auth.AuthException;
import community.cloudy.auth.LoginName;
import community.cloudy.auth.Role;
import community.cloudy.auth.Secret;
import community.cloudy.auth.Verdict;
import community.cloudy.auth.ldap.LdapStep.Kind;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.gossip.serf.host.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real servers with good and bad certificates. */
final class TlsIT {
  private static final Secret PASSWORD = Secret.of("planted-canary");
  private static final String LDIF =
      """
      dn: dc=example,dc=org
      objectClass: dcObject
      objectClass: organization
      dc: example
      o: x

      dn: uid=maria,dc=example,dc=org
      objectClass: inetOrgPerson
      uid: maria
      cn: Maria
      sn: Puig
      userPassword: planted-canary

      """;

  @TempDir private static Path folder;
  private static Certificates ours;
  private static Certificates foreign;
  private static Slapd good;
  private static Slapd named;
  private static Slapd otherHost;
  private static Slapd expired;
  private static Slapd stranger;

  @BeforeAll
  static void start() throws Exception {
    Slapd.needed();
    ours = Certificates.authority(folder.resolve("ours"));
    foreign = Certificates.authority(folder.resolve("foreign"));
    good = slapd("good", ours.sign("good", "IP:127.0.0.1", 30));
    named = slapd("named", ours.sign("named", "DNS:localhost", 30));
    otherHost = slapd("other", ours.sign("other", "DNS:ldap.example.org,IP:127.0.0.2", 30));
    expired = slapd("expired", ours.sign("expired", "IP:127.0.0.1", -1));
    stranger = slapd("stranger", foreign.sign("stranger", "IP:127.0.0.1", 30));
  }

  @AfterAll
  static void stop() {
    for (Slapd slapd : new Slapd[] {good, named, otherHost, expired, stranger}) {
      if (slapd != null) {
        slapd.close();
      }
    }
  }

  private static Slapd slapd(String name, Path certificate) throws Exception {
    return Slapd.start(folder.resolve("slapd-" + name), certificate, LDIF);
  }

  private static LdapConfig config(LdapConfig.Security security, LdapUrl url) {
    return People.config(
        security, new UserMatch.ByDn("uid={user}," + People.BASE), Optional.empty(), url);
  }

  private static Verdict ask(LdapConfig config) {
    Roles all = new Roles(java.util.Map.of(Role.VIEWER, java.util.Set.of("*")));
    try (Directory directory = Directory.open(config, all, InstantSource.system())) {
      return directory.authenticate(new LoginName("maria"), PASSWORD);
    }
  }

  private static void refused(Slapd slapd, String reason) throws Exception {
    LdapConfig.Security trusting = People.trusting(ours.ca(), true);
    for (LdapUrl url : List.of(slapd.url(), slapd.tlsUrl())) {
      Verdict verdict = ask(config(trusting, url));
      assertThat(verdict).as(url.toString()).isInstanceOf(Verdict.Unreachable.class);
      assertThat(((Verdict.Unreachable) verdict).reason().toString()).contains(reason);
    }
    assertThat(slapd.log(0)).as("nobody's password").noneMatch(line -> line.contains("BIND dn"));
  }

  @Test
  void acceptsACertificateOfOurAuthorityForThisHost() {
    LdapConfig.Security trusting = People.trusting(ours.ca(), true);

    assertThat(ask(config(trusting, good.tlsUrl()))).isInstanceOf(Verdict.Accepted.class);
    assertThat(ask(config(trusting, good.url()))).isInstanceOf(Verdict.Accepted.class);
  }

  @Test
  void makesOneHandshakeBecauseServersRefuseASecond() throws Exception {
    LdapUrl url = new LdapUrl(true, "127.0.0.1", Ports.free());
    Path output = folder.resolve("s_server.log");
    String command =
        "openssl s_server -tls1_2 -msg -naccept 1 -cert good.pem -key good.key -accept 127.0.0.1:"
            + url.port();
    Process openssl =
        new ProcessBuilder(command.split(" "))
            .directory(folder.resolve("ours").toFile())
            .redirectOutput(output.toFile())
            .start();
    InstantSource clock = InstantSource.system();
    try (LdapServer server =
        new LdapServer(url, config(People.trusting(ours.ca(), false), url), clock)) {
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> Files.readString(output).contains("ACCEPT"));

      server.connect(new Steps("openssl", clock)).close();

      await().atMost(Duration.ofMinutes(1)).until(() -> !openssl.isAlive());
      assertThat(output).content().containsOnlyOnce("ClientHello");
    } finally {
      openssl.destroyForcibly().waitFor();
    }
  }

  @Test
  void checksTheNameThatWasAskedForNotTheAddressItHas() throws Exception {
    LdapConfig.Security trusting = People.trusting(ours.ca(), true);
    LdapUrl tls = new LdapUrl(true, "localhost", named.tlsUrl().port());
    LdapUrl startTls = new LdapUrl(false, "localhost", named.url().port());

    assertThat(ask(config(trusting, tls))).isInstanceOf(Verdict.Accepted.class);
    assertThat(ask(config(trusting, startTls))).isInstanceOf(Verdict.Accepted.class);
    assertThat(ask(config(trusting, named.tlsUrl()))).isInstanceOf(Verdict.Unreachable.class);
    assertThat(ask(config(trusting, named.url()))).isInstanceOf(Verdict.Unreachable.class);
  }

  @Test
  void encryptsBeforeThePasswordIsSent() throws Exception {
    long before = good.logLines();
    ask(config(People.trusting(ours.ca(), true), good.url()));

    List<String> log = good.log(before);
    assertThat(log).anyMatch(line -> line.contains("TLS established"));
    assertThat(log).noneMatch(line -> line.contains("BIND") && line.endsWith("ssf=0"));
  }

  @Test
  void refusesACertificateForAnotherHost() throws Exception {
    refused(otherHost, "for another host");
  }

  @Test
  void refusesACertificateOfAnotherAuthority() throws Exception {
    refused(stranger, "not signed by a trusted authority");
  }

  @Test
  void refusesAnExpiredCertificate() throws Exception {
    refused(expired, "has expired");
  }

  @Test
  void trustsJavasOwnAuthoritiesUnlessTold() {
    LdapConfig.Security strict = new LdapConfig.Security(false, false, Optional.empty());

    Verdict verdict = ask(config(strict, good.tlsUrl()));
    assertThat(((Verdict.Unreachable) verdict).remedy().toString()).contains("ca_file");
  }

  @Test
  void saysWhenTlsIsSpokenToAPortWithoutIt() {
    LdapUrl wrong = new LdapUrl(true, "127.0.0.1", good.url().port());
    try (Directory directory =
        Directory.open(
            config(People.trusting(ours.ca(), false), wrong),
            People.ROLES,
            InstantSource.system())) {
      List<LdapStep> steps = directory.test("maria", Optional.empty());

      assertThat(steps).extracting(LdapStep::kind).containsExactly(Kind.SERVER, Kind.TLS);
      assertThat(steps.get(1).ok()).isFalse();
    }
  }

  @Test
  void readsTheFileOfAuthoritiesAgainWhenItIsRenewed() throws Exception {
    Path file = folder.resolve("renewed.pem");
    Files.copy(Certificates.authority(folder.resolve("old")).ca(), file);
    try (Directory directory =
        Directory.open(
            config(People.trusting(file, false), good.tlsUrl()),
            People.ROLES,
            InstantSource.system())) {
      assertThat(directory.check()).anyMatch(step -> !step.ok());
      Files.writeString(file, "half a file");
      assertThat(directory.check()).anyMatch(step -> !step.ok());

      Files.copy(ours.ca(), file, StandardCopyOption.REPLACE_EXISTING);

      assertThat(directory.check()).allMatch(LdapStep::ok);
    }
  }

  @Test
  void saysWhatIsWrongWithTheFileOfAuthorities() throws Exception {
    Path empty = Files.writeString(folder.resolve("empty.pem"), "");
    for (Path file : List.of(folder.resolve("missing.pem"), empty, Certificates.PROGRAM)) {
      assertThatThrownBy(() -> ask(config(People.trusting(file, false), good.tlsUrl())))
          .isInstanceOfSatisfying(
              AuthException.class, e -> assertThat(e.reason()).isEqualTo(Code.STORAGE))
          .hasMessageContaining(file.toString());
    }
  }
}
