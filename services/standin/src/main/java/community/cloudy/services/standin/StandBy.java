package community.cloudy.services.standin;

import community.cloudy.containers.Progress;
import community.cloudy.services.spi.carry.Apps;
import community.cloudy.services.standin.Attempts.Kind;
import community.cloudy.services.standin.Pact.Held;
import community.cloudy.services.standin.Pact.Phase;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * What the neighbour does with a copy: it proves it while all is well, and shows it after a
 * silence. {@link #step} is called by one thread at a time; all else from any.
 */
final class StandBy {
  /** Until then its agent may only be restarting, while the app runs on. */
  private static final Duration RESTART = Duration.ofMinutes(3);

  private final Ledger ledger;
  private final Apps apps;
  private final Copies copies;
  private final Attempts attempts;
  private final AtomicLong silent = new AtomicLong();
  private final Rehearsal rehearsal;
  private volatile boolean isDown;

  StandBy(Ledger ledger, Apps apps, Copies copies, Attempts attempts) {
    this.ledger = ledger;
    this.apps = apps;
    this.copies = copies;
    this.attempts = attempts;
    rehearsal = new Rehearsal(ledger, apps, copies, attempts);
  }

  /** Counts a look, at which the app's own node is among those that gossip or is not. */
  void look(boolean isThere) {
    silent.set(isThere ? 0 : silent.get() + 1);
  }

  void step() {
    if (ledger.get().turn().phase() == Phase.SHOWS) {
      if (silent.get() == 0
          && !isDown
          && attempts.now(Kind.SHOW, () -> apps.hide(ledger.get().place().stack()))) {
        ledger.change(it -> it.with(Phase.FOLLOWS));
      }
    } else if (isSilent()) {
      boolean mayShow =
          !isStale()
              && !ledger.get().terms().promise().writable()
              && !ledger.get().terms().names().certificate().isEmpty();
      if (mayShow && attempts.inTime(Kind.SHOW, this::show)) {
        ledger.change(it -> it.with(Phase.SHOWS));
      }
    } else if (silent.get() == 0) {
      attempts.forget(Kind.SHOW);
      rehearsal.step();
    }
    // A takeover that may come any moment must not wait for this.
    Pact pact = ledger.get();
    if (pact.held().isThere() && (silent.get() == 0 || pact.turn().phase() == Phase.SHOWS)) {
      boolean unused =
          attempts.inTime(Kind.UNPACK, () -> copies.parcel().keepUnpacked(pact.held().copy()));
    }
  }

  private void show() {
    Held shown =
        bringUp(
            ledger.get().terms().promise().maxAge(),
            it -> copies.parcel().show(it.copy(), ledger.get().place().stack(), Progress.NONE));
    ledger.change(it -> it.with(it.proof().showing(!shown.equals(it.held()))));
  }

  /**
   * Brings up the newest copy, or else the last proven one if it is young enough; returns which.
   */
  Held bringUp(long maxAgeSeconds, Consumer<Held> how) {
    Pact pact = ledger.get();
    Held proven = pact.proof().held();
    try {
      how.accept(pact.held());
      return pact.held();
    } catch (RuntimeException e) {
      // After a rehearsal that went well, the cause is hardly the copy, and older data would not
      // help.
      boolean isSuspect = !proven.copy().sameVersion(pact.held().copy()) || rehearsal.hasFailed();
      if (!isSuspect
          || !proven.isThere()
          || proven.equals(pact.held())
          || copies.now() - proven.made() > maxAgeSeconds) {
        throw e;
      }
      how.accept(proven);
      return proven;
    }
  }

  Rehearsal rehearsal() {
    return rehearsal;
  }

  /** Notes whether the app's own node says that it cannot run it. */
  void hear(boolean down) {
    isDown = down;
  }

  /**
   * Tells whether the app's names are to lead here, at least to the page where it can be opened.
   */
  boolean isMissed() {
    return isSilent()
        || (ledger.get().terms().promise().standsIn() && silent.get() >= Seat.looks(RESTART));
  }

  /** It waits for a visitor, so that a standby whose own link is down takes nothing over. */
  boolean opensAtVisit() {
    Pact pact = ledger.get();
    return pact.terms().promise().writable()
        && pact.held().isThere()
        && pact.turn().phase().follows()
        && isSilent()
        && !isStale()
        && attempts.may(Kind.START);
  }

  /** Tells whether the app's own node is silent for as long as its owner has said, or is down. */
  boolean isSilent() {
    Terms.Promise promise = ledger.get().terms().promise();
    return promise.standsIn()
        && (isDown || silent.get() * Seat.LOOK.toSeconds() >= promise.silence());
  }

  /** Tells whether the copy here is older than the owner wants one shown. */
  boolean isStale() {
    return copies.age().toSeconds() > ledger.get().terms().promise().maxAge();
  }
}
