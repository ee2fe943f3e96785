package community.cloudy.agent.people;

import static community.cloudy.agent.people.AccountsRig.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.auth.Account;
import community.cloudy.auth.AuditEntry;
import community.cloudy.auth.LoginResult;
import community.cloudy.auth.Person;
import community.cloudy.auth.Role;
import community.cloudy.auth.Secret;
import community.cloudy.services.spi.People.Visitor;
import community.cloudy.services.spi.settings.PersonName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LocalAccountsTest {
  @TempDir private Path folder;
  private AccountsRig node;
  private AccountsRig.Held maria;

  @BeforeEach
  void start() throws IOException {
    node = new AccountsRig(folder, "");
    node.accounts.add("anna", Role.ADMIN, PASSWORD);
    node.accounts.add("maria", Role.ADMIN, PASSWORD);
    maria = node.equip("maria");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private Secret resetCode() {
    return node.people.invites().create("maria", Optional.empty(), "anna").code();
  }

  private void isDead(Secret code) {
    assertThatThrownBy(() -> node.people.welcome(code, "maria", PASSWORD))
        .hasMessageContaining("invitation is not known");
  }

  @Test
  void aNamesakeGetsNothingOfARemovedAccount() throws IOException {
    String id = node.visitor("maria").account().id();
    String portable = node.door.portable("maria");
    node.addCodes(maria.person());
    Secret code = resetCode();
    node.accounts.remove("Maria");
    node.close();
    node = new AccountsRig(folder, "");

    node.accounts.add("maria", Role.ADMIN, PASSWORD);

    Visitor namesake = node.visitor("maria");
    assertThat(namesake.login()).isEqualTo("maria-2");
    assertThat(namesake.account().id()).isNotEqualTo(id);
    assertThat(List.of("maria", portable, node.door.reference(node.door.display("maria"))))
        .noneMatch(namesake::isNamedBy);
    assertThat(node.door.reference("Maria")).matches(namesake::isNamedBy);
    assertThat(node.working(maria)).isEmpty();
    isDead(code);
    assertThatThrownBy(() -> node.accounts.add("maria", Role.GUEST, PASSWORD))
        .hasMessageContaining("that user already exists");
  }

  @Test
  void aFriendStaysOneAfterARestartAndMustBeAGuest() throws IOException {
    node.accounts.add("quim", Role.GUEST, PASSWORD);
    node.accounts.setFriend("quim", true);
    node.close();
    node = new AccountsRig(folder, "");

    assertThat(node.visitor("quim").groups()).containsExactly("friend");
    assertThatThrownBy(() -> node.accounts.setFriend("anna", true)).hasMessageContaining("guest");
  }

  @Test
  void guestsOfAnEarlierReleaseKeepTheirAccessAndAreListedUntilAnAdminDecides() throws IOException {
    node.people.users().add("avia", Role.GUEST, PASSWORD);
    node.people.users().add("quim", Role.GUEST, PASSWORD);
    node.people.welcome(node.invitation(), "neus", PASSWORD);
    node.accounts.setRole("maria", Role.GUEST);
    AccountsRig.Held avia = node.equip("avia");
    assertThat(unconfirmed()).containsExactly("avia", "quim");
    assertThat(node.visitor("quim").groups()).containsExactly("guest");

    node.accounts.setFriend("avia", false);
    node.accounts.setFriend("quim", true);

    assertThat(node.working(avia)).contains("session");
    node.close();
    node = new AccountsRig(folder, "");
    assertThat(unconfirmed()).isEmpty();
    assertThat(node.accounts.list())
        .filteredOn(node.accounts.family()::includes)
        .map(Account::login)
        .containsExactly("anna", "avia", "maria", "neus");
  }

  private List<String> unconfirmed() {
    return node.accounts.list().stream()
        .filter(node.accounts.family()::isUnconfirmed)
        .map(Account::login)
        .toList();
  }

  @Test
  void aLoginInARuleIsUnknownUntilAnAdminAddsItsAccount() {
    List<String> rule =
        List.of("puig", node.door.portable("puig"), "maria", "afar+id." + "1".repeat(24));
    assertThat(rule.stream().flatMap(it -> node.door.unknownLogin(it).stream()))
        .containsExactly("puig", "puig");

    node.accounts.add("Puig", Role.GUEST, PASSWORD);

    assertThat(rule).map(node.door::unknownLogin).containsOnly(Optional.empty());
  }

  @Test
  void aNewcomerCannotChooseANameThatIsOrWasTaken() {
    node.accounts.remove("maria");
    Secret code = node.invitation();
    for (String name : List.of("maria", "MARIA", "anna", "root", "daemon")) {
      assertThatThrownBy(() -> node.people.welcome(code, name, PASSWORD))
          .hasMessageContaining("somebody else's");
    }
    node.people.welcome(code, " Neus", PASSWORD);
    assertThat(node.visitor("neus").groups()).containsExactly("guest");
  }

  @Test
  void anUpgradeReservesTheNamesThatTheAuditLogSaysWereRemoved() throws IOException {
    node.people
        .audit()
        .record(maria.person(), "socket", "user.remove", "pau", AuditEntry.Outcome.DONE, "");
    node.close();
    Files.delete(folder.resolve("auth/accounts"));
    node = new AccountsRig(folder, "");

    assertThat(node.accounts.add("pau", Role.GUEST, PASSWORD).login()).isEqualTo("pau-2");
    assertThat(node.working(maria)).hasSize(5);
  }

  @Test
  void aPortableNameMeansNobodyElsewhereAndTheSamePersonAtHome(@TempDir Path other)
      throws IOException {
    Map<String, String> portable =
        Map.of("maria", node.door.portable("maria"), "pau", node.door.portable("pau"));
    node.accounts.add("pau", Role.GUEST, PASSWORD);
    try (AccountsRig neighbour = new AccountsRig(other, "")) {
      portable.forEach(
          (name, stored) -> {
            neighbour.accounts.add(name, Role.GUEST, PASSWORD);
            assertThat(neighbour.visitor(name).isNamedBy(stored)).isFalse();
            assertThat(node.visitor(name).isNamedBy(neighbour.door.portable(stored))).isTrue();
            assertThat(node.door.display(stored)).isEqualTo(name);
          });
    }
    String longest = node.door.portable("ñ".repeat(64));
    assertThat(new PersonName(longest).text()).isEqualTo(longest);
  }

  @Test
  void aNewPasswordEndsLoginsAndResetCodes() {
    Secret code = resetCode();
    node.addCodes(maria.person());
    Secret ticket = ((LoginResult.Challenged) node.logIn("maria")).ticket();

    node.accounts.passwd("maria", Secret.of("another password"));

    assertThat(node.working(maria)).containsExactly("token", "device", "invitation");
    assertThat(node.people.signIn().byCode(ticket, "000000", "test").toString())
        .contains("Type your password again");
    isDead(code);
  }

  @Test
  void aLockEndsWhatWasIssuedAndSuspendsWhatIsHeld() {
    Secret forAnna =
        node.people
            .devices()
            .create(((LoginResult.Accepted) node.logIn("anna")).person(), "tv", "maria");
    List<String> withdrawn = new ArrayList<>();
    node.accounts.noteIssued("maria", () -> withdrawn.add("node invitation"));

    node.accounts.lock("maria");
    assertThat(node.working(maria)).isEmpty();
    node.accounts.unlock("maria");

    assertThat(node.working(maria)).containsExactly("token", "cli", "device");
    assertThat(node.door.device(forAnna.revealText())).isEmpty();
    assertThat(withdrawn).hasSize(1);
  }

  @Test
  void anotherRoleLowersTokensAndNeverRaisesThem() {
    node.accounts.setRole("maria", Role.GUEST);
    assertThat(node.working(maria)).containsExactly("token", "device");
    assertThat(node.door.device(maria.device().revealText()).orElseThrow().groups())
        .containsExactly("guest");
    assertThatThrownBy(() -> node.accounts.setRole("anna", Role.VIEWER))
        .hasMessageContaining("last admin");

    Secret code = resetCode();
    node.accounts.setRole("maria", Role.ADMIN);
    assertThat(node.byToken(maria.token()).map(Person::role)).contains(Role.GUEST);
    isDead(code);
  }
}
