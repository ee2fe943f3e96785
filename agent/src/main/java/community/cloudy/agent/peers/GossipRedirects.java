package community.cloudy.agent.peers;

import community.cloudy.agent.community.Community;
import community.cloudy.agent.community.GossipPort;
import community.cloudy.agent.community.NodeAddress;
import community.cloudy.agent.modules.HostPeers;
import community.cloudy.gossip.discovery.NodeRecord;
import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.MemberStatus;
import community.cloudy.gossip.serf.Networks;
import community.cloudy.gossip.serf.transport.Endpoint;
import community.cloudy.gossip.serf.wire.Bytes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends gossip to a member's address in this subnet, if its key answers there and not at the
 * announced one. Without hairpin NAT, that is so for housemates and for the guests of their
 * tunnels.
 */
final class GossipRedirects {
  private static final Logger log = LoggerFactory.getLogger(GossipRedirects.class);
  private static final int MOST = 24;
  private static final long SOONEST = TimeUnit.SECONDS.toNanos(3);
  private static final long LATEST = TimeUnit.MINUTES.toNanos(10);

  private final Community community;
  private final GossipPort gossip;
  private final HostPeers peers;
  private final Networks heard;
  private final Map<String, Attempt> attempts = new HashMap<>();
  private final Map<String, Redirect> redirects = new ConcurrentHashMap<>();
  private Map<Endpoint, InetSocketAddress> applied = Map.of();

  private record Attempt(List<Object> inputs, long nanos, long pause) {}

  private record Redirect(Endpoint announced, NodeAddress to) {}

  GossipRedirects(Community community, GossipPort gossip, HostPeers peers, Networks heard) {
    this.community = community;
    this.gossip = gossip;
    this.peers = peers;
    this.heard = heard;
  }

  /** Tells whether a member is reached in this subnet instead of where it is announced. */
  private boolean has(String node) {
    return redirects.containsKey(node);
  }

  /**
   * Dials the members that are due; blocks. Most homes have the same subnet, so in a larger
   * community only those at this node's outer address are tried.
   */
  synchronized void update(InetAddress outer) {
    String self = community.localMember().name();
    List<Member> all = community.members();
    List<String> names =
        all.stream()
            .filter(
                it -> all.size() <= MOST || has(it.name()) || Community.addressOf(it).equals(outer))
            .map(Member::name)
            .filter(it -> !it.equals(self))
            .limit(MOST)
            .toList();
    attempts.keySet().retainAll(names);
    redirects.keySet().retainAll(names);
    apply();
    for (String name : names) {
      community.services().node(name).ifPresent(this::check);
      apply();
    }
  }

  private void check(NodeRecord node) {
    Member member = node.member();
    String name = member.name();
    List<Object> inputs =
        List.of(member.endpoint(), member.status(), node.attributes(), gossip.local());
    Optional<Attempt> last =
        Optional.ofNullable(attempts.get(name)).filter(it -> it.inputs().equals(inputs));
    if (last.filter(it -> System.nanoTime() - it.nanos() < it.pause()).isPresent()) {
      return;
    }
    List<NodeAddress> nearby =
        peers.nearbyAddresses(node).stream()
            .filter(it -> heard.admit(Bytes.wrap(it.address().getAddress())))
            .toList();
    long pause = LATEST;
    try {
      if (!nearby.isEmpty()) {
        NodeAddress found = peers.locate(node, nearby::contains);
        redirects.put(name, new Redirect(member.endpoint(), found));
      }
    } catch (IOException e) {
      // Its redirect stays: a restarted node may open its peer port only once gossip has found it.
      pause = Math.min(LATEST, last.map(it -> 2 * it.pause()).orElse(SOONEST));
      log.debug("Could not find a member nearby node={} reason={}", name, e.getMessage());
    }
    // A node that starts lists nothing for a moment.
    if (node.attributes().containsKey(HostPeers.PORT_ATTRIBUTE)) {
      redirects
          .entrySet()
          .removeIf(
              it ->
                  it.getKey().equals(name)
                      && !(nearby.contains(it.getValue().to())
                          && it.getValue().announced().equals(member.endpoint())));
    }
    attempts.put(name, new Attempt(inputs, System.nanoTime(), pause));
  }

  private void apply() {
    Map<Endpoint, InetSocketAddress> now = new HashMap<>();
    redirects.values().forEach(it -> now.put(it.announced(), it.to().gossip()));
    // A member must not draw another's gossip by announcing the same endpoint.
    if (!now.isEmpty()) {
      community.members().stream()
          .filter(it -> it.status() == MemberStatus.ALIVE && !has(it.name()))
          .forEach(it -> now.remove(it.endpoint()));
    }
    if (!now.equals(applied)) {
      applied = now;
      gossip.redirect(now);
    }
  }
}
