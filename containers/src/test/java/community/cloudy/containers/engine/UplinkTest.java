package community.cloudy.containers.engine;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.base.Message;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class UplinkTest {
  private static final String NO_NAME = "dial tcp: lookup host on 192.168.1.1:53: no such host";
  private static final String NO_DNS =
      "dial tcp: lookup host on 192.168.1.1:53: server misbehaving";
  private static final String SILENT =
      "net/http: request canceled while waiting for connection (Client.Timeout exceeded)";

  private final List<String> asked = new ArrayList<>();

  private boolean isDown(String image, String error, String secondError) {
    Message action = Message.uncoded("pull it");
    return Uplink.isDown(
        ImageReference.parse(image),
        Failures.registry(action, error),
        other -> {
          asked.add(other.registry().orElseThrow());
          throw Failures.registry(action, secondError);
        });
  }

  @Test
  void isDownIfAnotherRegistryDoesNotAnswerEither() {
    assertThat(isDown("nginx:1", NO_DNS, NO_DNS)).isTrue();
    assertThat(isDown("docker.io/library/nginx:1", NO_NAME, NO_NAME)).isTrue();
    assertThat(isDown("ghcr.io/some/app:1", SILENT, SILENT)).isTrue();

    assertThat(asked).containsExactly("ghcr.io", "ghcr.io", "docker.io");
  }

  @Test
  void isNotBlamedForAMisspeltHostOrARegistryThatIsDown() {
    assertThat(isDown("gchr.example/some/app:1", NO_NAME, "manifest unknown")).isFalse();
    assertThat(isDown("nginx:1", SILENT, "denied")).isFalse();
  }

  @Test
  void asksNobodyElseAboutAnAnswerOrANearRegistry() {
    assertThat(isDown("nginx:1", "toomanyrequests: rate limit", SILENT)).isFalse();
    assertThat(isDown("nginx:0", "manifest unknown", SILENT)).isFalse();
    for (String near :
        List.of(
            "127.0.0.1:5000", "10.1.2.3", "192.168.1.9:5000", "nas:5000", "hub.cloudy.internal")) {
      assertThat(isDown(near + "/app:1", SILENT, SILENT)).as(near).isFalse();
    }

    assertThat(asked).isEmpty();
  }
}
