package community.cloudy.services.copies.neighbours;

import community.cloudy.services.copies.neighbours.Ledger.Neighbour;
import community.cloudy.services.spi.Archives;
import community.cloudy.services.spi.json.StateFile;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.UnaryOperator;

/**
 * What all steps of a visit to a neighbour use.
 *
 * @param self this node's name
 * @param node the neighbour's
 * @param works hears what is being done
 */
record Errand(
    String self,
    String node,
    Session session,
    Archives archives,
    StateFile<Ledger> ledger,
    InstantSource clock,
    Works works) {

  /** Returns what is known of the neighbour. */
  Neighbour known() {
    return ledger.get().find(node).orElseThrow();
  }

  void note(UnaryOperator<Neighbour> change) {
    Ledger unused = ledger.change(all -> all.change(node, change));
  }

  Instant now() {
    return clock.instant();
  }

  /** Asks how much room there is now, and notes it. */
  Terms terms() throws IOException {
    Terms terms = session.remote().terms();
    note(it -> it.with(terms));
    return terms;
  }
}
