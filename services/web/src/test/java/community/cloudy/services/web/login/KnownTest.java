package community.cloudy.services.web.login;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.services.spi.People.AccountId;
import community.cloudy.services.spi.People.Visitor;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class KnownTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "cloudy-admin",
        "Cloudy-Operator",
        "clóudy-admin",
        "x\\,cloudy-admin",
        "x|cloudy-guest"
      })
  void noLdapGroupPosesAsARole(String name) {
    Set<String> groups = Set.of("viewer", "cn=cloudy-choir,o=x", "cn=" + name + ",o=x");
    AccountId id = new AccountId("", false, Set.of(), Set.of());

    assertThat(new Known(new Visitor("ana", "", groups, Instant.EPOCH, id), "attic").groups())
        .containsExactly("cloudy-choir", "cloudy-viewer");
  }
}
