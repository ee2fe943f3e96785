package community.cloudy.gossip.serf.cluster;

import java.util.List;

/**
 * What became of contacting a list of addresses.
 *
 * @param reached how many answered
 * @param own how many are this node's own
 * @param failures why the others did not, for people
 * @param isKeyWrong whether one of those has another gossip key
 */
public record JoinOutcome(int reached, int own, List<String> failures, boolean isKeyWrong) {
  /** Copies the list. */
  public JoinOutcome {
    failures = List.copyOf(failures);
  }

  /** Makes one in which no node had another key. */
  public JoinOutcome(int reached, int own, List<String> failures) {
    this(reached, own, failures, false);
  }
}
