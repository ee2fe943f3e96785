package community.cloudy.services.web.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import community.cloudy.services.spi.settings.GroupName;
import java.util.List;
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

  @ParameterizedTest
  @ValueSource(strings = {"", "friends", "cn=friends,groups"})
  void refusesWhatNobodyCanBeIn(String group) {
    assertThatIllegalArgumentException().isThrownBy(() -> allowed(group));
  }
}
