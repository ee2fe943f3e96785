package community.cloudy.services.standin;

import community.cloudy.containers.Progress;
import community.cloudy.containers.backup.Parcel;
import community.cloudy.containers.data.Changes;
import community.cloudy.services.standin.Pact.Held;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/** Makes and fetches the copies of one app, and knows how old the newest is. */
final class Copies {
  private final Ledger ledger;
  private final Parcel parcel;
  private final Fetcher fetcher;
  private final ReplicaProgress progress;
  private final InstantSource clock;
  private final LongSupplier looks;

  /** The look at which it was made. While the agent runs, no clock is asked for its age. */
  private volatile long madeAt;

  /** Brings a copy from the other node. */
  @FunctionalInterface
  interface Fetcher {
    /** Calls {@code arrived} as {@link Parcel#fetch} does. */
    void fetch(Parcel.Copy copy, Parcel into, ReplicaProgress progress, Runnable arrived)
        throws IOException;
  }

  Copies(
      Ledger ledger,
      Parcel parcel,
      Fetcher fetcher,
      ReplicaProgress progress,
      InstantSource clock,
      LongSupplier looks) {
    this.ledger = ledger;
    this.parcel = parcel;
    this.fetcher = fetcher;
    this.progress = progress;
    this.clock = clock;
    this.looks = looks;
    isOld(now() - ledger.get().held().made());
  }

  long now() {
    return clock.instant().getEpochSecond();
  }

  private void isOld(long seconds) {
    madeAt = looks.getAsLong() - Math.max(0, seconds) / Seat.LOOK.toSeconds();
  }

  Duration age() {
    return Seat.LOOK.multipliedBy(looks.getAsLong() - madeAt);
  }

  Parcel parcel() {
    return parcel;
  }

  /** Makes one, and notes it in one step with {@code also}. */
  void pack(UnaryOperator<Pact> also) {
    // The app writes on while the replica is finished, and people are told what it surely has.
    long begun = now();
    Parcel.Copy copy = parcel.pack(ledger.get().place().stack(), Progress.NONE);
    ledger.change(it -> also.apply(it.with(it.held().next(copy, it.turn().wrote(), begun))));
    isOld(0);
    parcel.keepOnly(copy);
  }

  /**
   * Fetches the other's.
   *
   * @param keep whether it has what the running app lacks, and becomes a backup of this node's
   */
  void fetch(Word theirs, boolean keep) throws IOException {
    Held held = theirs.held();
    long made = now() - Math.max(0, theirs.now() - held.made());
    fetcher.fetch(
        held.copy(),
        parcel,
        progress,
        () -> {
          if (keep) {
            keep(held.copy());
          }
          ledger.change(it -> it.with(new Held(held.copy(), held.serial(), made)));
          isOld(now() - made);
        });
  }

  void keep(Parcel.Copy copy) {
    String backup = parcel.keep(copy);
    ledger.change(it -> it.with(it.aside().and(backup)));
  }

  /**
   * Tells whether the data differ from those that the other node went on from by a clean stop
   * alone.
   */
  boolean hasSameContent(Changes mine) {
    Pact pact = ledger.get();
    Parcel.Copy base = pact.held().copy();
    return base.changes().fingerprint().equals(pact.turn().claim().base())
        && mine.sameOutsideDatabase(base.changes())
        && parcel.hasSameDatabase(base, pact.place().stack());
  }

  ReplicaProgress progress() {
    return progress;
  }
}
