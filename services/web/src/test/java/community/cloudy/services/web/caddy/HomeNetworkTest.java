package community.cloudy.services.web.caddy;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.containers.network.HostNetwork;
import community.cloudy.gossip.serf.HostAddress;
import community.cloudy.gossip.serf.HostAddress.Use;
import community.cloudy.services.web.settings.DomainName;
import community.cloudy.services.web.settings.HomeSettings;
import community.cloudy.settings.Hosts;
import community.cloudy.settings.Network;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HomeNetworkTest {
  private static final HostNetwork BOX =
      new HostNetwork(
          List.of(
              link("eth0", "192.168.1.50", 24, Use.OTHERS),
              link("eth0", "fd00:0:0:1::50", 64, Use.OTHERS),
              link("eth0", "2001:db8::50", 64, Use.OTHERS),
              link("tailscale0", "100.64.0.5", 32, Use.TUNNEL),
              link("docker0", "172.17.0.1", 16, Use.CONTAINERS)),
          List.of(Hosts.address("192.168.1.1")));
  private static final Map<String, String> DEVICES =
      Map.of(
          "lan",
          "192.168.1.20",
          "ipv6",
          "fd00:0:0:1::20",
          "router",
          "192.168.1.1",
          "box",
          "192.168.1.50",
          "vlan",
          "192.168.2.20",
          "vpn",
          "100.99.0.7",
          "container",
          "172.17.0.2",
          "loopback",
          "127.0.0.1");

  private static HostAddress link(String name, String address, int prefix, Use use) {
    return new HostAddress(name, Hosts.address(address), prefix, use, false);
  }

  private static List<Network> ranges(String text) {
    return Stream.of(text.split(" ")).filter(it -> !it.isEmpty()).map(Network::parse).toList();
  }

  private static HomeNetwork home(String only, String extra) {
    HomeSettings settings =
        new HomeSettings(
            true, ranges(only), List.of(), ranges(extra), List.of(new DomainName("attic.vpn")));
    return HomeNetwork.of(settings, BOX, Hosts.address("192.168.1.50"), "Attic").orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "'', '', lan ipv6, true",
    "'', 192.168.2.0/24 100.64.0.0/10, lan ipv6 vlan vpn, true",
    "'', 192.168.1.1, lan ipv6 router, true",
    "192.168.0.0/16 172.16.0.0/12, '', lan vlan, true",
    "100.64.0.0/10, '', vpn, true",
    "192.168.1.20, '', lan, true",
    "192.168.2.0/24, '', vlan, false"
  })
  void admitsOnlyTheDevicesThatTheOwnerChose(
      String only, String extra, String admitted, boolean isAttached) {
    HomeNetwork home = home(only, extra);

    assertThat(DEVICES.keySet())
        .filteredOn(it -> home.holds(Hosts.address(DEVICES.get(it))))
        .containsExactlyInAnyOrder(admitted.split(" "));
    assertThat(home.isAttached()).isEqualTo(isAttached);
  }

  @ParameterizedTest
  @CsvSource({
    "lan, attic.local, attic.local",
    "lan, attic.example.org, 192.168.1.50",
    "vpn, '', 100.64.0.5",
    "vpn, 192.168.1.50, 192.168.1.50",
    "ipv6, '', [fd00:0:0:1::50]",
    "vlan, '', 192.168.1.50"
  })
  void aLinkHasAHostThatTheDeviceReaches(String device, String used, String host) {
    assertThat(
            home("", "192.168.2.0/24 100.64.0.0/10")
                .hostFor(Hosts.address(DEVICES.get(device)), used))
        .isEqualTo(host);
  }

  @Test
  void appsAreToldOnlyTheHostsThatLastAndAreInUse() {
    assertThat(home("", "").lastingHosts())
        .containsExactly(
            "192.168.1.50", "[fd00:0:0:1::50]", "attic.local", "attic.lan", "attic", "attic.vpn");
  }
}
