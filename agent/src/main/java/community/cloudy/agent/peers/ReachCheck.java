package community.cloudy.agent.peers;

import community.cloudy.agent.community.AddressFilter;
import community.cloudy.agent.community.Community;
import community.cloudy.agent.community.GossipPort;
import community.cloudy.agent.community.NodeAddress;
import community.cloudy.agent.modules.HostPeers;
import community.cloudy.agent.peers.ReachProtocol.Report;
import community.cloudy.gossip.discovery.NodeRecord;
import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.MemberStatus;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One round of asking neighbours. Blocks for some seconds.
 *
 * @param calls to announced addresses only: on another path, a neighbour would see another source
 * @param outer the router's port for each of this node's
 */
record ReachCheck(
    Community community,
    GossipPort gossip,
    ReachProtocol protocol,
    NodeCalls calls,
    NodeCalls anyPath,
    GossipRedirects redirects,
    UnaryOperator<NetworkPort> outer,
    InstantSource clock) {
  private static final Logger log = LoggerFactory.getLogger(ReachCheck.class);
  private static final int ASKED = 3;
  private static final int MOST_TRIED = 6;
  private static final int MOST_LOOKED_UP = 200;

  /**
   * Probes the announced address and, if gossip does not arrive there, the one that neighbours see.
   *
   * @param declared the ports beside gossip's; those on which nothing listens are left out
   * @param fixed whether the owner has set what is announced
   * @return empty if no neighbour answered
   */
  Optional<ReachResult> run(Map<NetworkPort, String> declared, boolean fixed) throws IOException {
    InetAddress local = gossip.local().getAddress();
    int port = (fixed ? gossip.announced() : gossip.local()).getPort();
    try (TunnelPorts tunnels = new TunnelPorts()) {
      Plan plan = plan(listening(declared, local, port), port, fixed);
      plan.probesOf(ReachResult.TUNNELS).forEach(it -> tunnels.answer(local, it));
      InetSocketAddress before = gossip.announced();
      Optional<ReachResult> found = run(plan, fixed);
      // Neighbours may have probed the new address, which says nothing of the former.
      return before.equals(gossip.announced()) ? found : run(plan, fixed);
    }
  }

  private Optional<ReachResult> run(Plan plan, boolean fixed) {
    InetSocketAddress announced = gossip.announced();
    InetAddress local = gossip.local().getAddress();
    AddressFilter links = AddressFilter.of(List.of());
    Predicate<Member> isNear = it -> links.areNeighbours(local, Community.addressOf(it));
    Optional<ReachResult> found =
        askThose(neighbours(isNear.negate(), ReachCheck::seesCallers), plan, fixed);
    boolean announcesOuter = !links.areNeighbours(local, announced.getAddress());
    if (found.isPresent()) {
      // While the home is cut off, only housemates answer, and they reach the home address.
      boolean isFromHome =
          announcesOuter
              && !found.get().behindNat()
              && found.get().neighbours().stream().allMatch(it -> listsNearby(it, links));
      return isFromHome ? Optional.empty() : found;
    } else if (announcesOuter && announced.getPort() == plan.gossipPort()) {
      // Older releases do not notice that they are behind the same router.
      List<String> guests =
          neighbours(any -> true, it -> !seesCallers(it) && it.containsKey(NodeAddress.ATTRIBUTE));
      return result(announced, ask(anyPath, guests, true, plan), plan);
    }
    return behindHousemate(others().filter(isNear.negate()), plan)
        .or(
            () ->
                announcesOuter
                    ? Optional.empty()
                    : askThose(neighbours(isNear, ReachCheck::seesCallers), plan, fixed));
  }

  /**
   * What is probed.
   *
   * @param owners who listens on each port
   * @param probes the outer port that is tried for each
   */
  private record Plan(
      Map<NetworkPort, String> owners, Map<NetworkPort, NetworkPort> probes, int gossipPort) {
    Stream<NetworkPort> probesOf(String owner) {
      return probes.entrySet().stream()
          .filter(it -> owner.equals(owners.get(it.getKey())))
          .map(Map.Entry::getValue)
          .distinct();
    }
  }

  private Plan plan(Map<NetworkPort, String> owners, int port, boolean fixed) {
    int gossipPort = fixed ? port : outer.apply(NetworkPort.udp(port)).number();
    Map<NetworkPort, NetworkPort> probes = new HashMap<>();
    owners.forEach(
        (own, owner) -> {
          NetworkPort probe =
              switch (owner) {
                case ReachResult.GOSSIP -> new NetworkPort(gossipPort, own.protocol());
                case ReachResult.PEER -> outer.apply(own);
                case ReachResult.TUNNELS -> TunnelPorts.last(own);
                default -> own;
              };
          if (probes.containsValue(probe)
              || Set.copyOf(probes.values()).size() < ReachProtocol.MOST_PORTS) {
            probes.put(own, probe);
          }
        });
    owners.keySet().retainAll(probes.keySet());
    return new Plan(owners, probes, gossipPort);
  }

  private Optional<ReachResult> askThose(List<String> group, Plan plan, boolean fixed) {
    InetSocketAddress announced = gossip.announced();
    int port = plan.gossipPort();
    // With another port, what is announced is the end of a tunnel, or a former mapping.
    List<Report> reports = announced.getPort() == port ? ask(calls, group, true, plan) : List.of();
    Optional<ReachResult> current = result(announced, reports, plan);
    boolean isSeenThere = reports.stream().allMatch(it -> it.seen().equals(announced.getAddress()));
    boolean arrives = reports.stream().anyMatch(it -> it.open().contains(NetworkPort.udp(port)));
    if (fixed || (current.isPresent() && (isSeenThere || arrives))) {
      return current;
    }
    List<Report> agreeing = majority(ask(calls, group, false, plan));
    return agreeing.isEmpty()
        ? current
        : result(new InetSocketAddress(agreeing.get(0).seen(), port), agreeing, plan);
  }

  /** Members behind tunnels cannot see this node's outer address, but a housemate announces it. */
  private Optional<ReachResult> behindHousemate(Stream<Member> distant, Plan plan) {
    return distant
        .filter(it -> redirects.has(it.name()) && it.endpoint().port() == plan.gossipPort())
        .findFirst()
        .filter(any -> others().anyMatch(it -> TunnelPorts.holds(it.endpoint().port())))
        .flatMap(
            it -> {
              InetAddress router = Community.addressOf(it);
              return result(
                  new InetSocketAddress(router, plan.gossipPort()),
                  List.of(
                      new Report(it.name(), router, Set.of(NetworkPort.tcp(plan.gossipPort())))),
                  plan);
            });
  }

  private boolean listsNearby(String node, AddressFilter links) {
    return community.services().node(node).stream()
        .flatMap(
            it ->
                NodeAddress.read(it.attributes().getOrDefault(NodeAddress.ATTRIBUTE, "")).stream())
        .anyMatch(it -> links.areNeighbours(gossip.local().getAddress(), it.address()));
  }

  private Stream<Member> others() {
    String self = community.localMember().name();
    return community.members().stream()
        .filter(it -> !it.name().equals(self) && it.status() != MemberStatus.LEFT);
  }

  /** Returns the reports with the address that more than half of all have seen. */
  static List<Report> majority(List<Report> reports) {
    return reports.stream().collect(Collectors.groupingBy(Report::seen)).values().stream()
        .filter(same -> 2 * same.size() > reports.size())
        .findFirst()
        .orElse(List.of());
  }

  private static Map<NetworkPort, String> listening(
      Map<NetworkPort, String> declared, InetAddress local, int gossipPort) throws IOException {
    Map<NetworkPort, String> ports = new LinkedHashMap<>();
    ports.put(NetworkPort.tcp(gossipPort), ReachResult.GOSSIP);
    ports.put(NetworkPort.udp(gossipPort), ReachResult.GOSSIP);
    Set<NetworkPort> open =
        PortProbe.open(
            local,
            declared.keySet().stream()
                .filter(it -> !ReachResult.TUNNELS.equals(declared.get(it)))
                .toList());
    declared.forEach(
        (port, owner) -> {
          if (open.contains(port) || owner.equals(ReachResult.TUNNELS)) {
            ports.put(port, owner);
          }
        });
    return ports;
  }

  private Optional<ReachResult> result(InetSocketAddress at, List<Report> reports, Plan plan) {
    if (reports.isEmpty()) {
      return Optional.empty();
    }
    InetAddress local = gossip.local().getAddress();
    Set<NetworkPort> reached =
        reports.stream().flatMap(it -> it.open().stream()).collect(Collectors.toSet());
    Optional<String> housemate =
        others()
            .filter(
                it ->
                    it.endpoint().port() == at.getPort()
                        && Community.addressOf(it).equals(at.getAddress()))
            .map(Member::name)
            .findFirst()
            .filter(
                any ->
                    !at.getAddress().equals(local)
                        && reached.contains(NetworkPort.tcp(at.getPort()))
                        && !reached.contains(NetworkPort.udp(at.getPort())));
    // What accepts connections at a housemate's address is the housemate.
    Set<NetworkPort> open =
        plan.probes().entrySet().stream()
            .filter(it -> housemate.isEmpty() && reached.contains(it.getValue()))
            .map(Map.Entry::getKey)
            .collect(Collectors.toSet());
    return Optional.of(
        new ReachResult(
            at,
            local,
            reports.stream().map(Report::node).sorted().toList(),
            plan.owners(),
            open,
            housemate,
            clock.instant()));
  }

  private List<Report> ask(NodeCalls path, List<String> nodes, boolean announced, Plan plan) {
    int peerPort = plan.probesOf(ReachResult.PEER).map(NetworkPort::number).findFirst().orElse(0);
    List<Report> reports = new ArrayList<>();
    for (int i = 0; i < nodes.size() && reports.size() < ASKED; i++) {
      try {
        reports.add(
            protocol.ask(
                path,
                nodes.get(i),
                announced,
                NetworkPort.udp(plan.gossipPort()),
                peerPort,
                Set.copyOf(plan.probes().values())));
      } catch (IOException e) {
        log.debug("No reachability report node={} reason={}", nodes.get(i), e.getMessage());
      }
    }
    return fromOutside(
        reports,
        node -> community.services().node(node).map(it -> Community.addressOf(it.member())));
  }

  /**
   * Leaves out members that announce the address from which others see this node call. They are
   * behind the same router, and reach what nobody else does.
   */
  static List<Report> fromOutside(
      List<Report> reports, Function<String, Optional<InetAddress>> announced) {
    Set<InetAddress> seen = reports.stream().map(Report::seen).collect(Collectors.toSet());
    List<Report> outside =
        reports.stream()
            .filter(it -> announced.apply(it.node()).filter(seen::contains).isEmpty())
            .toList();
    return outside.isEmpty() ? reports : outside;
  }

  /** Returns some members to ask. An unreachable node may believe that all have failed. */
  private List<String> neighbours(Predicate<Member> where, Predicate<Map<String, String>> says) {
    int family = gossip.local().getAddress().getAddress().length;
    List<Member> members =
        others()
            .filter(it -> it.endpoint().address().length() == family)
            .collect(Collectors.toCollection(ArrayList::new));
    Collections.shuffle(members);
    members.sort(Comparator.comparing(it -> it.status() != MemberStatus.ALIVE));
    return members.stream()
        .filter(where)
        .limit(MOST_LOOKED_UP)
        .map(Member::name)
        .filter(
            it ->
                community.services().node(it).map(NodeRecord::attributes).filter(says).isPresent())
        .limit(MOST_TRIED)
        .toList();
  }

  private static boolean seesCallers(Map<String, String> said) {
    return said.containsKey(HostPeers.PORT_ATTRIBUTE)
        && !said.containsKey(HostPeers.TUNNEL_ATTRIBUTE);
  }
}
