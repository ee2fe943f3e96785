package community.cloudy.services.squid;

import community.cloudy.containers.network.HostNetwork;
import community.cloudy.gossip.serf.HostAddress;
import community.cloudy.settings.Network;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * This node's addresses, and the networks that only it and its owner should reach.
 *
 * @param links its addresses with their subnets
 */
record OwnAddresses(List<HostAddress> links) {
  /** Tailscale's, among others (RFC 6598). Each device gets a single address of it. */
  private static final Network SHARED = Network.parse("100.64.0.0/10");

  private static final int IPV6_SUBNET = 64;

  static OwnAddresses now() {
    return new OwnAddresses(HostNetwork.current().addresses());
  }

  /** For the access rules, which would otherwise miss a new bridge until their next update. */
  static OwnAddresses fresh() {
    try {
      return new OwnAddresses(HostNetwork.read().addresses());
    } catch (IOException e) {
      return now();
    }
  }

  SortedSet<String> addresses() {
    return sorted(links.stream().map(it -> text(it.address())));
  }

  /**
   * Docker's default network counts before its bridge exists. A node that has an address in it, as
   * one in a container does, is no container of its own: {@code own_ports} decides there.
   */
  SortedSet<String> containers() {
    Predicate<HostAddress> isBridge = it -> HostAddress.isForContainers(it.link());
    List<InetAddress> others =
        links.stream().filter(isBridge.negate()).map(HostAddress::address).toList();
    return sorted(
        Stream.concat(
            links.stream().filter(isBridge).map(it -> text(it.address()) + "/" + it.prefix()),
            AddressRanges.without(Network.DOCKER_DEFAULT, others).stream()));
  }

  /**
   * Returns the subnets of this node's links, but for public IPv4 ones: nothing tells a home from a
   * mesh there. The node itself is left out, and so are other nodes on its link to the community.
   *
   * @param announced where the community reaches it; behind NAT that is the home's router
   * @param listening its own address on that link
   */
  SortedSet<String> homes(
      InetAddress announced, InetAddress listening, List<InetAddress> otherNodes) {
    List<InetAddress> open = new ArrayList<>(links.stream().map(HostAddress::address).toList());
    boolean isRouter = !open.contains(announced) && !otherNodes.contains(announced);
    links.stream()
        .filter(it -> it.address().equals(listening))
        .forEach(it -> otherNodes.stream().filter(subnet(it)::holds).forEach(open::add));
    return sorted(
        Stream.concat(
            links.stream()
                .filter(
                    it -> it.use() == HostAddress.Use.OTHERS || it.use() == HostAddress.Use.TUNNEL)
                .filter(
                    it ->
                        it.address() instanceof Inet6Address
                            || Network.isPrivate(it.address())
                            || SHARED.holds(it.address()))
                .map(OwnAddresses::subnet)
                .filter(
                    it ->
                        Network.POSSIBLE_HOMES.stream().noneMatch(known -> known.holds(it.base())))
                .flatMap(it -> AddressRanges.without(it, open).stream()),
            Stream.of(text(announced)).filter(any -> isRouter)));
  }

  /** DHCPv6 gives a single address, and the router says separately that its /64 is on the link. */
  private static Network subnet(HostAddress own) {
    if (own.address() instanceof Inet6Address) {
      return new Network(own.address(), Math.min(own.prefix(), IPV6_SUBNET));
    }
    return SHARED.holds(own.address()) ? SHARED : HostNetwork.subnet(own);
  }

  private static SortedSet<String> sorted(Stream<String> texts) {
    return texts.collect(Collectors.toCollection(TreeSet::new));
  }

  private static String text(InetAddress address) {
    String text = address.getHostAddress();
    int zone = text.indexOf('%');
    return zone < 0 ? text : text.substring(0, zone);
  }
}
