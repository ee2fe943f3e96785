package community.cloudy.containers.network;

import community.cloudy.gossip.serf.HostAddress;
import community.cloudy.settings.Network;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A snapshot of this host's network: which addresses are its own, at home, the community's, or a
 * container's.
 *
 * @param addresses of all links that are up
 * @param gateways the next hops of its routes
 * @param down the addresses of the other links, such as a bridge without a running container
 */
public record HostNetwork(
    List<HostAddress> addresses, List<InetAddress> gateways, List<HostAddress> down) {
  private static final int IPV6_SUBNET = 64;

  /** Copies the lists. */
  public HostNetwork {
    addresses = List.copyOf(addresses);
    gateways = List.copyOf(gateways);
    down = List.copyOf(down);
  }

  /** Makes one whose links are all up. */
  public HostNetwork(List<HostAddress> addresses, List<InetAddress> gateways) {
    this(addresses, gateways, List.of());
  }

  /** Returns the process's shared snapshot, which is a few seconds old at most. */
  public static HostNetwork current() {
    return NetworkWatch.current();
  }

  /** Asks the kernel now, for an access check that must know of a bridge made a moment ago. */
  public static HostNetwork read() throws IOException {
    List<String> routes = new ArrayList<>();
    for (Path table : List.of(Path.of("/proc/net/route"), Path.of("/proc/net/ipv6_route"))) {
      if (Files.isReadable(table)) {
        routes.addAll(Files.readAllLines(table, StandardCharsets.ISO_8859_1));
      }
    }
    List<HostAddress> down = new ArrayList<>();
    List<HostAddress> up = HostAddress.list(down::add);
    return new HostNetwork(up, nextHops(routes), down);
  }

  /** As {@link #isOwn} of the shared snapshot, but also true of an address that is newer. */
  public static boolean hasAddress(InetAddress address) {
    try {
      return current().isOwn(address) || read().isOwn(address);
    } catch (IOException e) {
      return false;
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

  /** Returns the addresses of all links, up or down. */
  public Stream<HostAddress> assigned() {
    return Stream.concat(addresses.stream(), down.stream());
  }

  /** Returns the entry of an address that one of the links has. */
  public Optional<HostAddress> find(InetAddress address) {
    return assigned().filter(it -> it.address().equals(address)).findFirst();
  }

  /** Tells whether it is this host's. All of 127.0.0.0/8 is, though the link lists one address. */
  public boolean isOwn(InetAddress address) {
    return address.isLoopbackAddress() || find(address).isPresent();
  }

  /** Tells whether it is in a subnet of this host's containers or virtual machines. */
  public boolean isContainer(InetAddress address) {
    return isOn(it -> HostAddress.isForContainers(it.link()), address);
  }

  /** Tells whether it is in the subnet of one of Docker's bridges. */
  public boolean isDocker(InetAddress address) {
    return isOn(it -> HostAddress.isDockerBridge(it.link()), address);
  }

  /** Tells whether it is in the subnet of a Docker bridge that is no tenant's. */
  public boolean isOwnersContainer(InetAddress address) {
    return assigned()
        .filter(it -> HostAddress.isDockerBridge(it.link()))
        .anyMatch(it -> !it.link().startsWith(HostAddress.TENANT_BRIDGE) && it.isNextTo(address));
  }

  /**
   * Tells whether a member may be there: in the community's networks or a private subnet of this
   * host, and not among its containers.
   *
   * @param networks {@code node.networks}; none means the private ranges
   */
  public boolean isCommunity(InetAddress address, List<Network> networks) {
    return !isContainer(address)
        && (networks.stream().anyMatch(it -> it.holds(address))
            || (Network.isPrivate(address)
                && (networks.isEmpty()
                    || isOn(it -> it.use() == HostAddress.Use.OTHERS, address))));
  }

  private boolean isOn(Predicate<HostAddress> link, InetAddress address) {
    return addresses.stream().anyMatch(it -> link.test(it) && it.isNextTo(address));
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
                    && Network.HOME_ROUTERS.holds(it.address())
                    && !it.isNextTo(community))
        .toList();
  }

  /** Returns the subnet that an address is in. */
  public static Network subnet(HostAddress address) {
    return new Network(address.address(), address.prefix());
  }
}
