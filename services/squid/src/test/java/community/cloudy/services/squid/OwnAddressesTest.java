package community.cloudy.services.squid;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.gossip.serf.HostAddress;
import community.cloudy.settings.Hosts;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class OwnAddressesTest {
  private static OwnAddresses with(String link, String address) throws UnknownHostException {
    return new OwnAddresses(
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

  private static HostAddress link(String name, String address, int prefix) {
    HostAddress.Use use = name.startsWith("eth") ? HostAddress.Use.OTHERS : HostAddress.Use.TUNNEL;
    return new HostAddress(name, Hosts.address(address), prefix, use, false);
  }

  @Test
  void theSubnetsOfAllLinksAreHomesButForTheNodesOnTheCommunitysLink() {
    InetAddress mesh = Hosts.address("10.50.0.4");
    OwnAddresses own =
        new OwnAddresses(
            List.of(
                link("eth0", "10.50.0.4", 24),
                link("eth1", "10.0.0.255", 24),
                link("eth1", "2001:db8:1:1::", 128),
                link("eth2", "198.51.100.7", 24),
                link("tailscale0", "100.64.0.0", 32)));

    assertThat(
            own.homes(mesh, mesh, List.of(Hosts.address("10.50.0.5"), Hosts.address("10.0.0.9"))))
        .containsExactly(
            "10.0.0.0-10.0.0.254",
            "10.50.0.0-10.50.0.3",
            "10.50.0.6-10.50.0.255",
            "100.64.0.1-100.127.255.255",
            "2001:db8:1:1:0:0:0:1-2001:db8:1:1:ffff:ffff:ffff:ffff");
  }

  @Test
  void theOuterAddressOfTheRouterIsAtHomeUnlessItIsANeighboursTunnel() {
    OwnAddresses own = new OwnAddresses(List.of(link("eth0", "192.168.1.50", 24)));
    InetAddress inner = Hosts.address("192.168.1.50");
    InetAddress outer = Hosts.address("10.50.0.4");

    assertThat(own.homes(outer, inner, List.of())).containsExactly("10.50.0.4");
    assertThat(own.homes(outer, inner, List.of(outer))).isEmpty();
  }
}
