package community.cloudy.agent.peers;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.agent.peers.ReachProtocol.Report;
import community.cloudy.settings.Hosts;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class HousemateReportTest {
  @Test
  void aHousemateDoesNotOutvoteTheOutside() {
    InetAddress router = Hosts.address("10.1.0.22");
    Report hub = new Report("hub", router, Set.of());
    Report shed = new Report("shed", Hosts.address("192.168.1.52"), Set.of(NetworkPort.udp(7946)));
    Map<String, InetAddress> announced = Map.of("hub", Hosts.address("10.1.0.1"), "shed", router);

    assertThat(
            ReachCheck.fromOutside(
                List.of(shed, hub), it -> Optional.ofNullable(announced.get(it))))
        .containsExactly(hub);
  }
}
