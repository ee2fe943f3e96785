package community.cloudy.agent.peers;

import community.cloudy.agent.community.Community;
import community.cloudy.agent.peers.ReachProtocol.Probe;
import community.cloudy.agent.peers.ReachProtocol.Report;
import community.cloudy.agent.peers.TunnelClient.Route;
import community.cloudy.gossip.serf.Member;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One round of asking neighbours. Blocks for some seconds. The node may move meanwhile, so all that
 * is found holds for the addresses in {@code around}.
 *
 * @param direct calls announced addresses only: on another path, a neighbour would see another
 *     source
 * @param outer the router's port for each of this node's
 */
record ReachCheck(
    Neighbourhood around,
    Prober direct,
    Prober anyPath,
    UnaryOperator<NetworkPort> outer,
    InstantSource clock) {
  private static final Logger log = LoggerFactory.getLogger(ReachCheck.class);
  private static final int ASKED = 3;

  /** Has one neighbour probe this node. */
  interface Prober {
    Report ask(String node, Probe probe) throws IOException;
  }

  /**
   * Probes the announced address and, if gossip does not arrive there, the one that neighbours see.
   *
   * @param declared the ports beside gossip's; those on which nothing listens are left out
   * @param fixed whether the owner has set what is announced
   * @return empty if no neighbour answered
   */
  Optional<ReachResult> run(Map<NetworkPort, String> declared, boolean fixed) throws IOException {
    int port = (fixed ? around.announced() : around.local()).getPort();
    try (TunnelPorts tunnels = new TunnelPorts()) {
      Plan plan = plan(listening(declared, local(), port), port, fixed);
      plan.probesOf(ReachResult.TUNNELS).forEach(it -> tunnels.answer(local(), it));
      return askThose(around.outsiders(), plan, fixed).or(() -> withoutOutsiders(plan, fixed));
    }
  }

  private InetAddress local() {
    return around.local().getAddress();
  }

  private Optional<ReachResult> withoutOutsiders(Plan plan, boolean fixed) {
    InetSocketAddress announced = around.announced();
    if (!around.announcesOuter()) {
      return behindHousemate(plan).or(() -> askThose(around.nearby(), plan, fixed));
    }
    return announced.getPort() == plan.gossipPort()
        ? result(announced, ask(anyPath, around.guests(), plan.at(announced)), plan)
        : behindHousemate(plan);
  }

  /**
   * Probes the outer end of a tunnel that a housemate lends. This node connects to it inside the
   * home, which proves nothing of the router.
   *
   * @return empty for other tunnels, and if no neighbour answered
   */
  Optional<ReachResult> outerEnd(Route route) {
    InetSocketAddress at = route.gossip();
    if (!around.housemates().contains(route.node()) || at.getAddress().equals(route.inner())) {
      return Optional.empty();
    }
    NetworkPort gossip = NetworkPort.udp(at.getPort());
    NetworkPort peer = NetworkPort.tcp(at.getPort() + 1);
    List<Report> reports =
        ask(
            anyPath,
            Stream.concat(around.outsiders().stream(), around.guests().stream()).toList(),
            new Probe(Optional.of(at.getAddress()), gossip, peer.number(), Set.of(peer)));
    return reports.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new ReachResult(
                at,
                route.inner(),
                names(reports),
                Map.of(gossip, ReachResult.GOSSIP, peer, ReachResult.PEER),
                reached(reports),
                Optional.empty(),
                clock.instant()));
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

    Probe at(InetSocketAddress endpoint) {
      return probe(Optional.of(endpoint.getAddress()));
    }

    Probe probe(Optional<InetAddress> address) {
      return new Probe(
          address,
          NetworkPort.udp(gossipPort),
          probesOf(ReachResult.PEER).map(NetworkPort::number).findFirst().orElse(0),
          Set.copyOf(probes.values()));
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
                case ReachResult.PEER, ReachResult.INVITATIONS -> outer.apply(own);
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
    InetSocketAddress announced = around.announced();
    int port = plan.gossipPort();
    // With another port, what is announced is the end of a tunnel, or a former mapping.
    List<Report> reports =
        announced.getPort() == port ? ask(direct, group, plan.at(announced)) : List.of();
    Optional<ReachResult> current = result(announced, reports, plan);
    boolean isSeenThere = reports.stream().allMatch(it -> it.seen().equals(announced.getAddress()));
    boolean arrives = reached(reports).contains(NetworkPort.udp(port));
    if (fixed || (current.isPresent() && (isSeenThere || arrives))) {
      return current;
    }
    List<Report> agreeing = majority(ask(direct, group, plan.probe(Optional.empty())));
    return agreeing.isEmpty()
        ? current
        : result(new InetSocketAddress(agreeing.get(0).seen(), port), agreeing, plan);
  }

  /** Members behind tunnels cannot see this node's outer address, but a housemate announces it. */
  private Optional<ReachResult> behindHousemate(Plan plan) {
    int port = plan.gossipPort();
    return around.members().stream()
        .filter(it -> around.housemates().contains(it.name()) && it.endpoint().port() == port)
        .findFirst()
        .filter(
            any ->
                around.members().stream().anyMatch(it -> TunnelPorts.holds(it.endpoint().port())))
        .flatMap(
            it -> {
              InetAddress router = Community.addressOf(it);
              return result(
                  new InetSocketAddress(router, port),
                  List.of(new Report(it.name(), router, Set.of(NetworkPort.tcp(port)))),
                  plan);
            });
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
    Set<NetworkPort> reached = reached(reports);
    // The token arrived elsewhere, so what accepts connections there is the other member.
    Optional<String> takenBy =
        around
            .announcer(at)
            .filter(
                any ->
                    !at.getAddress().equals(local())
                        && reached.contains(NetworkPort.tcp(at.getPort()))
                        && !reached.contains(NetworkPort.udp(at.getPort())));
    Set<NetworkPort> open =
        plan.probes().entrySet().stream()
            .filter(it -> takenBy.isEmpty() && reached.contains(it.getValue()))
            .map(Map.Entry::getKey)
            .collect(Collectors.toSet());
    return Optional.of(
        new ReachResult(
            at, local(), names(reports), plan.owners(), open, takenBy, clock.instant()));
  }

  private static Set<NetworkPort> reached(List<Report> reports) {
    return reports.stream().flatMap(it -> it.open().stream()).collect(Collectors.toSet());
  }

  private static List<String> names(List<Report> reports) {
    return reports.stream().map(Report::node).sorted().toList();
  }

  private List<Report> ask(Prober prober, List<String> nodes, Probe probe) {
    List<Report> reports = new ArrayList<>();
    for (int i = 0; i < nodes.size() && reports.size() < ASKED; i++) {
      try {
        reports.add(prober.ask(nodes.get(i), probe));
      } catch (IOException e) {
        log.debug("No reachability report node={} reason={}", nodes.get(i), e.getMessage());
      }
    }
    return withoutHousemates(reports);
  }

  /**
   * A housemate in another subnet is not found by its key. It is behind the same router if it
   * announces the address from which others see this node call.
   */
  private List<Report> withoutHousemates(List<Report> reports) {
    Set<InetAddress> seen = reports.stream().map(Report::seen).collect(Collectors.toSet());
    Set<String> inside =
        around.members().stream()
            .filter(it -> seen.contains(Community.addressOf(it)))
            .map(Member::name)
            .filter(it -> !around.guests().contains(it))
            .collect(Collectors.toSet());
    List<Report> outside = reports.stream().filter(it -> !inside.contains(it.node())).toList();
    return outside.isEmpty() ? reports : outside;
  }
}
