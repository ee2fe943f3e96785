package community.cloudy.services.standin;

import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.carry.Delegation;
import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.Agreements;
import community.cloudy.services.spi.peer.OwnRequests;
import community.cloudy.services.standin.compat.OlderFailover;
import java.util.Optional;

/**
 * The agreements behind pacts. A pact's consent follows its agreement, as soon as that is safe for
 * the app's data.
 */
record FailoverAgreements(Agreements store, ModuleContext context) {
  OwnRequests own() {
    return new OwnRequests(store, Delegation.MODULE);
  }

  OlderFailover older() {
    return new OlderFailover(own());
  }

  private boolean isHome(Pact pact) {
    return pact.terms().home().node().equals(context.node());
  }

  /** Returns the request for a pact. Its detail tells it from earlier pacts for the same app. */
  Agreement of(Pact pact) {
    Terms terms = pact.terms();
    Terms.Party other = isHome(pact) ? terms.neighbour() : terms.home();
    String key = Delegation.key(other.key()).fingerprint();
    return (isHome(pact)
            ? Agreement.outgoing(Delegation.MODULE, other.node(), key, terms.app())
            : Agreement.incoming(Delegation.MODULE, other.node(), key, terms.app()))
        .withNote(Agreement.DETAIL, terms.file());
  }

  /** A new pact inherits no consent. */
  void begin(Pact pact) {
    store.put(of(pact));
    resume(pact);
  }

  /** A pact without an agreement is a request. */
  void resume(Pact pact) {
    if (isHome(pact)) {
      own().adopt(of(pact));
    } else {
      store.putIfAbsent(of(pact));
    }
  }

  void askAgainIfClosed(Pact pact) {
    if (store.find(of(pact)).filter(Agreement::open).isEmpty()) {
      own().ask(of(pact));
    }
  }

  void end(Pact pact) {
    store.end(of(pact));
  }

  /**
   * Returns the pact with the consent of its agreement. A no deletes the replica, so not while the
   * app takes changes here, nor for a revoked node, of whose data it may be the last.
   */
  Pact applyTo(Pact pact) {
    Optional<Agreement> stored = store.find(of(pact));
    if (stored.isEmpty() || isHome(pact) || pact.place().consent() == Pact.Consent.KEPT) {
      return pact;
    }
    Pact.Phase phase = pact.turn().phase();
    return switch (stored.get().state()) {
      case GRANTED -> pact.place().stack().isEmpty() ? pact : pact.with(Pact.Consent.YES);
      case ASKED -> phase == Pact.Phase.FOLLOWS ? pact.with(Pact.Consent.ASKED) : pact;
      case REFUSED, ENDED ->
          phase.follows() && !pact.terms().isRevokedIn(context.catalogue())
              ? pact.with(Pact.Consent.NO)
              : pact;
    };
  }
}
