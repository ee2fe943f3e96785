package community.cloudy.services.standin;

import community.cloudy.containers.backup.Parcel;
import community.cloudy.services.standin.RetryTracker.Kind;
import community.cloudy.services.standin.SharedAppStatus.State;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks, on either node, whether the standby could serve an app that runs on the primary. */
record StandbyReadiness(FailoverController controller) {
  Optional<FailoverState> standby() {
    return controller.isPrimary()
        ? controller.lastPeerStatus().map(PeerStatus::pact)
        : Optional.of(controller.state());
  }

  FailoverRehearsal.Report report() {
    return controller.isPrimary()
        ? controller
            .lastPeerStatus()
            .map(PeerStatus::readiness)
            .orElse(FailoverRehearsal.Report.NONE)
        : controller.standbyMonitor().rehearsal().report();
  }

  /** Returns why it could not, with what to do. */
  Optional<String> blocker() {
    Optional<String> onPrimary =
        controller.isPrimary()
            ? controller.retries().reason(Kind.ROUTING, Kind.REPLICATE, Kind.RUN)
            : controller.peerStatus().map(it -> it.readiness().blocker());
    return Stream.concat(Stream.of(report().blocker()), onPrimary.stream())
        .filter(it -> !it.isEmpty())
        .findFirst();
  }

  State state() {
    FailoverTerms.Policy policy = controller.state().terms().promise();
    if (controller.isPrimary() && controller.peerStatus().isEmpty()) {
      // No replicas are made meanwhile, so the standby's is at least as old as the last one here.
      boolean isStale = policy.hasStandby() && controller.standbyMonitor().isStale();
      return !controller.state().held().exists()
          ? State.ASKED
          : isStale ? State.STALE : State.UNHEARD;
    }
    FailoverState standby = standby().orElseThrow();
    if (!policy.hasStandby()) {
      return standby.proof().seconds() == 0 ? State.PREPARING : State.MOVABLE;
    } else if ((controller.isDown() || controller.isUnreachable())
        && standby.turn().phase() == FailoverState.Phase.SHOWS) {
      return State.SHOWN;
    } else if (standby.held().exists() && isStale(standby)) {
      return State.STALE;
    }
    return blocker().isPresent()
        ? State.NOT_READY
        : isCurrent(standby) ? State.READY : State.PREPARING;
  }

  private boolean isStale(FailoverState standby) {
    return controller.isPrimary()
        ? controller.lastPeerStatus().orElseThrow().now() - standby.held().made()
            > controller.state().terms().promise().maxAge()
        : controller.standbyMonitor().isStale();
  }

  private boolean isCurrent(FailoverState standby) {
    Parcel.Copy newest = controller.state().held().copy();
    return standby.held().exists()
        && report().current()
        && standby.held().copy().sameVersion(newest)
        && standby.terms().names().equals(controller.state().terms().names());
  }
}
