package community.cloudy.agent.peers;

import community.cloudy.agent.community.GossipPort;
import community.cloudy.agent.peers.TunnelClient.Route;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides when neighbours are asked, and keeps what they found. Thread-safe. */
final class Reachability {
  private static final Logger log = LoggerFactory.getLogger(Reachability.class);
  private static final long SOONEST = TimeUnit.SECONDS.toNanos(4);
  private static final long WHILE_SUSPECTED = TimeUnit.SECONDS.toNanos(20);
  private static final long WHILE_CLOSED = TimeUnit.MINUTES.toNanos(2);
  private static final long LATEST = TimeUnit.MINUTES.toNanos(15);

  private final GossipPort gossip;
  private final Function<List<String>, ReachCheck> checks;
  private final RouterMapping router;
  private final boolean fixed;
  private volatile Optional<ReachResult> result = Optional.empty();
  private volatile Map<InetSocketAddress, ReachResult> outerEnds = Map.of();
  private List<Object> inputs = List.of();
  private long refutations;
  private long checkedAt;
  private long pause;

  /**
   * Checks nothing yet.
   *
   * @param checks prepares a check, given the hosts of this node's tunnels
   */
  Reachability(
      GossipPort gossip,
      Function<List<String>, ReachCheck> checks,
      RouterMapping router,
      boolean fixed) {
    this.gossip = gossip;
    this.checks = checks;
    this.router = router;
    this.fixed = fixed;
  }

  /** Returns what the last check found; empty if no neighbour answered. */
  Optional<ReachResult> result() {
    return result.filter(it -> it.local().equals(gossip.local().getAddress()));
  }

  /** Returns what outsiders last found at a tunnel that a housemate lends. */
  Optional<ReachResult> outerEnd(Route route) {
    return Optional.ofNullable(outerEnds.get(route.gossip()));
  }

  /**
   * Checks soon after anything has changed or others suspect this node, and ever more seldom while
   * all stays the same.
   *
   * @param rival another member that announces this node's endpoint
   * @return whether it has checked
   */
  synchronized boolean checkIfDue(
      Map<NetworkPort, String> ports, List<Route> tunnels, Optional<String> rival) {
    List<Object> now =
        List.of(ports, gossip.local(), tunnels.stream().map(Route::gossip).toList(), rival);
    long waited = System.nanoTime() - checkedAt;
    if (!now.equals(inputs)) {
      inputs = now;
      pause = 0;
    } else if (waited <= pause
        && (waited <= WHILE_SUSPECTED || gossip.refutations() == refutations)) {
      return false;
    }
    check(ports, tunnels);
    return true;
  }

  synchronized void check(Map<NetworkPort, String> ports, List<Route> tunnels) {
    refutations = gossip.refutations();
    ReachCheck check = checks.apply(tunnels.stream().map(Route::node).toList());
    try {
      Optional<ReachResult> found = check.run(ports, fixed);
      List<RouterMapping.Mapping> granted = router.granted();
      boolean isMapped = found.filter(ReachResult::behindNat).filter(router::request).isPresent();
      List<NetworkPort> known = result.map(ReachResult::closed).orElse(List.of());
      // A port that is newly closed is probed twice, because radio links lose packets.
      if (!granted.equals(router.granted())
          || found
              .filter(it -> !it.closed().isEmpty() && (isMapped || !known.containsAll(it.closed())))
              .isPresent()) {
        found = check.run(ports, fixed);
      }
      if (found.isPresent() != result.isPresent()) {
        pause = 0;
      }
      result = found;
    } catch (IOException e) {
      log.warn("Could not check the ports reason={}", e.getMessage());
    }
    checkOuterEnds(check, tunnels);
    boolean isOpen = result.filter(it -> it.closed().isEmpty()).isPresent();
    pause =
        isOpen
            ? Math.min(LATEST, Math.max(WHILE_SUSPECTED, 4 * pause))
            : Math.min(WHILE_CLOSED, Math.max(SOONEST, pause + pause / 2));
    checkedAt = System.nanoTime();
  }

  /** While no outsider answers, the last finding stays. */
  private void checkOuterEnds(ReachCheck check, List<Route> tunnels) {
    Map<InetSocketAddress, ReachResult> found = new HashMap<>();
    for (Route route : tunnels) {
      check
          .outerEnd(route)
          .flatMap(it -> it.closed().isEmpty() ? Optional.of(it) : check.outerEnd(route))
          .or(() -> outerEnd(route))
          .ifPresent(it -> found.put(route.gossip(), it));
    }
    outerEnds = found;
  }
}
