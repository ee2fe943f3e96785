package community.cloudy.agent.peers;

import community.cloudy.agent.peers.TunnelClient.Route;
import community.cloudy.base.Message;
import community.cloudy.services.spi.Issue;
import community.cloudy.settings.HostPort;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What is wrong with the way to this node.
 *
 * @param result of the last check of its own ports
 */
record ReachIssues(Optional<ReachResult> result, Instant now) {
  /**
   * For a node without a tunnel.
   *
   * @param rival another member that announces the same endpoint
   * @param refusal what the router has answered
   */
  List<Issue> at(InetSocketAddress announced, Optional<String> rival, Optional<Message> refusal) {
    List<Issue> issues = new ArrayList<>();
    result
        .flatMap(ReachResult::issue)
        .ifPresent(
            closed -> {
              issues.add(closed);
              refusal.ifPresent(why -> issues.add(Issue.warning("router", why, closed.observed())));
            });
    if (result.isEmpty() && rival.isPresent()) {
      HostPort at = new HostPort(announced.getAddress().getHostAddress(), announced.getPort());
      issues.add(
          Issue.failing("reachability", Message.of("endpoint-shared", rival.get(), at), now)
              .withFix(Message.of("endpoint-shared-fix")));
    }
    return issues;
  }

  /**
   * For a node that uses a tunnel.
   *
   * @param closedEnd the evidence that outsiders do not reach it
   */
  List<Issue> behind(Route tunnel, Optional<ReachResult> closedEnd) {
    List<Issue> issues = new ArrayList<>();
    closedEnd.map(it -> unreachable(tunnel, it)).ifPresent(issues::add);
    result
        .filter(it -> it.ports().containsValue(ReachResult.TUNNELS))
        .map(
            it ->
                Issue.warning(
                        "tunnel " + TunnelHost.FIRST_PORT,
                        Message.of("tunnel-host-behind"),
                        it.observed())
                    .withFix(Message.of("tunnel-host-behind-fix", it.closedText())))
        .ifPresent(issues::add);
    return issues;
  }

  private static Issue unreachable(Route tunnel, ReachResult end) {
    int first = end.at().getPort() - 1;
    return Issue.failing(
            "reachability",
            Message.of(
                "node-unreachable",
                end.at().getAddress().getHostAddress(),
                String.join(", ", end.neighbours())),
            end.observed())
        .withFix(
            Message.of(
                "tunnel-forward",
                first + "-" + (first + TunnelHost.PORTS - 1),
                end.local().getHostAddress(),
                tunnel.node()));
  }
}
