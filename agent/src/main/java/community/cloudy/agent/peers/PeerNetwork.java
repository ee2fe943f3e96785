package community.cloudy.agent.peers;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.agent.community.Community;
import community.cloudy.agent.community.GossipPort;
import community.cloudy.agent.community.NodeAddress;
import community.cloudy.agent.modules.HostPeers;
import community.cloudy.agent.modules.ModuleHost;
import community.cloudy.agent.peers.TunnelClient.Route;
import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.PortExposure;
import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.MemberStatus;
import community.cloudy.gossip.serf.Networks;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.PeerClient;
import community.cloudy.services.spi.peer.PeerRoute;
import community.cloudy.services.spi.peer.Peers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The open peer port, and the choice of how this node is reached: directly, at its router, or
 * through a tunnel. Thread-safe.
 */
final class PeerNetwork implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(PeerNetwork.class);

  private final PeerService.Parts node;
  private final GossipPort gossip;
  private final RouterMapping router;
  private final NodeCalls calls;
  private final NodeCalls announcedCalls;
  private final GossipRedirects redirects;
  private final AgreementExchange exchange;
  private final Reachability reachability;
  private final CloneCheck clones;
  private final TunnelHost host;
  private final Tunnels tunnels;
  private final PeerServer server;
  private final boolean fixed;
  private volatile OptionalInt port = OptionalInt.empty();
  private volatile List<Integer> carried = List.of();
  private volatile Optional<Route> tunnel = Optional.empty();
  private volatile Optional<InetSocketAddress> chosen = Optional.empty();
  private List<Object> published = List.of();
  private boolean isWarm;

  PeerNetwork(
      PeerService.Parts node,
      GossipPort gossip,
      AgreementDecisions decisions,
      AgreementConfirmations confirmations,
      RouterMapping router,
      Runnable changed) {
    this.node = node;
    this.gossip = gossip;
    this.router = router;
    Community community = node.community();
    ModuleHost modules = node.modules();
    fixed = node.config().gossip().advertise().isPresent();
    calls = new NodeCalls(new PeerClient(modules.peers(), PeerServer.NODE, Duration.ofSeconds(4)));
    exchange = new AgreementExchange(modules.agreements(), decisions, confirmations, this::post);
    modules.agreements().deliverBy(exchange::deliver);
    announcedCalls =
        new NodeCalls(
            new PeerClient(
                modules.peers()::connectAnnounced, PeerServer.NODE, Duration.ofSeconds(4)));
    redirects =
        new GossipRedirects(
            community, gossip, modules.peers(), Networks.of(node.config().gossip().cidrs()));
    ReachProtocol reach = new ReachProtocol(community, gossip, modules.peers());
    reachability =
        new Reachability(
            gossip,
            hosts ->
                new ReachCheck(
                    Neighbourhood.of(community, gossip, modules.peers(), hosts),
                    (to, probe) -> reach.ask(announcedCalls, to, probe),
                    (to, probe) -> reach.ask(calls, to, probe),
                    this::outer,
                    node.clock()),
            router,
            fixed);
    clones = new CloneCheck(community, gossip, calls);
    host = new TunnelHost(modules.agreements(), modules.peers(), gossip, node.folder());
    tunnels =
        new Tunnels(
            new TunnelClient.Setup(
                community, gossip, modules.peers(), node.folder(), () -> carried, changed));
    server =
        new PeerServer(
            community,
            modules,
            Map.of(
                ReachProtocol.PATH,
                reach::answer,
                CloneCheck.PATH,
                clones::answer,
                TunnelHost.PATH,
                host::answer,
                AgreementExchange.PATH,
                exchange::answerPlain,
                AgreementExchange.SUBJECT_PATH,
                exchange::answer,
                AgreementExchange.NEWS_PATH,
                exchange::answerNews));
  }

  /** Waiting for nodes that are down would delay the agreements with all others. */
  private JsonNode post(String to, String path, JsonNode body) throws IOException {
    if (path.equals(AgreementExchange.SUBJECT_PATH)
        && node.community()
            .services()
            .node(to)
            .filter(it -> it.member().status() == MemberStatus.ALIVE)
            .isEmpty()) {
      throw new IOException("it is not alive");
    }
    return calls.post(to, path, body, json -> json);
  }

  /** Acts on what is known; waits for no other node. */
  synchronized void step() {
    if (port.isEmpty()) {
      InetAddress address =
          new InetSocketAddress(node.config().gossip().bind().host(), 0).getAddress();
      port =
          server.open(
              address, node.config().peerPort().map(List::of).orElse(List.of(Peers.PORT, 0)));
    }
    if (port.isPresent()) {
      warmUp();
      NodePorts ports = NodePorts.of(node.modules());
      carried = ports.carried(gossip.local().getPort(), port.getAsInt());
      try {
        host.enforce();
        if (!fixed) {
          chooseWay();
        }
        noteUnreachable();
        node.modules().peers().cloned(clones.found().isPresent() || tunnels.heldAt().isPresent());
      } finally {
        publish(ports, port.getAsInt());
      }
    }
  }

  /** While no neighbour answers, the last finding stays. */
  private void noteUnreachable() {
    tunnel
        .map(any -> closedEnd().isPresent())
        .or(
            () ->
                result()
                    .map(it -> !it.reaches(ReachResult.GOSSIP) && !it.reaches(ReachResult.PEER)))
        .ifPresent(node.modules().peers()::unreachable);
  }

  /** The first handshake takes a small box seconds, longer than modules wait for a neighbour. */
  private void warmUp() {
    if (!isWarm
        && node.hasRoutes(PeerRoute.Callers.MEMBERS)
        && node.community().members().size() > 1) {
      isWarm = true;
      try {
        node.modules()
            .peers()
            .reachSelf(new InetSocketAddress(gossip.local().getAddress(), port.getAsInt()));
      } catch (IOException e) {
        log.debug("Could not reach the own peer port reason={}", e.getMessage());
      }
    }
  }

  /** While no neighbour answers, what is announced stays. */
  private void chooseWay() {
    Optional<ReachResult> found = reachability.result();
    boolean wasTunnel = announcesTunnel();
    boolean needsTunnel =
        found
            .map(it -> !it.reaches(ReachResult.GOSSIP) || !it.reaches(ReachResult.PEER))
            .orElse(wasTunnel);
    List<Agreement> wanted =
        node.modules().agreements().list(Agreement.TUNNEL, Agreement.Direction.OUTGOING).stream()
            .filter(it -> needsTunnel && it.granted())
            .toList();
    tunnel =
        tunnels
            .keep(wanted, it -> closedEnd(it).isPresent())
            .map(it -> it.withUdp(it.hasUdp() && reaches(it, ReachResult.GOSSIP)));
    gossip.yieldName(tunnel.isEmpty() && tunnels.heldAt().isPresent());
    boolean isGone = wasTunnel ? wanted.isEmpty() : hasLostOuterPort(found);
    chosen =
        tunnel
            .map(Route::gossip)
            .or(() -> found.filter(it -> it.reaches(ReachResult.GOSSIP)).map(ReachResult::at))
            .or(() -> Optional.of(gossip.local()).filter(any -> isGone));
    chosen.ifPresent(gossip::announce);
  }

  /** The router's port may lead to another box by now, as after a change of leases. */
  private boolean hasLostOuterPort(Optional<ReachResult> found) {
    InetSocketAddress announced = gossip.announced();
    return announced.getPort() != outer(NetworkPort.udp(gossip.local().getPort())).number()
        || found.filter(it -> it.at().equals(announced)).flatMap(ReachResult::takenBy).isPresent();
  }

  /** Returns another member that announces the same outer endpoint as this node. */
  private Optional<String> rival() {
    Member self = node.community().localMember();
    return gossip.announced().equals(gossip.local())
        ? Optional.empty()
        : node.community().members().stream()
            .filter(
                it -> it.status() == MemberStatus.ALIVE && it.endpoint().equals(self.endpoint()))
            .map(Member::name)
            .filter(it -> !it.equals(self.name()))
            .findFirst();
  }

  private boolean reaches(Route route, String owner) {
    return reachability.outerEnd(route).map(it -> it.reaches(owner)).orElse(true);
  }

  private Optional<ReachResult> closedEnd(Route route) {
    return reachability.outerEnd(route).filter(it -> !it.reaches(ReachResult.PEER));
  }

  /** Returns the evidence that outsiders do not reach the tunnel in use. */
  Optional<ReachResult> closedEnd() {
    return tunnel.flatMap(this::closedEnd);
  }

  private boolean announcesTunnel() {
    int announced = gossip.announced().getPort();
    return announced != gossip.local().getPort() && TunnelPorts.holds(announced);
  }

  private NetworkPort outer(NetworkPort own) {
    return new NetworkPort(router.outerPort(gossip.local().getAddress(), own), own.protocol());
  }

  private void publish(NodePorts ports, int peerPort) {
    Map<Integer, Integer> mapping = tunnel.map(Route::ports).orElse(Map.of());
    int announced = gossip.announced().getPort();
    if (mapping.isEmpty() && !fixed && announcesTunnel()) {
      // The tunnel is down, but the neighbour's address is still announced: its own ports are not
      // ours.
      mapping = Map.of(peerPort, announced + 1);
    }
    boolean isAtRouter = !gossip.announced().getAddress().equals(gossip.local().getAddress());
    int told =
        mapping.getOrDefault(
            peerPort, isAtRouter ? outer(NetworkPort.tcp(peerPort)).number() : peerPort);
    Map<String, String> lines = new TreeMap<>();
    lines.put(HostPeers.PORT_ATTRIBUTE, Integer.toString(told));
    lines.put(
        NodeAddress.ATTRIBUTE,
        NodeAddress.write(new OwnAddresses(node, tunnel, router).all(peerPort, told)));
    if (!mapping.isEmpty()) {
      lines.put(
          HostPeers.TUNNEL_ATTRIBUTE,
          mapping.entrySet().stream()
              .map(it -> it.getKey() + ":" + it.getValue())
              .collect(Collectors.joining(",")));
    }
    PortExposure exposure = ports.exposure(peerPort, mapping, result());
    List<Object> now = List.of(lines, exposure, node.community().services().own().size());
    if (!now.equals(published)) {
      // Services displace the record when they take all announcements, so their number counts too.
      published = now;
      node.community().services().tellPorts(lines, exposure);
    }
  }

  /** Asks neighbours, now or if it is due; blocks. */
  void checkReach(boolean now) {
    if (port.isPresent() && !gossip.local().getAddress().isLoopbackAddress()) {
      Map<NetworkPort, String> ports =
          NodePorts.of(node.modules())
              .checked(port.getAsInt(), node.invitations().port(), host.ports());
      if (now) {
        reachability.check(ports, tunnels.routes());
        step();
        chosen.ifPresent(gossip::awaitAnnounced);
      }
      if (now || reachability.checkIfDue(ports, tunnels.routes(), rival())) {
        step();
      }
    }
  }

  /** Looks for members that answer in this subnet only; blocks. */
  void redirectGossip() {
    if (!gossip.local().getAddress().isLoopbackAddress()) {
      redirects.update(result().map(ReachResult::at).orElseGet(gossip::announced).getAddress());
    }
  }

  /** Tells whether it has no closed port to check again, and no neighbour to ask again. */
  boolean isSettled() {
    return result().map(it -> it.closed().isEmpty()).orElse(true) && !exchange.isRetrying();
  }

  void checkForClone() {
    clones.askIfDue();
  }

  void confirmAgreements() {
    exchange.confirm();
  }

  void sendAgreements() {
    exchange.send();
  }

  Optional<ReachResult> result() {
    return reachability.result();
  }

  Optional<Route> tunnel() {
    return tunnel;
  }

  List<Issue> issues() {
    Instant now = node.clock().instant();
    List<Issue> issues = new ArrayList<>(tunnels.issues(tunnel, now));
    issues.addAll(exchange.issues(now));
    clones
        .found()
        .or(() -> tunnels.heldAt().map(it -> Message.of("tunnel-held", it)))
        .ifPresent(
            it ->
                issues.add(Issue.failing("node", it, now).withFix(Message.of("node-cloned-fix"))));
    if (port.isEmpty() && !server.problem().isEmpty()) {
      issues.add(
          Issue.failing(
                  "peers " + node.config().peerPort().orElse(Peers.PORT),
                  Message.of("peer-port-taken", Message.uncoded(server.problem())),
                  now)
              .withFix(Message.of("peer-port-fix")));
    }
    if (tunnels.heldAt().isEmpty() || tunnel.isPresent()) {
      ReachIssues reach = new ReachIssues(result(), now);
      issues.addAll(
          tunnel
              .map(it -> reach.behind(it, closedEnd()))
              .orElseGet(() -> reach.at(gossip.announced(), rival(), router.problem())));
    }
    return issues;
  }

  @Override
  public void close() {
    tunnels.close();
    host.close();
    calls.client().close();
    announcedCalls.client().close();
    server.close();
  }
}
