package community.cloudy.services.web.caddy;

import static community.cloudy.settings.Hosts.address;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

final class HomeNetworkTest {
  private static final InetAddress BOX = address("192.168.1.50");

  @Test
  void isTheBoxsSubnetWithoutItsRouterAndItself() throws Exception {
    List<InetAddress> except =
        HomeNetwork.gateways(
            List.of(
                "Iface\tDestination\tGateway \tFlags",
                "eth0\t00000000\t0101A8C0\t0003",
                "eth0\t0001A8C0\t00000000\t0001"));
    except.add(BOX);

    HomeNetwork home = HomeNetwork.around(BOX, 24, except).orElseThrow();

    assertThat(
            List.of(
                "192.168.1.20",
                "192.168.1.1",
                "192.168.1.50",
                "192.168.2.20",
                "172.17.0.2",
                "127.0.0.1"))
        .filteredOn(it -> home.holds(address(it)))
        .containsExactly("192.168.1.20");
    assertThat(home.origin(80)).isEqualTo("http://192.168.1.50");
  }

  @Test
  void aSubnetThatIsNotPrivateIsNoHome() {
    assertThat(HomeNetwork.around(address("203.0.113.7"), 24, List.of())).isEmpty();
    assertThat(HomeNetwork.around(address("100.64.0.7"), 24, List.of())).isEmpty();
    assertThat(HomeNetwork.around(BOX, 8, List.of())).isEmpty();
  }

  @Test
  void anIpv6AddressIsWrittenAsBrowsersDo() {
    assertThat(
            HomeNetwork.around(address("fd00:0:0:0:0:0:0:50"), 64, List.of())
                .orElseThrow()
                .origin(7500))
        .isEqualTo("http://[fd00::50]:7500");
  }
}
