package community.cloudy.agent.health;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.agent.Slapd;
import community.cloudy.agent.config.AuthConfig;
import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.auth.ldap.Directory;
import community.cloudy.services.spi.BreaksSubject;
import community.cloudy.services.spi.StopsProbe;
import community.cloudy.services.spi.Subject.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Probes a real slapd at which nobody logs in. */
final class DirectoryProbeIT {
  @TempDir private Path folder;
  private long nanos;

  private Directory open(Slapd slapd, String keys) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("cloudy.yaml"),
            "auth: {roles: {guest: ['*']}, ldap: {servers: ['ldap://127.0.0.1:%d'], allow_plain: true, %s}}"
                .formatted(slapd.port(), keys));
    AuthConfig auth = new ConfigFiles(Optional.of(file), List.of()).load().auth();
    return Directory.open(auth.ldap().orElseThrow(), auth.roles(), InstantSource.system());
  }

  private Slapd slapd() throws Exception {
    return Slapd.start(Files.createDirectory(folder.resolve("ldap")));
  }

  private static String code(DirectoryProbe probe) {
    return probe.check().findings().get(0).code();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ", user_dn: 'uid={user},dc=example,dc=org'"})
  @BreaksSubject(Kind.DIRECTORY)
  @StopsProbe(Kind.DIRECTORY)
  void aServerIsOkOnlyWhileItIsSeenToAnswer(String more) throws Exception {
    try (Slapd slapd = slapd();
        Directory directory = open(slapd, "base: 'dc=example,dc=org'" + more)) {
      DirectoryProbe probe = new DirectoryProbe(directory, InstantSource.system(), () -> nanos);
      assertThat(code(probe)).isEqualTo("ldap-unused");
      probe.probeDue();
      assertThat(code(probe)).isEqualTo("ldap-answered");

      nanos += TimeUnit.HOURS.toNanos(1);
      assertThat(code(probe)).isEqualTo("probe-stale");

      slapd.kill();
      probe.probeDue();
      assertThat(code(probe)).isEqualTo("ldap-failing");
    }
  }

  @Test
  void aBaseThatIsGoneFailsAlthoughTheServerAnswers() throws Exception {
    try (Slapd slapd = slapd();
        Directory directory = open(slapd, "base: 'ou=gone,dc=example,dc=org'")) {
      DirectoryProbe probe = new DirectoryProbe(directory, InstantSource.system(), () -> nanos);
      probe.probeDue();
      assertThat(code(probe)).isEqualTo("ldap-failing");
    }
  }

  @Test
  void aWrongBindPasswordKeepsFailingAndIsTriedOnceAnHour() throws Exception {
    Path password = Files.writeString(Files.createTempFile(folder, "password", ""), "old");
    try (Slapd slapd = slapd();
        Directory directory =
            open(
                slapd,
                "base: 'dc=example,dc=org', bind_dn: 'cn=root,dc=example,dc=org', bind_password_file: "
                    + password)) {
      DirectoryProbe probe = new DirectoryProbe(directory, InstantSource.system(), () -> nanos);
      probe.probeDue();
      List<Directory.Result> tries = new ArrayList<>();
      directory.onResult(tries::add);
      for (int i = 0; i < 60; i++) {
        nanos += TimeUnit.MINUTES.toNanos(1);
        probe.probeDue();
        assertThat(code(probe)).isEqualTo("ldap-failing");
      }
      assertThat(tries).hasSize(1);
    }
  }
}
