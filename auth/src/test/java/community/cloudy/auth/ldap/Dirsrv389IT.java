package community.cloudy.auth.ldap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldif.LDIFReader;
import community.cloudy.auth.LoginName;
import community.cloudy.auth.Role;
import community.cloudy.auth.Secret;
import community.cloudy.auth.Verdict;
import community.cloudy.auth.ldap.LdapConfig.Limits;
import community.cloudy.gossip.serf.host.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A real 389 Directory Server, which FreeIPA is built on, with the settings of the manual. */
final class Dirsrv389IT {
  private static final String PROGRAM = "/usr/sbin/ns-slapd";
  private static final String MANAGER = "cn=Directory Manager";
  private static final String PASSWORD = "planted-canary";
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final LdapUrl LDAP = new LdapUrl(false, "127.0.0.1", Ports.free());
  private static final LdapUrl LDAPS = new LdapUrl(true, "127.0.0.1", Ports.free());

  @TempDir private static Path folder;
  private static Path ca;
  private static Process server;

  @BeforeAll
  @Timeout(600)
  static void start() throws Exception {
    assumeTrue(Files.isExecutable(Path.of(PROGRAM)), "needs 389-ds-base");
    Certificates authority = Certificates.authority(folder.resolve("ca"));
    ca = authority.ca();
    install(authority.sign("server", "IP:127.0.0.1", 30));
    configure();
    server =
        new ProcessBuilder(PROGRAM, "-D", folder.toString(), "-i", folder + "/pid", "-d", "0")
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("output").toFile())
            .start();
    await("389 Directory Server listens")
        .atMost(Duration.ofMinutes(2))
        .ignoreException(LDAPException.class)
        .untilAsserted(() -> manager().close());
    try (LDAPConnection ldap = manager()) {
      for (Entry entry : LDIFReader.readEntries("src/test/resources/dirsrv389.ldif")) {
        ldap.add(entry);
      }
    }
  }

  private static void install(Path certificate) throws Exception {
    run(
        "openssl pkcs12 -export -name Server-Cert -passout pass:x -out server.p12 -in %s -inkey %s"
            .formatted(certificate, Certificates.key(certificate)));
    run("certutil -N -d . --empty-password");
    run("certutil -A -d . -n CA -t CT,, -i " + ca);
    run("pk12util -d . -i server.p12 -W x");
  }

  /** Fills in the package's template, because dscreate writes to the system's folders. */
  private static void configure() throws Exception {
    Path schema = Files.createDirectory(folder.resolve("schema"));
    Files.copy(Path.of("/etc/dirsrv/schema/99user.ldif"), schema.resolve("99user.ldif"));
    for (String name : List.of("certmap.conf", "slapd-collations.conf")) {
      Files.copy(Path.of("/etc/dirsrv/config", name), folder.resolve(name));
    }
    String ports =
        "%d\nnsslapd-secureport: %d\nnsslapd-security: on".formatted(LDAP.port(), LDAPS.port())
            + "\nnsslapd-listenhost: 127.0.0.1\nnsslapd-securelistenhost: 127.0.0.1";
    Files.writeString(
        folder.resolve("dse.ldif"),
        Files.readString(Path.of("/usr/share/dirsrv/data/template-dse.ldif"))
            .replace("%schema_dir%", schema.toString())
            .replaceAll("%db(_home)?_dir%", Files.createDirectory(folder.resolve("db")).toString())
            .replaceAll("%[a-z]+_dir%", folder.toString())
            .replaceAll("%ldapi_[a-z]+%", "off")
            .replace("%ldapi%", folder + "/ldapi")
            .replace("%fqdn%", "localhost")
            .replace("%ds_port%", ports)
            .replace("%ds_user%", System.getProperty("user.name"))
            .replace("%rootdn%", MANAGER)
            .replace("%ds_passwd%", Exec.run(folder, "pwdhash", "-s", "SSHA512", PASSWORD).strip())
            .replace("%ds_suffix%", People.BASE)
            .replace("%db_lib%", "bdb"));
  }

  private static void run(String command) throws Exception {
    Exec.run(folder, command.split(" ", -1));
  }

  private static LDAPConnection manager() throws LDAPException {
    return new LDAPConnection(LDAP.host(), LDAP.port(), MANAGER, PASSWORD);
  }

  @AfterAll
  static void stop() throws InterruptedException {
    if (server != null) {
      // Asked to end, it removes its semaphore from /dev/shm.
      server.destroy();
      assertThat(server.waitFor(60, TimeUnit.SECONDS)).isTrue();
    }
  }

  private static Directory open(LdapUrl url) {
    LdapConfig config =
        new LdapConfig(
            List.of(url),
            "ou=people," + People.BASE,
            UserMatch.ByFilter.UID,
            Optional.empty(),
            People.trusting(ca, !url.tls()),
            Optional.of("ou=groups," + People.BASE),
            new Limits(PATIENCE, PATIENCE, 1),
            0);
    return Directory.open(config, People.ROLES, InstantSource.system());
  }

  private static Verdict ask(LdapUrl url, String login, String password) {
    try (Directory directory = open(url)) {
      return directory.authenticate(new LoginName(login), Secret.of(password));
    }
  }

  @Test
  void admitsANestedMemberByLdapsAndStartTls() {
    for (LdapUrl url : List.of(LDAPS, LDAP)) {
      assertThat(ask(url, "eva", PASSWORD))
          .isInstanceOfSatisfying(
              Verdict.Accepted.class,
              it -> {
                assertThat(it.role()).contains(Role.ADMIN);
                assertThat(it.entry().uuids()).anyMatch(id -> id.startsWith("(nsUniqueId="));
              });
      assertThat(ask(url, "eva", "wrong")).isInstanceOf(Verdict.Refused.class);
    }
  }

  @Test
  void saysThatAnAccountIsLocked() {
    assertThat(ask(LDAPS, "locked", PASSWORD))
        .isInstanceOfSatisfying(Verdict.Refused.class, it -> assertThat(it.refusal()).isPresent());
  }

  @Test
  void saysThatATestWithoutAPasswordMayMissGroups() {
    try (Directory directory = open(LDAPS)) {
      assertThat(directory.test("pau", Optional.empty()))
          .last()
          .asString()
          .contains("viewer", "with the user's password");
      assertThat(directory.test("pau", Optional.of(Secret.of(PASSWORD))))
          .last()
          .asString()
          .contains("operator")
          .doesNotContain("with the user's password");
    }
  }
}
