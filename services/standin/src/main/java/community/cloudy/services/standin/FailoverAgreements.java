package community.cloudy.services.standin;

import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.carry.Delegation;
import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.Agreements;
import community.cloudy.services.spi.peer.OwnRequests;
import java.util.List;
import java.util.Optional;

/**
 * Links each app's failover state to its agreement. The consent in the state follows the agreement
 * as soon as that is safe for the app's data.
 */
record FailoverAgreements(Agreements store, ModuleContext context) {
  OwnRequests own() {
    return new OwnRequests(store, Delegation.MODULE);
  }

  private boolean isPrimary(FailoverState state) {
    return state.terms().home().node().equals(context.node());
  }

  /**
   * Returns the request for an app. Its detail distinguishes it from earlier ones for the same app.
   */
  Agreement of(FailoverState state) {
    FailoverTerms terms = state.terms();
    FailoverTerms.Party other = isPrimary(state) ? terms.neighbour() : terms.home();
    String key = Delegation.key(other.key()).fingerprint();
    return (isPrimary(state)
            ? Agreement.outgoing(Delegation.MODULE, other.node(), key, terms.app())
            : Agreement.incoming(Delegation.MODULE, other.node(), key, terms.app()))
        .withNote(Agreement.DETAIL, terms.file());
  }

  /** Imports the consent that older releases stored in the standby's state alone. */
  void importConsent(FailoverState state) {
    Agreement request = of(state);
    Agreement.State answer =
        switch (state.place().consent()) {
          case ASKED -> Agreement.State.ASKED;
          case YES -> Agreement.State.GRANTED;
          case NO -> Agreement.State.REFUSED;
          case KEPT -> Agreement.State.ENDED;
        };
    store.importAll(List.of(request.with(answer)));
    store.update(request, it -> it.withNote(Agreement.DETAIL, request.note(Agreement.DETAIL)));
  }

  /** A new request inherits no consent. */
  void begin(FailoverState state) {
    store.put(of(state));
    resume(state);
  }

  /** A state without an agreement counts as a request. */
  void resume(FailoverState state) {
    if (isPrimary(state)) {
      own().adopt(of(state));
    } else {
      store.putIfAbsent(of(state));
    }
  }

  void askAgainIfClosed(FailoverState state) {
    if (store.find(of(state)).filter(Agreement::open).isEmpty()) {
      own().ask(of(state));
    }
  }

  void end(FailoverState state) {
    store.end(of(state));
  }

  /**
   * Returns the state with the consent of its agreement. A refusal deletes the replica, so it is
   * not applied while the app accepts writes here, nor for a revoked node, whose last data the
   * replica may be.
   */
  FailoverState applyTo(FailoverState state) {
    Optional<Agreement> stored = store.find(of(state));
    if (stored.isEmpty()
        || isPrimary(state)
        || state.place().consent() == FailoverState.Consent.KEPT) {
      return state;
    }
    FailoverState.Phase phase = state.turn().phase();
    return switch (stored.get().state()) {
      case GRANTED ->
          state.place().stack().isEmpty() ? state : state.with(FailoverState.Consent.YES);
      case ASKED ->
          phase == FailoverState.Phase.FOLLOWS ? state.with(FailoverState.Consent.ASKED) : state;
      case REFUSED, ENDED ->
          phase.isFollower() && !state.terms().isRevokedIn(context.catalogue())
              ? state.with(FailoverState.Consent.NO)
              : state;
    };
  }
}
