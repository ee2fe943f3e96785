package community.cloudy.agent.community;

import community.cloudy.containers.network.HostNetwork;
import community.cloudy.gossip.discovery.witness.Addresses;
import community.cloudy.gossip.serf.HostAddress;
import community.cloudy.gossip.serf.wire.Bytes;
import community.cloudy.settings.Network;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Which addresses a node lists, and dials because a member lists them.
 *
 * @param networks {@code node.networks}; none means the private ranges
 */
public record AddressFilter(List<Network> networks, HostNetwork host) {
  /** Returns the filter for this host as it is now. */
  public static AddressFilter of(List<Network> networks) {
    return new AddressFilter(networks, HostNetwork.current());
  }

  /** Tells whether it is in the community's networks, or in this host's own private subnet. */
  public boolean allows(InetAddress address) {
    return Addresses.mayBeVisited(Bytes.wrap(address.getAddress()))
        && host.isCommunity(address, networks);
  }

  /** Tells whether {@code other} is in the subnet of this host's address {@code own}. */
  public boolean areNeighbours(InetAddress own, InetAddress other) {
    return host.addresses().stream().anyMatch(it -> it.address().equals(own) && it.isNextTo(other));
  }

  /** Returns this host's allowed addresses, IPv4 first. */
  public Stream<InetAddress> own() {
    return host.addresses().stream()
        .map(HostAddress::address)
        .filter(this::allows)
        .sorted(
            Comparator.comparing((InetAddress it) -> it.getAddress().length)
                .thenComparing(InetAddress::getHostAddress));
  }
}
