package community.cloudy.agent.peers;

import community.cloudy.agent.community.Community;
import community.cloudy.agent.config.AgentConfig;
import community.cloudy.agent.events.EventData;
import community.cloudy.agent.events.EventLog;
import community.cloudy.agent.events.EventType;
import community.cloudy.agent.invite.Invitations;
import community.cloudy.agent.modules.ModuleHost;
import community.cloudy.agent.timing.Activity;
import community.cloudy.base.Message;
import community.cloudy.base.TaskQueue;
import community.cloudy.base.Workers;
import community.cloudy.gossip.serf.DaemonThreads;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.json.RecordJson;
import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.PeerRoute;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the peer port and what depends on it. A node that is alone and has no module that answers
 * there opens none, which saves the memory of TLS. Thread-safe.
 */
public final class PeerService implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(PeerService.class);
  private static final Duration STEP = Duration.ofSeconds(3);

  private final Parts node;
  private final AgreementDecisions decisions;
  private final RouterMapping router;
  private final AgreementConfirmations confirmations;
  private final TaskQueue timer = TaskQueue.serial("peers").discarding();
  private final ExecutorService workers =
      Executors.newCachedThreadPool(new DaemonThreads("peers-work"));
  private final Set<String> working = ConcurrentHashMap.newKeySet();
  private final Map<String, Issue> failures = new ConcurrentHashMap<>();
  private volatile Optional<PeerNetwork> network = Optional.empty();
  private volatile List<Issue> agreementIssues = List.of();
  private List<Object> shown = List.of();

  /** What it needs of the node. */
  public record Parts(
      AgentConfig config,
      Community community,
      ModuleHost modules,
      Invitations invitations,
      EventLog events,
      Activity activity,
      InstantSource clock) {
    Path folder() {
      return config.node().data().resolve("peers");
    }

    boolean hasRoutes(PeerRoute.Callers callers) {
      return modules.running().stream()
          .flatMap(it -> it.module().peerRoutes().stream())
          .anyMatch(it -> it.callers() == callers);
    }
  }

  /** Does nothing before {@link #start}. */
  public PeerService(Parts node) {
    this.node = node;
    decisions = new AgreementDecisions(node.community(), node.modules());
    router = new RouterMapping(node.folder());
    confirmations = new AgreementConfirmations(node.clock(), System::nanoTime);
  }

  public PeerService start() {
    var unused =
        node.activity().follow(timer, Duration.ZERO, STEP, this::tick, "keep the peer port");
    node.modules().agreements().onChange(this::stepSoon);
    return this;
  }

  private void stepSoon() {
    timer.execute(this::step);
  }

  /** Returns whether nothing is to be retried, and no tunnel to be kept. */
  private boolean tick() {
    step();
    return issues().isEmpty()
        && network.map(PeerNetwork::isSettled).orElse(true)
        && node.modules().agreements().all().stream().noneMatch(PeerService::needsCare);
  }

  private static boolean needsCare(Agreement one) {
    return one.notes().containsKey(Agreement.UNSENT)
        || (one.pursued() && (!one.granted() || one.kind().equals(Agreement.TUNNEL)));
  }

  private synchronized void step() {
    safely(
        "keep the peer port",
        () -> {
          if (network.isEmpty()
              && !timer.isShutdown()
              && (node.hasRoutes(PeerRoute.Callers.ANYBODY)
                  // Modules call their own node like any member, as for a public certificate.
                  || node.hasRoutes(PeerRoute.Callers.MEMBERS)
                  || node.community().members().size() > 1)) {
            network =
                node.community()
                    .gossipPort()
                    .map(
                        gossip ->
                            new PeerNetwork(
                                node, gossip, decisions, confirmations, router, this::stepSoon));
          }
          network.ifPresent(
              open -> {
                inBackground("check reachability", () -> open.checkReach(false));
                inBackground("find members nearby", open::redirectGossip);
                inBackground("check for a clone", open::checkForClone);
                open.step();
              });
          List<Agreement> all = node.modules().agreements().all();
          confirmations.expect(all);
          if (all.isEmpty()) {
            agreementIssues = List.of();
          } else {
            inBackground(
                "follow agreements",
                () -> {
                  agreementIssues = decisions.followUp(node.clock().instant());
                  network.ifPresent(PeerNetwork::sendAgreements);
                });
          }
          network.ifPresent(open -> tellPages(List.of(all, status())));
        });
  }

  private void tellPages(List<Object> now) {
    if (!shown.isEmpty() && !now.equals(shown)) {
      node.events()
          .publishNewest(
              EventType.RESOURCE,
              PeerServer.NODE,
              RecordJson.of(new EventData.Name(PeerServer.NODE)));
    }
    shown = now;
  }

  /** Does it unless it is under way. */
  private void inBackground(String what, Runnable work) {
    if (working.add(what)) {
      workers.execute(
          () -> {
            safely(what, work);
            working.remove(what);
          });
    }
  }

  private void safely(String what, Runnable work) {
    try {
      work.run();
      failures.remove(what);
    } catch (RuntimeException | LinkageError e) {
      Issue issue = Issue.warning("peers", Message.of("peers-failed", e), node.clock().instant());
      if (failures.put(what, issue) == null && !timer.isShutdown()) {
        log.warn("Could not {} reason={}", what, e.toString());
      }
    }
  }

  public AgreementDecisions decisions() {
    return decisions;
  }

  public AgreementConfirmations confirmations() {
    return confirmations;
  }

  /** Asks the neighbours now whether their agreements hold; blocks. */
  public void confirmAgreements() {
    network.ifPresent(PeerNetwork::confirmAgreements);
  }

  /** Returns what is wrong now. */
  public List<Issue> issues() {
    return Stream.of(
            network.map(PeerNetwork::issues).orElse(List.of()),
            agreementIssues,
            failures.values().stream().limit(1).toList())
        .flatMap(List::stream)
        .toList();
  }

  public NetworkStatus status() {
    return NetworkStatus.of(
        node.community(),
        network.flatMap(PeerNetwork::result),
        network.flatMap(PeerNetwork::tunnel),
        network.flatMap(PeerNetwork::closedEnd).isPresent(),
        router.isAllowed(),
        issues().stream().filter(it -> !it.code().equals("agreement-asked")).toList());
  }

  /** Returns where this node may be reached now. */
  public OwnAddresses addresses() {
    return new OwnAddresses(node, network.flatMap(PeerNetwork::tunnel), router);
  }

  /** Has neighbours check the ports now; blocks. */
  public void check() {
    network.ifPresent(open -> open.checkReach(true));
  }

  /** Allows or forbids asking the router for port mappings. */
  public void askRouter(boolean allowed) {
    router.allow(allowed);
  }

  @Override
  public void close() {
    Workers.close(timer, () -> Workers.close(workers, this::closeNetwork));
  }

  private void closeNetwork() {
    Optional<PeerNetwork> open;
    synchronized (this) {
      open = network;
    }
    // Outside the lock, which a request that is being answered may need.
    open.ifPresent(PeerNetwork::close);
  }
}
