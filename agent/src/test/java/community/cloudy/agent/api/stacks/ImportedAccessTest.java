package community.cloudy.agent.api.stacks;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.base.Message;
import community.cloudy.containers.access.AccessRule;
import community.cloudy.services.spi.AccountReference;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ImportedAccessTest {
  private static final AccountReference MARIA = new AccountReference("maria", "1".repeat(24));
  private static final String JOAN = "joan+id." + "2".repeat(24);
  private static final AccessRule OLD =
      new AccessRule(
          AccessRule.Kind.LISTED,
          List.of("maria+id." + "3".repeat(24), JOAN),
          List.of("viewer", "cn=choir"),
          "attic",
          "ldap");

  private static ImportedAccess at(Optional<String> directory) {
    return new ImportedAccess(Optional.of(MARIA), MARIA.id()::equals, directory);
  }

  @Test
  void theImporterGetsInAndIsToldWhoDoesNot() {
    ImportedAccess access = at(Optional.empty());
    AccessRule rule = access.adapt(OLD);
    assertThat(rule.accounts()).containsExactly(MARIA.text());
    assertThat(rule.groups()).isEmpty();
    assertThat(access.notes().toString()).contains("app: joan.", "app: viewer, cn=choir.");
  }

  @Test
  void theSameDirectoryKeepsItsPeopleAndGroups() {
    AccessRule rule = at(Optional.of("ldap")).adapt(OLD);
    assertThat(rule.accounts()).containsExactly(JOAN, MARIA.text());
    assertThat(rule.groups()).containsExactly("cn=choir");
    assertThat(at(Optional.of("other")).adapt(OLD).groups()).isEmpty();
  }

  @Test
  void theNewHouseholdGainsNothingAndAPublicSiteStaysSo() {
    ImportedAccess access = at(Optional.empty());
    AccessRule household =
        new AccessRule(AccessRule.Kind.ANY_ACCOUNT, List.of(), List.of(), "attic", "");
    assertThat(access.adapt(household).kind()).isEqualTo(AccessRule.Kind.LISTED);
    assertThat(access.adapt(AccessRule.OPEN)).isEqualTo(AccessRule.OPEN);
    assertThat(access.notes())
        .extracting(Message::code)
        .containsExactly("import-dropped-household");
  }
}
