package community.cloudy.services.web.caddy;

import community.cloudy.containers.network.HostNetwork;
import community.cloudy.gossip.serf.HostAddress;
import community.cloudy.services.web.settings.DomainName;
import community.cloudy.services.web.settings.HomeSettings;
import community.cloudy.settings.Network;
import java.math.BigInteger;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The devices that may use the node without HTTPS, and the hosts by which they may call it.
 *
 * @param address the node's own that apps and people are told
 * @param except ranges in {@code networks} that may pass on what comes from elsewhere
 * @param own all addresses of the node that devices can reach
 * @param names the node's names without a certificate
 */
public record HomeNetwork(
    InetAddress address,
    List<Network> networks,
    List<Network> except,
    List<HostAddress> own,
    List<String> names) {
  /** Returns that of a node at {@code listening}; empty if it has none. */
  public static Optional<HomeNetwork> of(
      HomeSettings settings, HostNetwork host, InetAddress listening, String node) {
    List<Network> first =
        settings.networks().isEmpty() ? host.homeAround(listening) : settings.networks();
    List<Network> networks =
        Stream.concat(first.stream(), settings.extraNetworks().stream()).distinct().toList();
    List<HostAddress> own =
        host.reachable().stream()
            .sorted(Comparator.comparing(it -> new BigInteger(1, it.address().getAddress())))
            .toList();
    // A box with two cards is opened at the address that it has at home.
    InetAddress address =
        Stream.of(first, networks)
            .flatMap(
                ranges ->
                    Stream.concat(Stream.of(listening), own.stream().map(HostAddress::address))
                        .filter(it -> holds(ranges, it)))
            .findFirst()
            .orElse(listening);
    List<String> names =
        Stream.concat(
                Stream.of(node.toLowerCase(Locale.ROOT))
                    .filter(it -> it.matches("[a-z0-9_-]{1,63}"))
                    .flatMap(it -> Stream.of(it + ".local", it + ".lan", it)),
                settings.names().stream().map(DomainName::text))
            .distinct()
            .toList();
    return networks.isEmpty()
        ? Optional.empty()
        : Optional.of(new HomeNetwork(address, networks, except(host, networks), own, names));
  }

  /**
   * A router that masquerades shows strangers under its own address, and so may a program or a
   * container on this box. They count only if the settings name them by themselves.
   */
  private static List<Network> except(HostNetwork host, List<Network> networks) {
    Stream<InetAddress> forwarders =
        Stream.concat(
            host.gateways().stream(), host.reachable().stream().map(HostAddress::address));
    return Stream.concat(forwarders.map(HomeNetwork::single), host.containers().stream())
        .filter(it -> holds(networks, it.base()))
        .filter(
            it ->
                networks.stream()
                    .noneMatch(named -> it.holds(named.base()) && named.length() >= it.length()))
        .distinct()
        .toList();
  }

  private static Network single(InetAddress address) {
    return new Network(address, 8 * address.getAddress().length);
  }

  private static boolean holds(List<Network> ranges, InetAddress address) {
    return ranges.stream().anyMatch(it -> it.holds(address));
  }

  /** Tells whether a device at that address is at home. */
  public boolean holds(InetAddress device) {
    return holds(networks, device) && !holds(except, device);
  }

  /** Tells whether the node is attached to any of the networks; if not, its own LAN is shut out. */
  public boolean isAttached() {
    return holds(networks, address) || networks.stream().anyMatch(it -> addressIn(it).isPresent());
  }

  private Optional<InetAddress> addressIn(Network network) {
    return network.holds(address)
        ? Optional.of(address)
        : own.stream()
            .filter(it -> network.holds(it.address()) || it.isNextTo(network.base()))
            .map(HostAddress::address)
            .findFirst();
  }

  /** Returns {@link #address} as browsers write it in a URL. */
  public String host() {
    return host(address);
  }

  private static String host(InetAddress address) {
    String text = single(address).toString();
    return text.contains(":") ? "[" + text + "]" : text;
  }

  /** Returns the host that the devices of one of the networks reach. */
  String hostIn(Network network) {
    return host(addressIn(network).orElse(address));
  }

  /** Returns the host for a device's links: the one that it has used, if that is served. */
  public String hostFor(InetAddress device, String used) {
    return hosts().contains(used)
        ? used
        : networks.stream()
            .filter(it -> it.holds(device))
            .findFirst()
            .map(this::hostIn)
            .orElse(host());
  }

  /** Returns all that are served. Any other may be a stranger's name for this address. */
  public List<String> hosts() {
    return hosts(any -> true);
  }

  private List<String> hosts(Predicate<InetAddress> which) {
    Stream<InetAddress> addresses =
        Stream.concat(Stream.of(address), own.stream().map(HostAddress::address).filter(which));
    return Stream.concat(addresses.map(HomeNetwork::host), names.stream()).distinct().toList();
  }

  /**
   * Returns those to tell apps, which restart for a new one: a public IPv6 address may change
   * daily.
   */
  public List<String> lastingHosts() {
    return hosts(
        it ->
            networks.stream().anyMatch(network -> addressIn(network).equals(Optional.of(it)))
                && (it instanceof Inet4Address || Network.isPrivate(it)));
  }

  /** Returns the origin of a port at {@link #address}. */
  public String origin(int port) {
    return origin(host(), port);
  }

  /** Returns the origin of a port at a host. */
  public static String origin(String host, int port) {
    return "http://" + host + (port == 80 ? "" : ":" + port);
  }
}
