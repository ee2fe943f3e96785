package community.cloudy.containers.apps;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.gossip.serf.host.Ports;
import org.junit.jupiter.api.Test;

class FreePortsTest {
  @Test
  void aChosenPortIsTakenForOthersUntilItsReservationEnds() {
    int port = Ports.free();
    try (FreePorts other = new FreePorts(any -> false)) {
      try (FreePorts first = new FreePorts(any -> false)) {
        assertThat(first.test(port)).isTrue();
        assertThat(first.test(port)).isTrue();
        assertThat(other.isAvailable(port)).isFalse();
        assertThat(other.test(port)).isFalse();
      }
      assertThat(other.test(port)).isTrue();
    }
  }

  @Test
  void thePortOfAStoppedStackIsTaken() {
    int port = Ports.free();
    try (FreePorts ports = new FreePorts(it -> it == port)) {
      assertThat(ports.test(port)).isFalse();
    }
  }
}
