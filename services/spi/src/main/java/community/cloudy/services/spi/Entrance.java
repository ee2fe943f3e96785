package community.cloudy.services.spi;

import community.cloudy.containers.network.HostNetwork;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import java.net.InetAddress;
import java.util.List;

/**
 * Where the community comes in to a service that listens on some of this node's addresses.
 *
 * @param address the one to announce
 * @param isOwn whether it is the one that the node is known by, with which the service moves
 */
public record Entrance(InetAddress address, boolean isOwn) {
  /**
   * Finds it. A node behind a router is known by an address that others have and that leads here:
   * what it listens on itself is nothing to them.
   *
   * @param own the address that the node is known by
   * @param listen where the service listens; nothing means everywhere
   */
  public static Entrance of(InetAddress own, List<InetAddress> listen) {
    boolean everywhere = listen.isEmpty() || listen.stream().anyMatch(a -> a.isAnyLocalAddress());
    if (everywhere || listen.contains(own) || !HostNetwork.hasAddress(own)) {
      return new Entrance(own, true);
    }
    return listen.stream()
        .filter(address -> !address.isLoopbackAddress())
        .findFirst()
        .map(address -> new Entrance(address, false))
        .orElseGet(() -> new Entrance(listen.get(0), false));
  }

  /** Tells whether others can come in at all: not where only loopback is listened on. */
  public boolean isOpen() {
    return isOwn || !address.isLoopbackAddress();
  }

  /**
   * Tells whether asking at the address shows more than asking at 127.0.0.1: what others get. This
   * host has to have it; what a router leads here need not be reached from inside.
   */
  public boolean isTelling() {
    return !address.equals(InetAddress.getLoopbackAddress()) && HostNetwork.hasAddress(address);
  }

  /** Returns {@code endpoint}, whose host is empty, as it is to be announced. */
  public ServiceEndpoint announced(ServiceEndpoint endpoint) {
    return isOwn ? endpoint : shown(endpoint);
  }

  /** Returns {@code endpoint} with the address in it. */
  public ServiceEndpoint shown(ServiceEndpoint endpoint) {
    return endpoint.at(address.getHostAddress());
  }
}
