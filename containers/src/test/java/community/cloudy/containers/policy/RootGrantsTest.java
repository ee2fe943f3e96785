package community.cloudy.containers.policy;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RootGrantsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "privileged",
        "engine-socket",
        "nested",
        "cap:SYS_ADMIN",
        "cap:NEW_ONE",
        "host:pid",
        "device:/dev/sda",
        "security:seccomp:unconfined",
        "bind:/",
        "bind://etc/./cron.d/",
        "bind:/var/lib",
        "bind:/home/pi",
        "bind:/home/pi/.ssh",
        "bind:/srv/podman.sock"
      })
  void theseAreRoot(String grant) {
    assertThat(Grant.parse(grant).isRootEquivalent()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cap:NET_ADMIN",
        "host:network",
        "device:/dev/ttyUSB0",
        "device:/dev/dri",
        "memory:8g",
        "bind:/srv/media",
        "bind:/library",
        "bind:/home/pi/films",
        "bind:/run/media/pi/disk"
      })
  void theseAreNot(String grant) {
    assertThat(Grant.parse(grant).isRootEquivalent()).isFalse();
  }
}
