package community.cloudy.services.squid;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.gossip.serf.HostAddress;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class OwnAddressesTest {
  private static OwnAddresses with(String link, String address) throws UnknownHostException {
    return OwnAddresses.of(
        List.of(
            new HostAddress(
                link, InetAddress.getByName(address), 16, HostAddress.Use.OTHERS, true)));
  }

  @Test
  void dockersDefaultNetworkIsClosedWithOrWithoutItsBridge() throws Exception {
    assertThat(with("eth0", "10.1.2.3").containers()).containsExactly("172.17.0.0/16");
    assertThat(with("docker0", "172.17.0.1").containers()).contains("172.17.0.0/16");
  }

  @Test
  void aNodeInThatNetworkExceptsOnlyItsOwnAddress() throws Exception {
    assertThat(with("eth0", "172.17.1.0").containers())
        .containsExactly("172.17.0.0-172.17.0.255", "172.17.1.1-172.17.255.255");
  }
}
