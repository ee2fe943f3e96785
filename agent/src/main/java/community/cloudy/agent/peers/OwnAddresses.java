package community.cloudy.agent.peers;

import community.cloudy.agent.community.Community;
import community.cloudy.agent.community.NodeAddress;
import community.cloudy.agent.peers.TunnelClient.Route;
import community.cloudy.services.spi.peer.Peers;
import community.cloudy.settings.HostPort;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Where this node may be reached, for its signed record and for invitations. */
public final class OwnAddresses {
  private final Community community;
  private final RouterMapping router;
  private final Optional<Route> tunnel;
  private final List<InetAddress> interfaces;

  OwnAddresses(PeerService.Parts node, Optional<Route> tunnel, RouterMapping router) {
    this.router = router;
    this.tunnel = tunnel;
    community = node.community();
    InetAddress bound = new InetSocketAddress(node.config().gossip().bind().host(), 0).getAddress();
    InetAddress listen = community.listenAddress();
    interfaces =
        node.modules()
            .peers()
            .filter()
            .own()
            .filter(it -> bound.isAnyLocalAddress() || it.equals(bound))
            .sorted(Comparator.comparing(it -> !it.equals(listen)))
            .toList();
  }

  /** Returns all, the announced one first. */
  List<NodeAddress> all(int peerPort, int announcedPeerPort) {
    int announced = community.localMember().endpoint().port();
    int own = community.gossipPort().map(it -> it.local().getPort()).orElse(announced);
    return Stream.of(
            Stream.of(new NodeAddress(community.address(), announced, announcedPeerPort)),
            interfaces.stream().limit(1).map(it -> new NodeAddress(it, own, peerPort)),
            tunnel.stream().flatMap(Route::addresses),
            interfaces.stream().map(it -> new NodeAddress(it, own, peerPort)))
        .flatMap(it -> it)
        .distinct()
        .toList();
  }

  /** Returns where this node's gossip may be reached. */
  public List<HostPort> gossip() {
    return all(Peers.PORT, Peers.PORT).stream()
        .map(it -> new HostPort(it.host(), it.gossipPort()))
        .distinct()
        .toList();
  }

  /** Returns where another TCP port of this node may be reached. */
  public List<HostPort> of(int port) {
    Optional<Integer> carried = tunnel.map(it -> it.ports().get(port));
    Predicate<HostPort> isTunnel =
        at -> tunnel.filter(it -> it.gossip().getPort() == at.port()).isPresent();
    return gossip().stream()
        .filter(it -> !isTunnel.test(it) || carried.isPresent() || interfaces.isEmpty())
        .map(
            it ->
                new HostPort(
                    it.host(), isTunnel.test(it) ? carried.orElse(port) : portAt(it, port)))
        .distinct()
        .toList();
  }

  private int portAt(HostPort at, int port) {
    boolean isRouter =
        !community.address().equals(community.listenAddress())
            && at.host().equals(community.address().getHostAddress());
    return isRouter ? router.outerPort(community.listenAddress(), NetworkPort.tcp(port)) : port;
  }
}
