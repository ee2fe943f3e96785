package community.cloudy.services.relay;

import community.cloudy.containers.network.HostNetwork;
import community.cloudy.gossip.serf.HostAddress;
import community.cloudy.settings.Network;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * HAProxy's way to this node's reverse proxy, with which it shares its port.
 *
 * @param address the node's community address
 * @param bridge its address on Docker's bridge
 */
record OwnSites(InetAddress address, Optional<InetAddress> bridge) {
  static final String RULE = "use_backend own";

  /** The id of HAProxy's list of container networks. */
  static final int CONTAINERS = 100;

  /** Returns none if the relay does not listen on the community address. */
  static Optional<OwnSites> of(RelaySettings settings, InetAddress address) {
    if (address.isLoopbackAddress()
        || !(settings.listen().isEmpty() || settings.listen().contains(address))) {
      return Optional.empty();
    }
    return Optional.of(
        new OwnSites(
            address,
            bridges()
                .filter(it -> it.link().equals("docker0"))
                .map(HostAddress::address)
                .findFirst()));
  }

  static Set<String> containerNetworks() {
    return bridges()
        .map(it -> new Network(it.address(), it.prefix()).cidr())
        .collect(Collectors.toSet());
  }

  /** Includes bridges without a running container. */
  private static Stream<HostAddress> bridges() {
    return HostNetwork.current()
        .assigned()
        .filter(
            it -> HostAddress.isForContainers(it.link()) && it.address() instanceof Inet4Address);
  }

  /**
   * Returns the frontend's last rules, and their backends. Debian's Caddy lacks the PROXY protocol,
   * so the source address has to say that a caller is not local, and whether it is a container.
   */
  String config(int port) {
    return """
          acl containers src -u %1$d
          use_backend containers if containers
          %2$s if { dst %3$s }
        backend own
          server door %4$s:%5$d source %3$s:
        backend containers
        """
            .formatted(
                CONTAINERS,
                RULE,
                address.getHostAddress(),
                address instanceof Inet4Address ? "127.0.0.1" : "::1",
                port)
        + bridge
            .map(
                it -> "  server door 127.0.0.1:%d source %s\n".formatted(port, it.getHostAddress()))
            .orElse("");
  }
}
