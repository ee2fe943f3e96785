package community.cloudy.services.standin;

import community.cloudy.base.Printable;

/**
 * What a node tells the other of an app, signed and sealed.
 *
 * @param wants whether it asks to be handed the app
 * @param door the key of its front door; empty without one
 * @param problem what it could not do; empty if all went well
 * @param now its clock, in Unix time: the age of a copy is the difference on one clock
 */
record Word(Pact pact, boolean wants, String door, String problem, long now) {
  private static final int MAX_PROBLEM = 600;

  Word {
    problem = Printable.cut(Printable.plain(problem), MAX_PROBLEM);
  }

  Pact.Turn turn() {
    return pact.turn();
  }

  Pact.Held held() {
    return pact.held();
  }

  Pact.Consent consent() {
    return pact.place().consent();
  }
}
