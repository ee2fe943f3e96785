package community.cloudy.agent.peers;

import community.cloudy.agent.community.Services;
import community.cloudy.agent.peers.TunnelClient.Route;
import community.cloudy.base.Message;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.Relays;
import community.cloudy.services.spi.peer.Agreement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** This node's tunnels. All are kept open, so that another takes over at once. Thread-safe. */
final class Tunnels implements AutoCloseable {
  private final TunnelClient.Setup setup;
  private final Map<Agreement, TunnelClient> clients = new LinkedHashMap<>();
  private boolean closed;

  Tunnels(TunnelClient.Setup setup) {
    this.setup = setup;
  }

  /**
   * Keeps these open and no others, and returns the one to use: the announced one as long as it
   * works.
   *
   * @param isClosed tells those that outsiders do not reach, which are used only if all are so
   */
  synchronized Optional<Route> keep(List<Agreement> wanted, Predicate<Route> isClosed) {
    clients.forEach(
        (agreement, client) -> {
          if (!wanted.contains(agreement)) {
            client.close();
          }
        });
    clients.keySet().retainAll(wanted);
    if (!closed) {
      wanted.forEach(one -> clients.computeIfAbsent(one, it -> new TunnelClient(it, setup)));
    }
    List<Route> all = routes();
    List<Route> open =
        all.stream().allMatch(isClosed) ? all : all.stream().filter(isClosed.negate()).toList();
    boolean areAllTried =
        clients.values().stream()
            .allMatch(it -> it.route().isPresent() || it.problem().isPresent());
    return open.stream()
        .filter(it -> it.gossip().equals(setup.gossip().announced()))
        .findFirst()
        .or(() -> open.stream().filter(any -> areAllTried).findFirst());
  }

  synchronized List<Route> routes() {
    return clients.values().stream().flatMap(it -> it.route().stream()).toList();
  }

  /** Returns a neighbour at which another box with this node's key has the tunnel. */
  synchronized Optional<String> heldAt() {
    return clients.entrySet().stream()
        .filter(it -> it.getValue().isHeld())
        .map(it -> it.getKey().node())
        .findFirst();
  }

  synchronized List<Issue> issues(Optional<Route> used, Instant now) {
    List<Issue> issues = new ArrayList<>();
    clients.forEach(
        (agreement, client) ->
            client
                .problem()
                .filter(any -> !client.isHeld())
                .ifPresent(
                    reason ->
                        issues.add(
                            Issue.warning(
                                    "tunnel " + agreement.node(),
                                    Message.of(
                                        "tunnel-down", agreement.node(), Message.uncoded(reason)),
                                    now)
                                .withFix(
                                    Message.of(
                                        "tunnel-down-fix",
                                        agreement.terms().getOrDefault("ports", ""))))));
    used.map(Route::node)
        .filter(this::lacksRelay)
        .ifPresent(
            node ->
                issues.add(
                    Issue.warning("tunnel HTTPS", Message.of("tunnel-no-relay", node), now)
                        .withFix(Message.of("tunnel-no-relay-fix"))));
    return issues;
  }

  private boolean lacksRelay(String neighbour) {
    Services services = setup.community().services();
    return services
        .of(setup.community().localMember().name())
        .filter(it -> it.offer().type().equals("door"))
        .anyMatch(
            door ->
                Relays.publicNames(door)
                    .or(() -> Relays.communityNames(door))
                    .filter(
                        wish ->
                            services
                                .of(neighbour)
                                .anyMatch(
                                    relay ->
                                        Relays.leads(relay, wish.node(), wish.name())
                                            && relay.offer().endpoints().get(0).port()
                                                == wish.port()))
                    .isEmpty());
  }

  @Override
  public synchronized void close() {
    closed = true;
    clients.values().forEach(TunnelClient::close);
  }
}
