package community.cloudy.services.standin;

import community.cloudy.containers.Progress;
import community.cloudy.containers.backup.Parcel;
import community.cloudy.services.spi.carry.Apps;
import community.cloudy.services.standin.Attempts.Kind;
import community.cloudy.services.standin.Pact.Phase;
import community.cloudy.services.standin.Pact.Proof;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What the neighbour does with a copy: it proves it while all is well, and shows it after a
 * silence. {@link #step} is called by one thread at a time; all else from any.
 */
final class StandBy {
  private static final Duration BETWEEN_PROOFS = Duration.ofDays(1);

  private final Ledger ledger;
  private final Apps apps;
  private final Copies copies;
  private final Attempts attempts;
  private final AtomicLong silent = new AtomicLong();

  StandBy(Ledger ledger, Apps apps, Copies copies, Attempts attempts) {
    this.ledger = ledger;
    this.apps = apps;
    this.copies = copies;
    this.attempts = attempts;
  }

  /** Counts a look, at which the app's own node is among those that gossip or is not. */
  void look(boolean isThere) {
    silent.set(isThere ? 0 : silent.get() + 1);
  }

  void step() {
    if (ledger.get().turn().phase() == Phase.SHOWS) {
      if (silent.get() == 0
          && attempts.now(Kind.SHOW, () -> apps.hide(ledger.get().place().stack()))) {
        ledger.change(it -> it.with(Phase.FOLLOWS));
      }
    } else if (isSilent()) {
      boolean mayShow = !isStale() && !ledger.get().terms().names().certificate().isEmpty();
      if (mayShow && attempts.inTime(Kind.SHOW, this::show)) {
        ledger.change(it -> it.with(Phase.SHOWS));
      }
    } else if (silent.get() == 0) {
      attempts.forget(Kind.SHOW);
      prove();
    }
  }

  private void prove() {
    Proof proof = ledger.get().proof();
    boolean isOld = Math.abs(copies.now() - proof.at()) > BETWEEN_PROOFS.toSeconds();
    if (!proof.files().equals(ledger.get().held().copy().files())
        || (isOld && ledger.get().isFollowed())) {
      attempts.inTime(
          Kind.PROVE,
          () -> {
            show();
            apps.hide(ledger.get().place().stack());
          });
    }
  }

  private void show() {
    long begun = System.nanoTime();
    Parcel.Copy copy = ledger.get().held().copy();
    copies.parcel().show(copy, ledger.get().place().stack(), Progress.NONE);
    long seconds = Duration.ofNanos(System.nanoTime() - begun).toSeconds() + 1;
    ledger.change(it -> it.with(new Proof(seconds, copies.now(), copy.files())));
  }

  /** Tells whether the app's own node is silent for as long as its owner has said. */
  boolean isSilent() {
    Terms.Promise promise = ledger.get().terms().promise();
    return promise.standsIn() && silent.get() * Seat.LOOK.toSeconds() >= promise.silence();
  }

  /** Tells whether the copy here is older than the owner wants one shown. */
  boolean isStale() {
    return copies.age().toSeconds() > ledger.get().terms().promise().maxAge();
  }
}
