package community.cloudy.services.standin;

import community.cloudy.containers.Progress;
import community.cloudy.containers.backup.Parcel;
import community.cloudy.containers.data.Changes;
import community.cloudy.services.standin.FailoverState.Replica;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/** Makes and fetches the replicas of one app, and tracks the age of the newest. */
final class ReplicaStore {
  private final FailoverStateStore stateStore;
  private final Parcel parcel;
  private final Fetcher fetcher;
  private final ReplicaProgress progress;
  private final InstantSource clock;
  private final LongSupplier ticks;

  /** The tick at which it was made. While the agent runs, its age depends on no clock. */
  private volatile long madeAt;

  /** Downloads a replica from the peer. */
  @FunctionalInterface
  interface Fetcher {
    /** Calls {@code arrived} as {@link Parcel#fetch} does. */
    void fetch(Parcel.Copy copy, Parcel into, ReplicaProgress progress, Runnable arrived)
        throws IOException;
  }

  ReplicaStore(
      FailoverStateStore stateStore,
      Parcel parcel,
      Fetcher fetcher,
      ReplicaProgress progress,
      InstantSource clock,
      LongSupplier ticks) {
    this.stateStore = stateStore;
    this.parcel = parcel;
    this.fetcher = fetcher;
    this.progress = progress;
    this.clock = clock;
    this.ticks = ticks;
    setAge(now() - stateStore.get().held().made());
  }

  long now() {
    return clock.instant().getEpochSecond();
  }

  private void setAge(long seconds) {
    madeAt = ticks.getAsLong() - Math.max(0, seconds) / FailoverController.TICK.toSeconds();
  }

  Duration age() {
    return FailoverController.TICK.multipliedBy(ticks.getAsLong() - madeAt);
  }

  Parcel parcel() {
    return parcel;
  }

  /** Makes a replica, and records it atomically with the change {@code also}. */
  void pack(UnaryOperator<FailoverState> also) {
    // Dated by its start: the app keeps writing meanwhile, and users are told what it surely has.
    long begun = now();
    Parcel.Copy copy = parcel.pack(stateStore.get().place().stack(), Progress.NONE);
    stateStore.change(it -> also.apply(it.with(it.held().next(copy, it.turn().wrote(), begun))));
    setAge(0);
    parcel.keepOnly(copy);
  }

  /**
   * Fetches the peer's replica.
   *
   * @param keep whether it has data that the running app lacks, and so becomes a backup here
   */
  void fetch(PeerStatus theirs, boolean keep) throws IOException {
    Replica replica = theirs.held();
    long made = madeAt(theirs);
    fetcher.fetch(
        replica.copy(),
        parcel,
        progress,
        () -> {
          if (keep) {
            keep(replica.copy());
          }
          stateStore.change(it -> it.with(new Replica(replica.copy(), replica.serial(), made)));
          setAge(now() - made);
        });
  }

  /** Returns when the peer's replica was made, in Unix time by this node's clock. */
  long madeAt(PeerStatus theirs) {
    return now() - Math.max(0, theirs.now() - theirs.held().made());
  }

  void keep(Parcel.Copy copy) {
    String backup = parcel.keep(copy);
    stateStore.change(it -> it.with(it.aside().and(backup)));
  }

  /** Tells whether only a clean stop separates these data from those that the peer started from. */
  boolean hasSameContent(Changes mine) {
    FailoverState state = stateStore.get();
    Parcel.Copy base = state.held().copy();
    return base.changes().fingerprint().equals(state.turn().claim().base())
        && mine.sameOutsideDatabase(base.changes())
        && parcel.hasSameDatabase(base, state.place().stack());
  }

  ReplicaProgress progress() {
    return progress;
  }
}
