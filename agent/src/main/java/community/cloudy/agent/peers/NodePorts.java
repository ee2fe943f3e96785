package community.cloudy.agent.peers;

import community.cloudy.agent.invite.InviteCode;
import community.cloudy.agent.modules.ModuleHost;
import community.cloudy.gossip.discovery.PortExposure;
import community.cloudy.services.spi.PortUse;
import community.cloudy.services.spi.PortUse.Audience;
import community.cloudy.services.spi.peer.Peers;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The ports that the running modules declare, by module. */
public record NodePorts(Map<String, List<PortUse>> byModule) {
  /** The default ports of the node itself. */
  public static final List<PortUse> CORE =
      List.of(
          PortUse.tcp(7946, Audience.NODES, "gossip", "gossip.bind"),
          PortUse.udp(7946, Audience.NODES, "gossip", "gossip.bind"),
          PortUse.tcp(Peers.PORT, Audience.NODES, "peer port", "peers.port"),
          PortUse.tcp(TunnelHost.FIRST_PORT, Audience.NODES, "tunnels that you grant", "")
              .upTo(lastTunnelPort()),
          PortUse.udp(TunnelHost.FIRST_PORT, Audience.NODES, "tunnels that you grant", "")
              .upTo(lastTunnelPort()));

  private static int lastTunnelPort() {
    return TunnelHost.FIRST_PORT + TunnelHost.GUESTS * TunnelHost.PORTS - 1;
  }

  static NodePorts of(ModuleHost modules) {
    Map<String, List<PortUse>> all = new TreeMap<>();
    modules.running().forEach(it -> all.put(it.id(), it.ports()));
    return new NodePorts(all);
  }

  private Stream<Integer> numbers(Predicate<PortUse> which) {
    return byModule.values().stream().flatMap(List::stream).filter(which).map(PortUse::port);
  }

  /** Returns what neighbours check beside gossip, each with who listens there. */
  Map<NetworkPort, String> checked(
      int peerPort, OptionalInt invitations, Stream<NetworkPort> tunnels) {
    Map<NetworkPort, String> ports =
        new LinkedHashMap<>(Map.of(NetworkPort.tcp(peerPort), ReachResult.PEER));
    invitations.ifPresent(it -> ports.put(NetworkPort.tcp(it), ReachResult.INVITATIONS));
    byModule.forEach(
        (id, uses) ->
            uses.stream()
                .filter(
                    it ->
                        it.port() == it.last()
                            && (it.audience() == Audience.NODES || it.audience() == Audience.USERS))
                .forEach(it -> ports.putIfAbsent(new NetworkPort(it.port(), it.protocol()), id)));
    tunnels.forEach(it -> ports.putIfAbsent(it, ReachResult.TUNNELS));
    return ports;
  }

  List<Integer> carried(int gossipPort, int peerPort) {
    return Stream.concat(
            Stream.of(gossipPort, peerPort, InviteCode.PORT),
            numbers(it -> it.tunnel() == PortUse.Tunnel.CARRIED))
        .distinct()
        .limit(TunnelHost.PORTS - 1)
        .toList();
  }

  /**
   * Behind a tunnel, optional ports lead to the peer port rather than to the neighbour's own
   * modules.
   */
  PortExposure exposure(int peerPort, Map<Integer, Integer> tunnel, Optional<ReachResult> reach) {
    Set<Integer> indirect =
        numbers(it -> it.audience() == Audience.OPTIONAL)
            .collect(Collectors.toCollection(HashSet::new));
    indirect.add(Peers.ENDPOINT.port());
    Map<Integer, Integer> mapped = new HashMap<>(tunnel);
    if (!tunnel.isEmpty()) {
      indirect.forEach(port -> mapped.put(port, tunnel.getOrDefault(peerPort, peerPort)));
      numbers(it -> it.tunnel() == PortUse.Tunnel.BYPASSED).forEach(indirect::add);
    }
    return new PortExposure(
        indirect, mapped, reach.filter(any -> tunnel.isEmpty()).map(this::closed).orElse(Set.of()));
  }

  private Set<Integer> closed(ReachResult reach) {
    boolean lacksPeerPort = !reach.reaches(ReachResult.PEER);
    return Stream.concat(
            reach.closed().stream().map(NetworkPort::number),
            numbers(it -> lacksPeerPort && it.audience() == Audience.OPTIONAL))
        .collect(Collectors.toSet());
  }
}
