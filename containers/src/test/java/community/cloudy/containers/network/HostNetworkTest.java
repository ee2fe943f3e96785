package community.cloudy.containers.network;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.gossip.serf.HostAddress;
import community.cloudy.settings.Hosts;
import community.cloudy.settings.Network;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HostNetworkTest {
  @ParameterizedTest
  @CsvSource({
    "eth0=192.168.1.50/24, 192.168.1.0/24, ''",
    "eth0=192.168.1.50/8, '', ''",
    "eth0=203.0.113.7/24 eth0=fd00::7/64, '', ''",
    "eth0=100.64.0.7/24, '', ''",
    "eth0=192.168.1.50/24 eth0=fd00:0:0:1::50/64 eth1=fd02::1/64, 192.168.1.0/24 fd00:0:0:1::/64, ''",
    "eth0=192.168.1.50/24 eth0=2001:db8::50/48, 192.168.1.0/24, ''",
    "eth0=192.168.1.50/24 eth0=10.1.2.3/24 eth0=fd00::50/64, 192.168.1.0/24, ''",
    "eth0=10.1.2.3/27 eth1=192.168.1.50/24 eth2=172.16.0.1/24, 10.1.2.0/27, eth1"
  })
  void findsTheHomeAroundAndBesideTheFirstAddress(String links, String around, String beside) {
    HostNetwork host =
        new HostNetwork(
            Stream.of(links.split(" "))
                .map(it -> it.split("[=/]"))
                .map(
                    it ->
                        new HostAddress(
                            it[0],
                            Hosts.address(it[1]),
                            Integer.parseInt(it[2]),
                            HostAddress.Use.OTHERS,
                            false))
                .toList(),
            List.of());
    InetAddress own = host.addresses().get(0).address();

    assertThat(host.homeAround(own).stream().map(Network::cidr).collect(Collectors.joining(" ")))
        .isEqualTo(around);
    assertThat(
            host.homesBeside(own).stream().map(HostAddress::link).collect(Collectors.joining(" ")))
        .isEqualTo(beside);
  }

  @Test
  void readsTheGatewaysOfBothRoutingTables() throws Exception {
    String any = "0".repeat(32) + " 00 ";
    assertThat(
            HostNetwork.nextHops(
                List.of(
                    "Iface\tDestination\tGateway \tFlags",
                    "eth0\t00000000\t0101A8C0\t0003",
                    "eth0\t0001A8C0\t00000000\t0001",
                    any
                        + any
                        + "fd000000000000000000000000000001 00000400 00000001 00000000 00000003     eth0")))
        .containsExactly(Hosts.address("192.168.1.1"), Hosts.address("fd00::1"));
  }
}
