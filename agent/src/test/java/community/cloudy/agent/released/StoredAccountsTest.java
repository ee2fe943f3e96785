package community.cloudy.agent.released;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.agent.config.AuthConfig;
import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.agent.modules.HostPeople;
import community.cloudy.agent.people.People;
import community.cloudy.auth.Account;
import community.cloudy.auth.OneTimeCode;
import community.cloudy.auth.Person;
import community.cloudy.auth.Role;
import community.cloudy.auth.Secret;
import community.cloudy.auth.Tokens;
import community.cloudy.gossip.serf.host.Exec;
import community.cloudy.services.spi.People.Challenged;
import community.cloudy.services.spi.People.Entered;
import community.cloudy.services.spi.People.Refused;
import community.cloudy.services.spi.People.Visitor;
import community.cloudy.services.spi.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Opens the accounts and credentials that each release stored. */
final class StoredAccountsTest {
  private static final String PASSWORD = "only for this record";

  /** When no recorded token had expired. */
  private static final Instant THEN = Instant.parse("2026-01-01T00:00:00Z");

  @TempDir private Path folder;

  @ParameterizedTest
  @MethodSource("community.cloudy.agent.released.Releases#nodes")
  void everybodyKeepsTheirLoginAndCredentials(Path release) throws Exception {
    Exec.run("tar", "-xzf", release.resolve("left.tar.gz").toString(), "-C", folder.toString());
    Path file = Files.writeString(folder.resolve("cloudy.yaml"), "auth: {}\n");
    AuthConfig config = new ConfigFiles(Optional.of(file), List.of()).load().auth();
    Set<List<Account>> seen = new HashSet<>();
    // The first start migrates; the second reads what that wrote.
    for (Instant now : List.of(THEN, THEN.plusSeconds(600))) {
      try (People people =
          People.open(config, folder.resolve("lib/attic/auth"), () -> now, new SecureRandom())) {
        isWhole(people, release, now);
        seen.add(people.accounts().list());
      }
    }
    assertThat(seen).hasSize(1);
  }

  private static void isWhole(People people, Path release, Instant now) throws IOException {
    HostPeople door = new HostPeople(people, Optional.empty());
    Visitor marta =
        door.visitor(((Entered) door.enter("marta", PASSWORD, "")).session()).orElseThrow();
    assertThat(marta.login()).as("the OpenID subject").isEqualTo("marta");
    assertThat(marta.isNamedBy("marta")).isTrue();
    assertThat(marta.groups()).containsExactly("operator");
    assertThat(door.enter("pau", PASSWORD, "")).isInstanceOf(Refused.class);
    Secret token = Secret.of(Files.readString(release.resolve("token")).strip());
    assertThat(
            people
                .tokens()
                .verify(token)
                .map(Tokens.Token::person)
                .flatMap(people.accounts()::current)
                .map(Person::role))
        .contains(Role.VIEWER);
    if (Files.exists(release.resolve("device.json"))) {
      String device =
          Json.read(Files.readAllBytes(release.resolve("device.json"))).path("password").asText();
      assertThat(door.device(device).map(Visitor::account)).contains(marta.account());
      String code = OneTimeCode.at(Files.readString(release.resolve("totp-key")).strip(), now);
      String ticket = ((Challenged) door.enter("nuria", PASSWORD, "")).ticket();
      assertThat(door.confirm(ticket, code, "", Optional.empty())).isInstanceOf(Entered.class);
    }
  }
}
