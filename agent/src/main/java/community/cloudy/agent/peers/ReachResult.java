package community.cloudy.agent.peers;

import community.cloudy.base.Message;
import community.cloudy.services.spi.Issue;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What neighbours found at one address.
 *
 * @param at the gossip endpoint that they probed
 * @param ports the module that listens on each, or {@link #GOSSIP} or {@link #PEER}
 * @param open those that at least one of them reached
 * @param takenBy the member to which the router forwards this node's gossip port
 */
record ReachResult(
    InetSocketAddress at,
    InetAddress local,
    List<String> neighbours,
    Map<NetworkPort, String> ports,
    Set<NetworkPort> open,
    Optional<String> takenBy,
    Instant observed) {
  static final String GOSSIP = "gossip";
  static final String PEER = "peers";
  static final String TUNNELS = "tunnels";
  static final String INVITATIONS = "invitations";

  /** Returns a port as people read it; that of a tunnel as its range, such as 7800-7807/tcp. */
  String label(NetworkPort port) {
    if (!TUNNELS.equals(ports.get(port))) {
      return port.toString();
    }
    NetworkPort last = TunnelPorts.last(port);
    return (last.number() - TunnelHost.PORTS + 1) + "-" + last;
  }

  List<NetworkPort> closed() {
    return ports.keySet().stream().filter(it -> !open.contains(it)).toList();
  }

  String closedText() {
    return closed().stream().map(this::label).distinct().collect(Collectors.joining(", "));
  }

  boolean reaches(String owner) {
    return closed().stream().noneMatch(it -> owner.equals(ports.get(it)));
  }

  boolean behindNat() {
    return !at.getAddress().equals(local);
  }

  Optional<Issue> issue() {
    if (closed().isEmpty()) {
      return Optional.empty();
    }
    String list = closedText();
    String address = at.getAddress().getHostAddress();
    String who = String.join(", ", neighbours);
    Issue issue =
        reaches(GOSSIP)
            ? Issue.warning(
                "reachability", Message.of("ports-closed", list, address, who), observed)
            : Issue.failing("reachability", Message.of("node-unreachable", address, who), observed);
    if (takenBy.isPresent() && !reaches(GOSSIP)) {
      return Optional.of(issue.withFix(Message.of("ports-shared", takenBy.get())));
    }
    return Optional.of(
        issue.withFix(
            behindNat()
                ? Message.of("ports-forward", list, local.getHostAddress())
                : Message.of("ports-open", list)));
  }
}
