package community.cloudy.services.standin;

import community.cloudy.services.spi.carry.Apps;
import community.cloudy.services.standin.FailoverState.Phase;
import community.cloudy.services.standin.FailoverState.Replica;
import community.cloudy.services.standin.RetryTracker.Kind;
import java.io.IOException;
import java.time.Duration;

/**
 * The leader's side of replication: makes replicas for the peer, and begins a switchover. Used by
 * one thread at a time.
 */
final class ReplicaPublisher {
  static final Duration REPLICATION_INTERVAL = Duration.ofMinutes(15);

  private final boolean isPrimary;
  private final FailoverStateStore stateStore;
  private final Apps apps;
  private final ReplicaStore replicas;
  private final RetryTracker retries;

  /** Whether a replica was made since the switchover was requested. */
  private boolean replicatedForSwitchover;

  private boolean replicatedForChoice;

  ReplicaPublisher(
      boolean isPrimary,
      FailoverStateStore stateStore,
      Apps apps,
      ReplicaStore replicas,
      RetryTracker retries) {
    this.isPrimary = isPrimary;
    this.stateStore = stateStore;
    this.apps = apps;
    this.replicas = replicas;
    this.retries = retries;
  }

  /**
   * Keeps the peer's replica recent, and begins a switchover once the peer has the replica that was
   * made for it.
   */
  void step(PeerStatus theirs, boolean switchoverRequested) throws IOException {
    Replica mine = stateStore.get().held();
    boolean wanted = (switchoverRequested || theirs.wants()) && retries.isDue(Kind.SWITCHOVER);
    boolean isLost = !replicas.parcel().has(mine.copy());
    boolean peerHasLatest = theirs.held().serial() == mine.serial() && !isLost;
    replicatedForSwitchover &= wanted;
    replicatedForChoice &= theirs.turn().phase() == Phase.TORN;
    if (theirs.held().exists()
        && (isLost || (isPrimary && theirs.held().serial() > mine.serial()))) {
      replicas.fetch(theirs, true);
    } else if (!apps.has(stateStore.get().place().stack())) {
      return;
    } else if (wanted && replicatedForSwitchover && !isLost) {
      if (peerHasLatest
          && (!isPrimary || theirs.pact().proof().files().equals(mine.copy().files()))) {
        replicatedForSwitchover = false;
        stateStore.change(it -> it.with(Phase.STOPS));
      }
    } else if (wanted
        || (stateStore.get().isReplicated()
            && (isLost
                || isDue(peerHasLatest)
                || (peerHasLatest && lacksImageIds(theirs, mine))
                || replicas.parcel().isOutdated(mine.copy(), stateStore.get().place().stack())))
        || isNeededForChoice(theirs)) {
      replicas.pack(it -> it);
      replicatedForSwitchover = wanted;
      replicatedForChoice = theirs.turn().phase() == Phase.TORN;
    }
  }

  /**
   * A standby that fetched the replica before its upgrade has dropped the image IDs, and cannot
   * rehearse it.
   */
  private static boolean lacksImageIds(PeerStatus theirs, Replica mine) {
    return !theirs.held().copy().sameVersion(mine.copy());
  }

  /** The person who resolves a divergence needs to see what changed here. */
  private boolean isNeededForChoice(PeerStatus theirs) {
    return theirs.turn().phase() == Phase.TORN && !replicatedForChoice;
  }

  /** Allows more time for a replica that is still in transit over a slow link. */
  private boolean isDue(boolean peerHasLatest) {
    return replicas.age().compareTo(REPLICATION_INTERVAL.multipliedBy(peerHasLatest ? 1 : 4)) >= 0;
  }
}
