package community.cloudy.gossip.serf;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The address at which a node says that it is, and why that one.
 *
 * @param address the address
 * @param link the network interface that has it; empty if none does
 * @param reason why it was chosen
 */
public record OwnAddress(InetAddress address, String link, Reason reason) {
  /**
   * Stands in until the host has an address. It is not 127.0.0.1, which people write for what must
   * stay on loopback after the node has moved.
   */
  static final OwnAddress MISSING =
      new OwnAddress(Addresses.resolve("127.255.255.254", 0).getAddress(), "", Reason.LEFT_OVER);

  /** Tells whether the host has had no address since the start, so that the node is on loopback. */
  public boolean isMissing() {
    return equals(MISSING);
  }

  /** Why an address was chosen. */
  public enum Reason {
    /** The configuration names it. */
    CONFIGURED,
    /** A member has answered a connection from it. */
    MEMBERS,
    /** The default route leaves by its link. */
    DEFAULT_ROUTE,
    /** No other could be used by others. */
    LEFT_OVER
  }

  /**
   * Chooses among the host's addresses. Containers' bridges never count, and a tunnel only if
   * members are behind it.
   *
   * @param sources for each member that there is a route to, the address it is reached from
   * @param confirmed the addresses from which an exchange has succeeded; a route proves nothing,
   *     because the default route matches every member
   * @param present the address told so far; it stays where another is no better
   */
  static Optional<OwnAddress> choose(
      List<HostAddress> all,
      List<InetAddress> sources,
      List<InetAddress> confirmed,
      Optional<InetAddress> present) {
    Predicate<HostAddress> isPresent = a -> present.equals(Optional.of(a.address()));
    Comparator<HostAddress> best =
        Comparator.<HostAddress>comparingInt(a -> -Collections.frequency(sources, a.address()))
            .thenComparing(a -> a.use() == HostAddress.Use.TUNNEL)
            .thenComparing(a -> !(isPresent.test(a) && sources.contains(a.address())))
            .thenComparing(a -> !a.outward())
            .thenComparingInt(OwnAddress::rank)
            .thenComparing(a -> !isPresent.test(a));
    return all.stream()
        .filter(OwnAddress::isCandidate)
        .min(best)
        .map(a -> new OwnAddress(a.address(), a.link(), reason(a, confirmed)));
  }

  static boolean isCandidate(HostAddress each) {
    return each.use() == HostAddress.Use.OTHERS || each.use() == HostAddress.Use.TUNNEL;
  }

  private static Reason reason(HostAddress chosen, List<InetAddress> confirmed) {
    if (confirmed.contains(chosen.address())) {
      return Reason.MEMBERS;
    }
    return chosen.outward() ? Reason.DEFAULT_ROUTE : Reason.LEFT_OVER;
  }

  /** Private IPv4 first, as Serf does: community networks live in 10.0.0.0/8. */
  private static int rank(HostAddress each) {
    InetAddress address = each.address();
    return (address instanceof Inet4Address ? 0 : 2) + (address.isSiteLocalAddress() ? 0 : 1);
  }
}
