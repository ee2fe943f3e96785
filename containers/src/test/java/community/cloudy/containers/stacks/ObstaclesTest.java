package community.cloudy.containers.stacks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class ObstaclesTest {
  @Test
  void anAddressThatOnlyTheNodeSuppliesDoesNotTieAStackToIt() {
    StackFiles files =
        StackFiles.of("services: {}")
            .with(
                ".env",
                String.join(
                    "\n",
                    "CLOUDY_URL=http://10.0.0.2",
                    StackHooks.SUPPLIED,
                    "CLOUDY_TRUSTED_PROXIES='10.0.0.1,10.0.0.2'",
                    "CLOUDY_OIDC_ISSUER='https://attic.z/'"));

    assertThat(Obstacles.notSupplied(List.of("10.0.0.1", "10.0.0.2", "attic.z"), files))
        .containsExactly("10.0.0.2");
  }
}
