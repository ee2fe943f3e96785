package community.cloudy.services.web.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import community.cloudy.services.spi.People.AccountId;
import community.cloudy.services.spi.People.Visitor;
import community.cloudy.services.spi.settings.GroupName;
import community.cloudy.services.spi.settings.PersonName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AllowedTest {
  private static Allowed allowed(String group) {
    return new Allowed(List.of(), List.of(new GroupName(group)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"Admin", "cn = friends, dc=org", "2.5.4.3=friends"})
  void takesRolesAndDistinguishedNames(String group) {
    assertThat(allowed(group).groups()).hasSize(1);
  }

  private static Visitor person(String login, String... groups) {
    return new Visitor(
        login, "", Set.of(groups), Instant.EPOCH, new AccountId("", true, Set.of(), Set.of()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"guest", "viewer", "operator", "admin"})
  void peopleAndGuestsAreTheHouseholdAndNoTenant(String role) {
    for (Allowed rule : List.of(new Allowed(List.of(), List.of()), allowed("guest"))) {
      assertThat(rule.admits(person("anna", role))).isTrue();
      assertThat(rule.admits(person("pau", "tenant"))).isFalse();
    }
  }

  @Test
  void onATenantsSiteThatTenantCountsAmongThePeopleAndNoOther() {
    Optional<String> paus = Optional.of("pau");
    for (Allowed rule : List.of(Allowed.HOUSEHOLD, allowed("guest"))) {
      assertThat(rule.admits(person("pau", "tenant"), paus)).isTrue();
      assertThat(rule.admits(person("anna", "guest"), paus)).isTrue();
      assertThat(rule.admits(person("joan", "tenant"), paus)).isFalse();
    }
    assertThat(allowed("admin").admits(person("pau", "tenant"), paus)).isFalse();
  }

  @Test
  void aTenantGetsInByNameByRoleOrByAGroupOfTheDirectory() {
    Visitor pau = person("pau", "tenant", "cn=choir,dc=org");

    assertThat(new Allowed(List.of(new PersonName("pau")), List.of()).admits(pau)).isTrue();
    assertThat(allowed("tenant").admits(pau)).isTrue();
    assertThat(allowed("cn=choir,dc=org").admits(pau)).isTrue();
    assertThat(allowed("viewer").admits(pau)).isFalse();
    assertThat(allowed("tenant").admits(person("anna", "guest"))).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "friends", "cn=friends,groups"})
  void refusesWhatNobodyCanBeIn(String group) {
    assertThatIllegalArgumentException().isThrownBy(() -> allowed(group));
  }

  @Test
  void anLdapGroupAdmitsItsMembersInAnySpellingAndNobodyElse() {
    Allowed choir = new Allowed(List.of(), List.of(new GroupName("cn=choir,o=valley")));
    assertThat(List.of("CN=Choir, o=valley", "cn=band,o=valley", "admin"))
        .map(
            group ->
                choir.admits(
                    new Visitor(
                        "ana",
                        "Ana",
                        Set.of(group),
                        Instant.EPOCH,
                        new AccountId("", true, Set.of(), Set.of()))))
        .containsExactly(true, false, false);
  }
}
