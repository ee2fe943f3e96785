package community.cloudy.agent.community;

import community.cloudy.gossip.discovery.witness.Addresses;
import community.cloudy.gossip.serf.HostAddress;
import community.cloudy.gossip.serf.wire.Bytes;
import community.cloudy.settings.Network;
import java.net.InetAddress;
import java.net.SocketException;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Which addresses a node lists, and dials because a member lists them.
 *
 * @param networks {@code node.networks}; none means the private ranges
 * @param links this host's addresses
 */
public record AddressFilter(List<Network> networks, List<HostAddress> links) {
  /** Returns the filter for this host as it is now. */
  public static AddressFilter of(List<Network> networks) {
    try {
      return new AddressFilter(networks, HostAddress.all());
    } catch (SocketException e) {
      return new AddressFilter(networks, List.of());
    }
  }

  /** Tells whether it is in the community's networks, or in this host's own private subnet. */
  public boolean allows(InetAddress address) {
    boolean isPrivate = Network.PRIVATE.stream().anyMatch(it -> it.holds(address));
    return Addresses.mayBeVisited(Bytes.wrap(address.getAddress()))
        && !isOn(HostAddress.Use.CONTAINERS, address)
        && (networks.stream().anyMatch(it -> it.holds(address))
            || (isPrivate && (networks.isEmpty() || isOn(HostAddress.Use.OTHERS, address))));
  }

  private boolean isOn(HostAddress.Use use, InetAddress address) {
    return links.stream().anyMatch(it -> it.use() == use && it.isNextTo(address));
  }

  /** Tells whether {@code other} is in the subnet of this host's address {@code own}. */
  public boolean areNeighbours(InetAddress own, InetAddress other) {
    return links.stream().anyMatch(it -> it.address().equals(own) && it.isNextTo(other));
  }

  /** Returns this host's allowed addresses, IPv4 first. */
  public Stream<InetAddress> own() {
    return links.stream()
        .map(HostAddress::address)
        .filter(this::allows)
        .sorted(
            Comparator.comparing((InetAddress it) -> it.getAddress().length)
                .thenComparing(InetAddress::getHostAddress));
  }
}
