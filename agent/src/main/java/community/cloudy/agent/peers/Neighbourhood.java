package community.cloudy.agent.peers;

import community.cloudy.agent.community.AddressFilter;
import community.cloudy.agent.community.Community;
import community.cloudy.agent.community.GossipPort;
import community.cloudy.agent.community.NodeAddress;
import community.cloudy.agent.modules.HostPeers;
import community.cloudy.gossip.discovery.NodeRecord;
import community.cloudy.gossip.serf.DaemonThreads;
import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.MemberStatus;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where this node is when a check of its ports begins, and whom it may ask.
 *
 * @param announcesOuter whether the announced address is outside this node's subnet
 * @param members all others
 * @param outsiders some outside this home that see where a call comes from
 * @param guests some outside this home that are behind tunnels, and so do not
 * @param nearby some that announce an address in this subnet
 * @param housemates those that announce another address, but whose key answers in this subnet. They
 *     reach what nobody else does, and without hairpin NAT not what others do
 */
record Neighbourhood(
    InetSocketAddress local,
    InetSocketAddress announced,
    boolean announcesOuter,
    List<Member> members,
    List<String> outsiders,
    List<String> guests,
    List<String> nearby,
    Set<String> housemates) {
  private static final int MOST_TRIED = 6;
  private static final int MOST_LOOKED_UP = 200;

  /**
   * Finds the housemates; blocks for some seconds.
   *
   * @param hosts those that lend this node a tunnel
   */
  static Neighbourhood of(
      Community community, GossipPort gossip, HostPeers peers, List<String> hosts) {
    InetSocketAddress local = gossip.local();
    InetSocketAddress announced = gossip.announced();
    AddressFilter links = peers.filter();
    Predicate<InetAddress> isNear = it -> links.areNeighbours(local.getAddress(), it);
    List<Member> members = others(community, local.getAddress());
    Predicate<Member> isDistant = it -> !isNear.test(Community.addressOf(it));
    List<NodeRecord> direct =
        some(community, members.stream().filter(isDistant), Neighbourhood::seesCallers);
    List<NodeRecord> guests =
        some(
            community,
            members.stream()
                .filter(isDistant)
                .filter(it -> TunnelPorts.holds(it.endpoint().port())),
            it -> it.containsKey(HostPeers.TUNNEL_ATTRIBUTE));
    List<NodeRecord> nearby =
        some(community, members.stream().filter(isDistant.negate()), Neighbourhood::seesCallers);
    Set<String> housemates =
        inSubnet(
            peers,
            Stream.concat(
                Stream.concat(direct.stream(), guests.stream()),
                hosts.stream().flatMap(it -> community.services().node(it).stream())));
    return new Neighbourhood(
        local,
        announced,
        !isNear.test(announced.getAddress()),
        members,
        names(direct, housemates),
        names(guests, housemates),
        names(nearby, Set.of()),
        housemates);
  }

  /** The living come first, but an unreachable node may believe that all have failed. */
  private static List<Member> others(Community community, InetAddress local) {
    String self = community.localMember().name();
    List<Member> members =
        community.members().stream()
            .filter(it -> !it.name().equals(self) && it.status() != MemberStatus.LEFT)
            .filter(it -> it.endpoint().address().length() == local.getAddress().length)
            .collect(Collectors.toCollection(ArrayList::new));
    Collections.shuffle(members);
    members.sort(Comparator.comparing(it -> it.status() != MemberStatus.ALIVE));
    return members;
  }

  /** Looks up no more than it needs, because the records of distant zones are fetched. */
  private static List<NodeRecord> some(
      Community community, Stream<Member> among, Predicate<Map<String, String>> says) {
    return among
        .limit(MOST_LOOKED_UP)
        .flatMap(it -> community.services().node(it.name()).stream())
        .filter(it -> says.test(it.attributes()))
        .limit(MOST_TRIED)
        .toList();
  }

  private static List<String> names(List<NodeRecord> nodes, Set<String> without) {
    return nodes.stream()
        .map(it -> it.member().name())
        .filter(it -> !without.contains(it))
        .toList();
  }

  private static boolean seesCallers(Map<String, String> said) {
    return said.containsKey(HostPeers.PORT_ATTRIBUTE)
        && !said.containsKey(HostPeers.TUNNEL_ATTRIBUTE);
  }

  /** Dials all at once: most homes have the same subnet, so most of these addresses are silent. */
  private static Set<String> inSubnet(HostPeers peers, Stream<NodeRecord> nodes) {
    Map<String, CompletableFuture<Boolean>> dialled = new HashMap<>();
    nodes.forEach(
        node -> {
          // A guest from anywhere answers at its tunnel's ports.
          List<NodeAddress> own =
              peers.nearbyAddresses(node).stream()
                  .filter(it -> !TunnelPorts.holds(it.gossipPort()))
                  .toList();
          if (!own.isEmpty()) {
            dialled.computeIfAbsent(
                node.member().name(),
                any ->
                    CompletableFuture.supplyAsync(
                        () -> own.stream().anyMatch(it -> peers.answersAt(it.peer(), node.key())),
                        work -> DaemonThreads.start("find-housemate", work)));
          }
        });
    return dialled.entrySet().stream()
        .filter(it -> it.getValue().join())
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /** Returns a member that announces this endpoint. */
  Optional<String> announcer(InetSocketAddress at) {
    return members.stream()
        .filter(it -> GossipPort.endpointOf(it).equals(at))
        .map(Member::name)
        .findFirst();
  }
}
