package community.cloudy.services.standin;

import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** A pact as it is now. Each change is on the disk before anybody acts on it. Thread-safe. */
final class Ledger {
  private final Consumer<Pact> keep;
  private Pact pact;

  /** Begins with one that is kept already; {@code keep} throws if it cannot keep another. */
  Ledger(Pact pact, Consumer<Pact> keep) {

    this.pact = pact;
    this.keep = keep;
  }

  synchronized Pact get() {
    return pact;
  }

  synchronized void change(UnaryOperator<Pact> change) {
    Pact next = change.apply(pact);
    if (!next.equals(pact)) {
      keep.accept(next);

      pact = next;
    }
  }
}
