package community.cloudy.agent.people;

import static community.cloudy.agent.people.AccountsRig.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.auth.LoginResult;
import community.cloudy.auth.Role;
import community.cloudy.auth.Secret;
import community.cloudy.services.spi.People.Entered;
import community.cloudy.services.spi.People.Known;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class WrittenNamesTest {
  private static final List<String> SPELLINGS =
      List.of("Núria Puig", "Nu\u0301ria Puig", " NÚRIA  PUIG ", "nuria\u00a0puig", "nuria-puig");

  @TempDir private Path folder;
  private AccountsRig node;

  @BeforeEach
  void start() throws Exception {
    node = new AccountsRig(folder, "", InstantSource.fixed(Instant.now()));
    node.accounts.add("nuria-puig", Role.GUEST, PASSWORD);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void everySpellingLogsInHereAndAtAStandby() throws Exception {
    try (AccountsRig standby = new AccountsRig(folder.resolve("standby"), "");
        var imported = standby.door.imported(folder.resolve("imported"))) {
      imported.replace(node.door.export(node.visitor("nuria-puig").account().ids()));
      for (String name : SPELLINGS) {
        assertThat(node.door.login(name, PASSWORD.revealText(), "")).isInstanceOf(Known.class);
        assertThat(node.visitor(name).login()).isEqualTo("nuria-puig");
        assertThat(imported.has(name)).isTrue();
        assertThat(imported.people().enter(name, PASSWORD.revealText(), ""))
            .isInstanceOf(Entered.class);
      }
    }
  }

  @Test
  void anInvitationTakesAWrittenNameUnlessItIsSomebodyElses() {
    assertThat(node.accounts.welcome(node.invitation(), "Gal·la d’Ors", PASSWORD))
        .isEqualTo("galla-dors");
    assertThatThrownBy(() -> node.accounts.welcome(node.invitation(), "Núria Puig", PASSWORD))
        .hasMessageContaining("somebody else's");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "not-"})
  void allSpellingsShareOneDelayWhetherTheAccountExistsOrNot(String prefix) {
    SPELLINGS.forEach(name -> node.door.login(prefix + name.strip(), "wrong for " + name, ""));

    assertThat(node.logIn(prefix + "Nùria Puig")).isInstanceOf(LoginResult.Throttled.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1234567890",
        "0987654321",
        "aaaaaaaaaa",
        "Qwertyuiop",
        "abcde12345",
        "Password123!",
        "contraseña2026",
        "holaholahola"
      })
  void aPasswordThatAnybodyWouldTryIsRefused(String easy) {
    assertThatThrownBy(() -> node.accounts.passwd("nuria-puig", Secret.of(easy)))
        .hasMessageContaining("easy to guess");
  }

  @ParameterizedTest
  @ValueSource(strings = {"8302957164", "my password is a goat", "%&/(·$!?¿*", "山の上の小さな白い家です"})
  void othersAreTaken(String password) {
    node.accounts.passwd("nuria-puig", Secret.of(password));

    assertThat(node.door.login("nuria-puig", password, "")).isInstanceOf(Known.class);
  }
}
