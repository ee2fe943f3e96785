package community.cloudy.agent.modules;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.agent.community.AddressFilter;
import community.cloudy.containers.network.HostNetwork;
import community.cloudy.gossip.serf.HostAddress;
import community.cloudy.gossip.serf.HostAddress.Use;
import community.cloudy.services.spi.ServiceModule;
import community.cloudy.settings.Hosts;
import community.cloudy.settings.Network;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What each kind of address is to a box, and which modules serve it by their released defaults. */
final class NetworkTableTest {
  private static final HostAddress MESH = on("wlan0", "10.1.2.3", 27, Use.OTHERS);
  private static final HostNetwork BOX =
      new HostNetwork(
          List.of(
              MESH,
              on("eth0", "192.168.1.50", 24, Use.OTHERS),
              on("eth1", "172.16.0.1", 30, Use.OTHERS),
              on("wg0", "10.200.0.1", 24, Use.TUNNEL),
              on("docker0", "172.17.0.1", 16, Use.CONTAINERS),
              on("clt-0", "172.31.240.1", 26, Use.CONTAINERS),
              on("virbr0", "192.168.122.1", 24, Use.CONTAINERS)),
          List.of(),
          List.of(on("eth2", "192.168.9.1", 24, Use.OTHERS)));

  private static HostAddress on(String link, String address, int prefix, Use use) {
    return new HostAddress(link, Hosts.address(address), prefix, use, false);
  }

  private static Predicate<InetAddress> in(List<Network> ranges) {
    return address -> ranges.stream().anyMatch(it -> it.holds(address));
  }

  private static Map<String, Predicate<InetAddress>> admitting() {
    Map<String, Predicate<InetAddress>> all = new TreeMap<>();
    for (ServiceModule<?, ?> module : ServiceLoader.load(ServiceModule.class)) {
      module.clientNetworks().ifPresent(it -> all.put(module.descriptor().id(), in(it.defaults())));
    }
    all.put("dial", new AddressFilter(List.of(), BOX)::allows);
    all.put(
        "dial-listed", new AddressFilter(List.of(Network.parse("203.0.113.0/24")), BOX)::allows);
    all.put("home", in(BOX.homeAround(MESH.address())));
    all.put(
        "home-ports",
        in(BOX.homesBeside(MESH.address()).stream().map(HostNetwork::subnet).toList()));
    all.put("images", BOX::isOwnersContainer);
    return all;
  }

  private static Map<String, Predicate<InetAddress>> refusing() {
    return Map.of(
        "own",
        BOX::isOwn,
        "container",
        BOX::isContainer,
        "docker",
        BOX::isDocker,
        "internal",
        Network::isInternal,
        "homes",
        in(Network.POSSIBLE_HOMES));
  }

  @ParameterizedTest
  @CsvSource({
    "127.0.0.9,     bind squid,                                        own",
    "10.1.2.4,      bind dial dial-listed home relay squid time,       internal",
    "10.1.2.32,     bind dial relay squid time,                        internal",
    "10.200.0.2,    bind dial relay squid time,                        internal",
    "192.168.1.7,   bind dial dial-listed home-ports relay squid time, homes internal",
    "192.168.2.7,   bind dial relay squid time,                        homes internal",
    "192.168.9.1,   bind dial relay squid time,                        homes internal own",
    "192.168.122.2, bind relay squid time,                             container homes internal",
    "172.16.0.2,    bind dial dial-listed relay time,                  homes internal",
    "172.17.0.2,    bind images relay time,                     container docker homes internal",
    "172.31.240.2,  bind relay time,                            container docker homes internal",
    "172.32.0.1,    '',                                                ''",
    "100.64.0.7,    time,                                              ''",
    "169.254.3.4,   '',                                                ''",
    "203.0.113.7,   dial-listed,                                       ''",
    "::1,           bind squid,                                        own",
    "fd00::7,       bind dial relay squid time,                        internal",
    "fe80::7,       bind,                                              ''",
    "fec0::7,       '',                                                internal",
    "2001:db8::7,   '',                                                ''"
  })
  void admitsAndRefusesExactlyThese(String address, String admittedBy, String refusedAs) {
    assertThat(matching(admitting(), address)).isEqualTo(admittedBy);
    assertThat(matching(refusing(), address)).isEqualTo(refusedAs);
  }

  private static String matching(Map<String, Predicate<InetAddress>> rules, String address) {
    return String.join(
        " ",
        rules.entrySet().stream()
            .filter(it -> it.getValue().test(Hosts.address(address)))
            .map(Map.Entry::getKey)
            .sorted()
            .toList());
  }
}
