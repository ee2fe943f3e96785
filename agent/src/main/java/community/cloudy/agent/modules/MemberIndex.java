package community.cloudy.agent.modules;

import community.cloudy.agent.community.Changes;
import community.cloudy.agent.community.Community;
import community.cloudy.agent.community.Coordinates;
import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.MemberStatus;
import community.cloudy.services.spi.ChangedNodes;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The members with their addresses and distances. A change costs one lookup. Thread-safe. */
final class MemberIndex {
  /**
   * Distances drift without a signal. Reading them less often in a larger community keeps the cost
   * flat.
   */
  private static final long FRESH_PER_MEMBER = TimeUnit.MILLISECONDS.toNanos(100);

  private final Community community;
  private final ChangedNodes changed = new ChangedNodes(32);
  private final Map<String, InetAddress> addresses = new HashMap<>();
  private Map<String, Duration> distances = Map.of();
  private long readAt = System.nanoTime();
  private long distancesUntil = System.nanoTime();

  MemberIndex(Community community, Changes changes) {
    this.community = community;
    changes.onMemberChange(changed);
  }

  /** Returns the address of a member that is alive. */
  synchronized Optional<InetAddress> address(String node) {
    update();
    return Optional.ofNullable(addresses.get(node));
  }

  /** Returns the known round trips, in a map that never changes. */
  synchronized Map<String, Duration> distances() {
    update();
    if (System.nanoTime() - distancesUntil >= 0) {
      String self = community.localMember().name();
      Coordinates coordinates = community.coordinates();
      Map<String, Duration> now = new HashMap<>();
      coordinates
          .byNode()
          .keySet()
          .forEach(node -> coordinates.roundTrip(self, node).ifPresent(it -> now.put(node, it)));
      distances = now;
      distancesUntil = System.nanoTime() + FRESH_PER_MEMBER * Math.max(10, addresses.size());
    }
    return distances;
  }

  private void update() {
    // A member that starts or stops leaving causes no event.
    if (System.nanoTime() - readAt > FRESH_PER_MEMBER * Math.max(100, addresses.size())) {
      changed.accept(Optional.empty());
    }
    changed.drain(
        nodes -> nodes.forEach(node -> put(node, community.member(node))),
        () -> {
          readAt = System.nanoTime();
          addresses.clear();
          community.members().forEach(member -> put(member.name(), Optional.of(member)));
          distancesUntil = System.nanoTime();
        });
  }

  private void put(String node, Optional<Member> member) {
    addresses.remove(node);
    member
        .filter(it -> it.status() == MemberStatus.ALIVE)
        .ifPresent(it -> addresses.put(node, Community.addressOf(it)));
  }
}
