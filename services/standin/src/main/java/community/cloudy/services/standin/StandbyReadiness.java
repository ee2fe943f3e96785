package community.cloudy.services.standin;

import community.cloudy.base.Message;
import community.cloudy.containers.backup.Parcel;
import community.cloudy.services.spi.carry.Doorway;
import community.cloudy.services.standin.Attempts.Kind;
import community.cloudy.services.standin.Standing.State;
import java.util.Optional;
import java.util.stream.Stream;

/** Judges, on either node, whether the standby could serve an app that runs at home. */
record StandbyReadiness(Seat seat) {
  Optional<Pact> standby() {
    return seat.isHome() ? seat.last().map(Word::pact) : Optional.of(seat.pact());
  }

  Rehearsal.Report report() {
    return seat.isHome()
        ? seat.last().map(Word::readiness).orElse(Rehearsal.Report.NONE)
        : seat.standBy().rehearsal().report();
  }

  /** Returns why it could not, with what to do. */
  Optional<String> blocker() {
    Terms terms = seat.pact().terms();
    Optional<String> atHome =
        seat.isHome()
            ? seat.attempts().reason(Kind.NAMES, Kind.COPY, Kind.RUN)
            : seat.theirs().map(it -> it.readiness().blocker());
    boolean needsUpdate =
        terms.promise().writable()
            || !terms.names().logins().issuer().isEmpty()
            || terms.names().sites().stream().anyMatch(Doorway.Site::guarded);
    String there =
        report().supported()
            ? report().blocker()
            : needsUpdate
                ? Message.of("standin-older", seat.other()).toString()
                : seat.last().map(Word::problem).orElse("");
    return Stream.concat(Stream.of(there), atHome.stream()).filter(it -> !it.isEmpty()).findFirst();
  }

  State state() {
    Terms.Promise promise = seat.pact().terms().promise();
    if (seat.isHome() && seat.theirs().isEmpty()) {
      // No copies are made meanwhile, so the neighbour's is as old as the last here at least.
      boolean isStale = promise.standsIn() && seat.standBy().isStale();
      return !seat.pact().held().isThere() ? State.ASKED : isStale ? State.STALE : State.UNHEARD;
    }
    Pact standby = standby().orElseThrow();
    if (!promise.standsIn()) {
      return standby.proof().seconds() == 0 ? State.PREPARING : State.MOVABLE;
    } else if ((seat.isDown() || seat.isUnreachable())
        && standby.turn().phase() == Pact.Phase.SHOWS) {
      return State.SHOWN;
    } else if (standby.held().isThere() && isStale(standby)) {
      return State.STALE;
    }
    return blocker().isPresent()
        ? State.NOT_READY
        : isCurrent(standby) ? State.READY : State.PREPARING;
  }

  private boolean isStale(Pact standby) {
    return seat.isHome()
        ? seat.last().orElseThrow().now() - standby.held().made()
            > seat.pact().terms().promise().maxAge()
        : seat.standBy().isStale();
  }

  private boolean isCurrent(Pact standby) {
    Parcel.Copy newest = seat.pact().held().copy();
    return standby.held().isThere()
        && (report().supported()
            ? report().current()
                && standby.held().copy().sameVersion(newest)
                && standby.terms().names().equals(seat.pact().terms().names())
            : standby.proof().files().equals(newest.files()));
  }
}
