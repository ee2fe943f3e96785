package community.cloudy.agent.community;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.containers.network.HostNetwork;
import community.cloudy.gossip.serf.HostAddress;
import community.cloudy.settings.Hosts;
import community.cloudy.settings.Network;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Lists and their filter; nothing is dialled. */
final class NodeAddressTest {
  private static final List<HostAddress> LINKS =
      List.of(
          new HostAddress("eth0", Hosts.address("192.168.1.50"), 24, HostAddress.Use.OTHERS, true),
          new HostAddress(
              "docker0", Hosts.address("172.17.0.1"), 16, HostAddress.Use.CONTAINERS, false));

  private static Stream<String> allowed(String... networks) {
    AddressFilter filter =
        new AddressFilter(
            Stream.of(networks).map(Network::parse).toList(), new HostNetwork(LINKS, List.of()));
    return Stream.of(
            "127.0.0.1 ::1 0.0.0.0 169.254.1.1 fe80::1 224.0.0.1 172.17.0.2",
            "192.168.1.51 10.1.2.3 fd00::1 203.0.113.1")
        .flatMap(it -> Stream.of(it.split(" ", -1)))
        .filter(it -> filter.allows(Hosts.address(it)));
  }

  @Test
  void onlyTheCommunitysNetworksAndTheHomeAreAllowed() {
    assertThat(allowed()).containsExactly("192.168.1.51", "10.1.2.3", "fd00::1");
    assertThat(allowed("203.0.113.0/24")).containsExactly("192.168.1.51", "203.0.113.1");
    assertThat(allowed("0.0.0.0/0", "::/0"))
        .containsExactly("192.168.1.51", "10.1.2.3", "fd00::1", "203.0.113.1");
  }

  @Test
  void aLongListKeepsItsFirstAddresses() {
    List<NodeAddress> all =
        IntStream.range(0, 20)
            .mapToObj(
                it ->
                    new NodeAddress(
                        Hosts.address("fd00:1111:2222:3333:4444:5555:6666:" + it), 65535, 65534))
            .toList();

    assertThat(NodeAddress.write(all)).hasSizeLessThanOrEqualTo(200);
    assertThat(NodeAddress.read(NodeAddress.write(all))).isEqualTo(all.subList(0, 4));
    assertThat(NodeAddress.read("10.0.0.1 1 2,".repeat(19))).hasSize(6);
  }

  @Test
  void unreadableEntriesAreLeftOut() {
    assertThat(
            NodeAddress.read(
                ",localhost 1 2,10.0.0.1 0 2,10.0.0.1 1 65536,10.0.0.1 x,10.0.0.2 1 2 later"))
        .containsExactly(new NodeAddress(Hosts.address("10.0.0.2"), 1, 2));
  }
}
