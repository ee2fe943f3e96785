package community.cloudy.services.standin;

import community.cloudy.services.spi.carry.Apps;
import community.cloudy.services.standin.Attempts.Kind;
import community.cloudy.services.standin.Pact.Held;
import community.cloudy.services.standin.Pact.Phase;
import java.io.IOException;
import java.time.Duration;

/** What the node that runs an app does for the other. Used by one thread at a time. */
final class Supply {
  static final Duration BETWEEN_COPIES = Duration.ofMinutes(15);

  private final boolean isHome;
  private final Ledger ledger;
  private final Apps apps;
  private final Copies copies;
  private final Attempts attempts;

  /** Whether a copy was made since a handover is wanted. */
  private boolean copiedForIt;

  private boolean copiedForChoice;

  Supply(boolean isHome, Ledger ledger, Apps apps, Copies copies, Attempts attempts) {
    this.isHome = isHome;
    this.ledger = ledger;
    this.apps = apps;
    this.copies = copies;
    this.attempts = attempts;
  }

  /** Keeps the other's copy young, and begins to hand over once it has one made for that. */
  void step(Word theirs, boolean moving) throws IOException {
    Held mine = ledger.get().held();
    boolean wanted = (moving || theirs.wants()) && attempts.may(Kind.HAND_OVER);
    boolean isLost = !copies.parcel().has(mine.copy());
    boolean hasIt = theirs.held().serial() == mine.serial() && !isLost;
    copiedForIt &= wanted;
    copiedForChoice &= theirs.turn().phase() == Phase.TORN;
    if (theirs.held().isThere() && (isLost || (isHome && theirs.held().serial() > mine.serial()))) {
      copies.fetch(theirs, true);
    } else if (!apps.has(ledger.get().place().stack())) {
      return;
    } else if (wanted && copiedForIt && !isLost) {
      if (hasIt && (!isHome || theirs.pact().proof().files().equals(mine.copy().files()))) {
        copiedForIt = false;
        ledger.change(it -> it.with(Phase.STOPS));
      }
    } else if (wanted
        || (ledger.get().isFollowed()
            && (isLost
                || isDue(hasIt)
                || (hasIt && lacksImageIds(theirs, mine))
                || copies.parcel().isOutdated(mine.copy(), ledger.get().place().stack())))
        || isToBeSeen(theirs)) {
      copies.pack(it -> it);
      copiedForIt = wanted;
      copiedForChoice = theirs.turn().phase() == Phase.TORN;
    }
  }

  /**
   * A standby that fetched the copy before its upgrade has dropped them, and cannot rehearse it.
   */
  private static boolean lacksImageIds(Word theirs, Held mine) {
    return theirs.readiness().supported() && !theirs.held().copy().sameVersion(mine.copy());
  }

  /** Who is to choose wants to see what was changed here. */
  private boolean isToBeSeen(Word theirs) {
    return theirs.turn().phase() == Phase.TORN && !copiedForChoice;
  }

  /** One that is still on its way over a slow link is given time. */
  private boolean isDue(boolean hasIt) {
    return copies.age().compareTo(BETWEEN_COPIES.multipliedBy(hasIt ? 1 : 4)) >= 0;
  }
}
