package community.cloudy.agent.people;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.auth.OneTimeCode;
import community.cloudy.auth.Role;
import community.cloudy.auth.Secret;
import community.cloudy.services.spi.People.Challenged;
import community.cloudy.services.spi.People.Entered;
import community.cloudy.services.spi.People.Refused;
import community.cloudy.services.spi.carry.PortableAccounts;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Attic's accounts at cellar, which has a maria of its own. */
final class PortableAccountsTest {
  private static final String PASSWORD = AccountsRig.PASSWORD.revealText();

  private AccountsRig attic;
  private AccountsRig cellar;
  private PortableAccounts.Imported there;
  private Set<String> maria;

  @BeforeEach
  void open(@TempDir Path folder) throws IOException {
    attic = new AccountsRig(folder.resolve("attic"), "");
    cellar = new AccountsRig(folder.resolve("cellar"), "");
    maria = Set.of(attic.accounts.add("maria", Role.GUEST, AccountsRig.PASSWORD).id());
    attic.accounts.add("joan", Role.ADMIN, AccountsRig.PASSWORD);
    cellar.accounts.add("maria", Role.ADMIN, Secret.of("the namesake's"));
    there = cellar.door.imported(folder.resolve("imported"));
    send();
  }

  @AfterEach
  void close() {
    there.close();
    attic.close();
    cellar.close();
  }

  private void send() throws IOException {
    there.replace(attic.door.export(maria));
  }

  private String session(String password) {
    return ((Entered) there.people().enter("Maria", password, "")).session();
  }

  @Test
  void onlyTheChosenGetInAndTheirCredentialsOpenNothingElse() throws IOException {
    String device = attic.equip("maria").device().revealText();
    send();
    String session = session(PASSWORD);

    assertThat(there.people().visitor(session).orElseThrow().account().id()).isIn(maria);
    assertThat(there.people().device(device)).isPresent();
    assertThat(attic.door.export(maria)).doesNotContain("joan");
    assertThat(there.people().enter("maria", "the namesake's", "")).isInstanceOf(Refused.class);
    assertThat(cellar.door.enter("maria", PASSWORD, "")).isInstanceOf(Refused.class);
    assertThat(cellar.door.visitor(session)).isEmpty();
    assertThat(cellar.door.device(device)).isEmpty();
  }

  @Test
  void profilesGoAlongAndStoredTermsMayHaveNone() throws IOException {
    attic.accounts.profiles().begin("maria", "Maria Puig", "m@example.org");
    attic.accounts.profiles().begin("joan", "", "j@example.org");
    send();

    assertThat(there.mailboxes()).isEqualTo(Map.of("maria", "m@example.org"));
    assertThat(there.people().visitor(session(PASSWORD)).orElseThrow().name())
        .isEqualTo("Maria Puig");
    there.replace(attic.door.export(maria).replaceFirst(",\"profiles\".*", "}"));
    assertThat(there.mailboxes()).isEqualTo(Map.of("maria", ""));
  }

  @Test
  void theSecondFactorIsAskedFor() throws IOException {
    String key = OneTimeCode.newKey(new SecureRandom());
    attic
        .people
        .rules()
        .addCodes(attic.equip("maria").person(), "app", key, OneTimeCode.at(key, Instant.now()));
    send();
    String ticket = ((Challenged) there.people().enter("maria", PASSWORD, "")).ticket();

    assertThat(there.people().confirm(ticket, "none", "", Optional.empty()))
        .isInstanceOf(Refused.class);
    assertThat(
            there
                .people()
                .confirm(ticket, OneTimeCode.at(key, Instant.now()), "", Optional.empty()))
        .isInstanceOf(Entered.class);
  }

  @Test
  void aSessionOutlivesAnUpdateButNeitherANewPasswordNorALock() throws IOException {
    String first = session(PASSWORD);
    String device = attic.equip("maria").device().revealText();
    send();
    assertThat(there.people().visitor(first)).isPresent();

    attic.accounts.passwd("maria", Secret.of("another password"));
    send();
    assertThat(there.people().visitor(first)).isEmpty();

    String second = session("another password");
    attic.accounts.lock("maria");
    send();
    assertThat(there.people().visitor(second)).isEmpty();
    assertThat(there.people().device(device)).isEmpty();
  }

  @Test
  void malformedAccountsLetNobodyIn() {
    for (String text :
        List.of("null", "{", "{}", attic.door.export(maria).replace("guest", "king"))) {
      assertThatThrownBy(() -> there.replace(text)).isInstanceOf(IOException.class);
      assertThat(there.people().enter("maria", PASSWORD, "")).isNotInstanceOf(Entered.class);
    }
  }

  @Test
  void aFriendDoesNotBecomeFamilyAtTheStandby() throws IOException {
    attic.accounts.setFriend("maria", true);
    send();

    assertThat(there.accounts().get(0).groups()).containsExactly("friend");
  }
}
