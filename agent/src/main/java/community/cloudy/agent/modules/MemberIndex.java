package community.cloudy.agent.modules;

import community.cloudy.agent.community.Community;
import community.cloudy.agent.community.Coordinates;
import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.MemberStatus;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The members at one moment, by name and address. Never changed once made.
 *
 * @param change how many changes of the community it includes
 * @param madeAt by {@link System#nanoTime}
 * @param addresses of those that are alive
 * @param names the same the other way round; the first by name where several share an address
 * @param distances the round trips that are known
 */
record MemberIndex(
    long change,
    long madeAt,
    Map<String, InetAddress> addresses,
    Map<InetAddress, String> names,
    Map<String, Duration> distances) {
  /** Distances drift without a change of the community. */
  private static final Duration FRESH = Duration.ofSeconds(10);

  static MemberIndex of(Community community, long change) {
    MemberIndex index =
        new MemberIndex(
            change, System.nanoTime(), new HashMap<>(), new HashMap<>(), new HashMap<>());
    String self = community.localMember().name();
    Coordinates coordinates = community.coordinates();
    for (Member member : community.members()) {
      coordinates
          .roundTrip(self, member.name())
          .ifPresent(it -> index.distances.put(member.name(), it));
      if (member.status() == MemberStatus.ALIVE) {
        InetAddress address = Community.addressOf(member);
        index.addresses.put(member.name(), address);
        index.names.putIfAbsent(address, member.name());
      }
    }
    return index;
  }

  boolean isCurrent(long changes) {
    return change == changes && System.nanoTime() - madeAt < FRESH.toNanos();
  }
}
