package community.cloudy.services.spi;

import community.cloudy.gossip.serf.HostAddress;
import community.cloudy.settings.Network;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A snapshot of this host's network: which addresses are its own, at home, or a container's.
 *
 * @param addresses of all links that are up
 * @param gateways the next hops of its routes
 */
public record HostNetwork(List<HostAddress> addresses, List<InetAddress> gateways) {
  private static final Logger log = LoggerFactory.getLogger(HostNetwork.class);

  /** Home routers use this range, and community networks do not. */
  private static final Network HOME_ROUTERS = Network.parse("192.168.0.0/16");

  private static final int IPV6_SUBNET = 64;

  /** Copies the lists. */
  public HostNetwork {
    addresses = List.copyOf(addresses);
    gateways = List.copyOf(gateways);
  }

  /** Asks the kernel; without an answer the host has no address. */
  public static HostNetwork read() {
    try {
      List<String> routes = new ArrayList<>();
      for (Path table : List.of(Path.of("/proc/net/route"), Path.of("/proc/net/ipv6_route"))) {
        if (Files.exists(table)) {
          routes.addAll(Files.readAllLines(table));
        }
      }
      return new HostNetwork(HostAddress.all(), nextHops(routes));
    } catch (IOException e) {
      log.debug("Could not read the host's network reason={}", e.getMessage());
      return new HostNetwork(List.of(), List.of());
    }
  }

  static List<InetAddress> nextHops(List<String> routes) throws IOException {
    Set<InetAddress> hops = new LinkedHashSet<>();
    for (String route : routes) {
      String[] ipv4 = route.split("\t", 4);
      String[] ipv6 = route.split(" ", 6);
      if (ipv4.length == 4 && ipv4[2].chars().allMatch(HexFormat::isHexDigit)) {
        ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.nativeOrder());
        hops.add(InetAddress.getByAddress(bytes.putInt(HexFormat.fromHexDigits(ipv4[2])).array()));
      } else if (ipv6.length == 6 && ipv6[4].length() == 32) {
        hops.add(InetAddress.getByAddress(HexFormat.of().parseHex(ipv6[4])));
      }
    }
    return hops.stream().filter(it -> !it.isAnyLocalAddress()).toList();
  }

  /** Returns the addresses at which other machines can reach this host, also through a tunnel. */
  public List<HostAddress> reachable() {
    return addresses.stream()
        .filter(it -> it.use() == HostAddress.Use.OTHERS || it.use() == HostAddress.Use.TUNNEL)
        .toList();
  }

  /** Returns the subnets of containers and virtual machines. */
  public List<Network> containers() {
    return addresses.stream()
        .filter(it -> it.use() == HostAddress.Use.CONTAINERS)
        .map(HostNetwork::subnet)
        .toList();
  }

  /**
   * Returns the home around one of the host's addresses: its subnet if that is private, and the
   * IPv6 subnets of the same devices. A link with several IPv4 subnets may have other people's
   * devices, so its IPv6 subnets do not count.
   */
  public List<Network> homeAround(InetAddress own) {
    return addresses.stream()
        .filter(
            it ->
                it.address().equals(own)
                    && Network.PRIVATE.stream()
                        .anyMatch(range -> range.holds(own) && range.length() <= it.prefix()))
        .flatMap(it -> Stream.concat(Stream.of(it), ipv6Beside(it)))
        .map(HostNetwork::subnet)
        .distinct()
        .toList();
  }

  private Stream<HostAddress> ipv6Beside(HostAddress own) {
    List<HostAddress> others =
        reachable().stream()
            .filter(it -> it.link().equals(own.link()) && !own.isNextTo(it.address()))
            .toList();
    return own.address() instanceof Inet4Address
            && others.stream().noneMatch(it -> it.address() instanceof Inet4Address)
        ? others.stream().filter(it -> it.prefix() >= IPV6_SUBNET)
        : Stream.empty();
  }

  /** Returns the host's addresses in a home other than the subnet of its community address. */
  public List<HostAddress> homesBeside(InetAddress community) {
    return addresses.stream()
        .filter(
            it ->
                !community.isLoopbackAddress()
                    && it.use() == HostAddress.Use.OTHERS
                    && HOME_ROUTERS.holds(it.address())
                    && !it.isNextTo(community))
        .toList();
  }

  /** Returns the subnet that an address is in. */
  public static Network subnet(HostAddress address) {
    return new Network(address.address(), address.prefix());
  }
}
