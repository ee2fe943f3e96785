package community.cloudy.services.standin;

import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.carry.Delegation;
import community.cloudy.services.spi.peer.Peers;
import community.cloudy.services.standin.FailoverState.Consent;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Polls the peer's status for one controller, and notifies the peer of changes here. Used by one
 * thread at a time, except for {@link #wake}.
 */
final class PeerHeartbeat {
  private static final int MAX_MISSES = 3;

  /** Ticks between heartbeats while nothing changes. */
  private static final long IDLE_INTERVAL = FailoverController.ticks(Duration.ofMinutes(1));

  private final ModuleContext context;
  private final FailoverClient client;
  private final FailoverControllers controllers;
  private final FailoverController controller;
  private final AtomicBoolean isPollDue = new AtomicBoolean(true);
  private final AtomicLong ticksSincePoll = new AtomicLong();
  private int misses;
  private Optional<PeerStatus> lastNotified = Optional.empty();

  PeerHeartbeat(
      ModuleContext context,
      FailoverClient client,
      FailoverControllers controllers,
      FailoverController controller) {
    this.context = context;
    this.client = client;
    this.controllers = controllers;
    this.controller = controller;
  }

  /** Counts a tick. */
  void tick() {
    controller.setUnreachable(Peers.of(context).isUnreachable());
    // The silence of a revoked node is no reason to fail over.
    controller.tick(
        isRevoked()
            || (context.catalogue().address(controller.peerName()).isPresent() && !onlyCallsOut()));
    if (ticksSincePoll.incrementAndGet() >= IDLE_INTERVAL) {
      wake();
    }
  }

  /**
   * A node that can only call out refutes each gossip report of its failure. Its own finding that
   * it is unreachable counts only together with failed calls from here, because either alone may
   * come from one bad link.
   */
  private boolean onlyCallsOut() {
    return controller.peerStatus().isEmpty()
        && context.catalogue().of(controller.peerName()).stream()
            .filter(it -> it.offer().type().equals(Delegation.AWAY) && it.key().isPresent())
            .filter(it -> FailoverProtocol.party(it).equals(controller.peer()))
            .anyMatch(it -> it.offer().attributes().containsKey(Delegation.UNREACHABLE));
  }

  private boolean isRevoked() {
    return controller.state().terms().isRevokedIn(context.catalogue());
  }

  /** Makes the next poll fetch the status without waiting for the interval. */
  void wake() {
    isPollDue.set(true);
  }

  /** Fetches the peer's status, if a heartbeat is due. */
  void poll() {
    if (isRevoked()) {
      controller.onHeartbeat(Optional.empty());
      recordResult(Message.of("standin-key-revoked").toString());
      return;
    }
    // An unreachable node gets no notifications, and may believe that all others have failed.
    boolean isUnreachable = Peers.of(context).isUnreachable();
    boolean isPeerAlive =
        isUnreachable || context.catalogue().address(controller.peerName()).isPresent();
    if (isPeerAlive
        && !isPollDue.getAndSet(false)
        && !controller.isAwaitingPeer()
        && !isUnreachable) {
      return;
    }
    // Looked up only now, because it scans all services of the community.
    Optional<Service> at =
        isPeerAlive ? FailoverProtocol.announced(context, controller.peer()) : Optional.empty();
    if (at.isPresent()) {
      ticksSincePoll.set(0);
      fetchStatus(at.get());
    } else {
      controller.onHeartbeat(Optional.empty());
      recordResult("");
      wake();
    }
  }

  private void fetchStatus(Service at) {
    FailoverTerms terms = controller.state().terms();
    try {
      Optional<PeerStatus> status =
          client.fetchStatus(at, terms.id()).filter(it -> isSame(it.pact().terms(), terms));
      controller.onHeartbeat(status);
      recordResult(status.isPresent() ? "" : onUnknownToPeer(at, terms));
      if (controller.isPrimary()) {
        new FailoverTermsBuilder(context).renew(controller);
      } else {
        status.ifPresent(it -> adoptTerms(it.pact().terms()));
      }
    } catch (IOException e) {
      controller.onHeartbeat(Optional.empty());
      recordResult(Message.of("standin-peer-port", at.node(), e.getMessage()).toString());
    }
  }

  /**
   * Handles a peer that has no state for this app, and returns the problem to report. A primary
   * that was restored from an older backup has none either, and the replica here may be all that is
   * left.
   */
  private String onUnknownToPeer(Service at, FailoverTerms terms) throws IOException {
    if (controller.isPrimary()) {
      client.notifyPeer(at, terms.id());
      return Message.of("standin-unfetched", at.node()).toString();
    } else if (!controller.state().held().exists() || client.hasEnded(at, terms)) {
      onEndedByPrimary();
      return "";
    }
    return Message.of("standin-unknown", at.node()).toString();
  }

  /** Tolerates a few misses: the peer's agent may be restarting, or not know this node yet. */
  private void recordResult(String problem) {
    misses = problem.isEmpty() ? 0 : misses + 1;
    if (misses == 0) {
      controller.retries().reset(RetryTracker.Kind.HEARTBEAT);
    } else if (misses >= MAX_MISSES) {
      controller.retries().fail(RetryTracker.Kind.HEARTBEAT, problem);
    }
  }

  private static boolean isSame(FailoverTerms one, FailoverTerms other) {
    return one.with(other.promise()).with(other.names()).equals(other);
  }

  /**
   * Rejects terms that the reverse proxy refuses, because their access rules would not be enforced.
   */
  private void adoptTerms(FailoverTerms terms) {
    if (controller.state().place().consent() != Consent.KEPT) {
      Optional<String> refusal =
          context
              .doorway()
              .flatMap(proxy -> proxy.refusal(FailoverRouting.of(terms, controller.stack())));
      refusal.ifPresentOrElse(
          reason -> controller.retries().fail(RetryTracker.Kind.ROUTING, reason),
          () -> {
            controller.retries().reset(RetryTracker.Kind.ROUTING);
            controller.stateStore().change(it -> it.with(terms));
          });
    }
  }

  /**
   * The primary has ended failover. An app that runs here stays, without the primary's host names.
   */
  private void onEndedByPrimary() {
    if (controller.phase().isFollower()) {
      controller.submit(new FailoverController.End());
    } else if (controller.phase() == FailoverState.Phase.WRITES) {
      FailoverTerms.Names nameless = controller.state().terms().names().unsigned();
      controller.stateStore().change(it -> it.with(Consent.KEPT).with(it.terms().with(nameless)));
    }
  }

  /** Notifies the peer if this node's status has changed; returns whether it has. */
  boolean notifyIfChanged() {
    PeerStatus status = controllers.ownStatus(controller);
    Optional<PeerStatus> now = Optional.of(status.withoutVolatileFields());
    if (now.equals(lastNotified) && !controller.isEnded()) {
      return false;
    }
    lastNotified = now;
    FailoverProtocol.announced(context, controller.peer())
        .ifPresent(at -> client.notifyPeer(at, status.pact().terms().id()));
    return true;
  }
}
