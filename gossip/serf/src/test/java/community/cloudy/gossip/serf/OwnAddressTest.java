package community.cloudy.gossip.serf;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.gossip.serf.HostAddress.Use;
import community.cloudy.gossip.serf.OwnAddress.Reason;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which of a host's addresses others are told. */
class OwnAddressTest {
  private static final HostAddress LAN = on("eth0", "192.168.1.10", true);
  private static final HostAddress MESH = on("wlan0", "10.1.2.3", false);
  private static final HostAddress BRIDGE = on("br-0123456789ab", "172.18.0.1", false);
  private static final HostAddress TUNNEL = on("wg0", "10.200.0.1", false);
  private static final HostAddress SIX = on("eth0", "2001:db8::1", true);
  private static final HostAddress LOOPBACK = on("lo", "127.0.0.1", false);

  private static InetAddress ip(String text) {
    try {
      return InetAddress.getByName(text);
    } catch (UnknownHostException e) {
      throw new AssertionError(e);
    }
  }

  private static HostAddress on(String link, String address, boolean outward) {
    InetAddress ip = ip(address);
    return new HostAddress(link, ip, 24, HostAddress.use(link, ip), outward);
  }

  private static OwnAddress choose(List<HostAddress> all, HostAddress... sources) {
    return chosen(all, Optional.empty(), sources).orElseThrow();
  }

  private static Optional<OwnAddress> chosen(
      List<HostAddress> all, Optional<HostAddress> present, HostAddress... sources) {
    List<InetAddress> confirmed = Stream.of(sources).map(HostAddress::address).toList();
    return OwnAddress.choose(all, confirmed, confirmed, present.map(a -> a.address()));
  }

  private static OwnAddress because(HostAddress address, Reason reason) {
    return new OwnAddress(address.address(), address.link(), reason);
  }

  @ParameterizedTest
  @CsvSource({
    "eth0, 10.1.2.3, OTHERS",
    "wlan0, 2001:db8::1, OTHERS",
    "bat0, 10.1.2.3, OTHERS",
    "br0, 192.168.1.10, OTHERS",
    "br-lan, 192.168.1.10, OTHERS",
    "br-0123456789ab, 172.18.0.1, CONTAINERS",
    "docker0, 172.17.0.1, CONTAINERS",
    "clt-0, 172.31.240.1, CONTAINERS",
    "virbr0, 192.168.122.1, CONTAINERS",
    "tun0, 10.8.0.1, TUNNEL",
    "wg0, 10.8.0.1, TUNNEL",
    "lo, 127.0.0.1, LOCAL",
    "eth0, fe80::1, LOCAL",
    "eth0, 169.254.3.4, LOCAL"
  })
  void knowsWhoCouldUseAnAddress(String link, String address, Use use) {
    assertThat(HostAddress.use(link, ip(address))).isEqualTo(use);
  }

  @Test
  void neverTellsAContainersBridge() {
    assertThat(choose(List.of(BRIDGE, LAN))).isEqualTo(because(LAN, Reason.DEFAULT_ROUTE));
    assertThat(choose(List.of(BRIDGE, LAN), BRIDGE, BRIDGE))
        .isEqualTo(because(LAN, Reason.DEFAULT_ROUTE));
    assertThat(chosen(List.of(BRIDGE, LOOPBACK), Optional.empty())).isEmpty();
  }

  @Test
  void tellsTheAddressFromWhichMostMembersAreReached() {
    List<HostAddress> all = List.of(LAN, MESH, TUNNEL);
    assertThat(choose(all, LAN, MESH, MESH)).isEqualTo(because(MESH, Reason.MEMBERS));
    assertThat(choose(all, TUNNEL)).isEqualTo(because(TUNNEL, Reason.MEMBERS));
  }

  @Test
  void aRouteDecidesButProvesNothing() {
    List<HostAddress> all = List.of(LAN, MESH);
    assertThat(OwnAddress.choose(all, List.of(LAN.address()), List.of(), Optional.empty()))
        .contains(because(LAN, Reason.DEFAULT_ROUTE));
    assertThat(OwnAddress.choose(all, List.of(MESH.address()), List.of(), Optional.empty()))
        .contains(because(MESH, Reason.LEFT_OVER));
  }

  @Test
  void aTunnelWithoutMembersIsTheLastChoice() {
    assertThat(choose(List.of(TUNNEL, MESH))).isEqualTo(because(MESH, Reason.LEFT_OVER));
    assertThat(choose(List.of(TUNNEL))).isEqualTo(because(TUNNEL, Reason.LEFT_OVER));
  }

  @Test
  void staysWhereAnotherIsNoBetter() {
    List<HostAddress> all = List.of(LAN, MESH);
    assertThat(chosen(List.of(on("eth0", "192.168.1.10", false), MESH), Optional.of(MESH)))
        .contains(because(MESH, Reason.LEFT_OVER));
    assertThat(chosen(all, Optional.of(MESH), LAN, MESH)).contains(because(MESH, Reason.MEMBERS));
    assertThat(chosen(all, Optional.of(MESH), LAN)).contains(because(LAN, Reason.MEMBERS));
  }

  @Test
  void followsANewLease() {
    HostAddress renewed = on("eth0", "192.168.1.77", true);
    assertThat(chosen(List.of(renewed, MESH), Optional.of(LAN)))
        .contains(because(renewed, Reason.DEFAULT_ROUTE));
  }

  @Test
  void prefersIpv4ForThereAreOldNodes() {
    assertThat(choose(List.of(SIX, LAN))).isEqualTo(because(LAN, Reason.DEFAULT_ROUTE));
    assertThat(choose(List.of(SIX))).isEqualTo(because(SIX, Reason.DEFAULT_ROUTE));
  }

  @Test
  void everyOrderOfEventsAtBootEndsAtTheLease() {
    HostAddress tenants = on("clt-0", "172.31.240.1", false);
    HostAddress formerLease = on("eth0", "192.168.1.50", true);
    List<HostAddress> events = List.of(tenants, BRIDGE, SIX, MESH, TUNNEL, formerLease, LAN);
    for (List<HostAddress> order : orders(events).toList()) {
      List<HostAddress> all = new ArrayList<>(List.of(LOOPBACK));
      Optional<InetAddress> present = Optional.empty();
      for (HostAddress next : order) {
        all.add(next);
        if (all.contains(LAN)) {
          all.remove(formerLease);
        }
        present = OwnAddress.choose(all, List.of(), List.of(), present).map(OwnAddress::address);
        assertThat(present).isNotIn(Optional.of(tenants.address()), Optional.of(BRIDGE.address()));
      }
      assertThat(present).as("%s", order).contains(LAN.address());
    }
  }

  private static Stream<List<HostAddress>> orders(List<HostAddress> all) {
    return all.isEmpty()
        ? Stream.of(all)
        : all.stream()
            .flatMap(
                first ->
                    orders(all.stream().filter(it -> !it.equals(first)).toList())
                        .map(rest -> Stream.concat(Stream.of(first), rest.stream()).toList()));
  }
}
