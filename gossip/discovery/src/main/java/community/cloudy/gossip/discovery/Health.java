package community.cloudy.gossip.discovery;

import community.cloudy.base.Message;
import org.jspecify.annotations.Nullable;

/**
 * How a service is, with the evidence: never green without it.
 *
 * @param state what is believed
 * @param evidence why, for people: at most 120 characters, safe to print; cut if longer
 * @param message the evidence with its code, on the node that checked; gossip carries only English.
 *     Each of its values is cut and cleaned like the evidence, so the whole may be longer.
 */
public record Health(State state, String evidence, Message message) {
  /** Characters of evidence kept. */
  public static final int MAX_EVIDENCE = 120;

  /** What is believed of a service. */
  public enum State {
    /** A check has proved that it works. */
    OK,
    /** Checks have failed often enough to believe them. */
    FAILING,
    /** Nobody has checked, or nobody can. */
    UNKNOWN
  }

  /** Cuts the evidence and takes out what cannot be printed. */
  public Health {
    evidence = Text.printable(evidence, MAX_EVIDENCE);
    String english = message.toString();
    if (!english.equals(evidence)) {
      message =
          Text.printable(english, MAX_EVIDENCE).equals(evidence)
              ? message.mapValues(value -> Text.printable(value, MAX_EVIDENCE))
              : Message.uncoded(evidence);
    }
  }

  /** Makes one from finished English. */
  public Health(State state, String evidence) {
    this(state, evidence, Message.EMPTY);
  }

  /** Makes one that can be translated. */
  public Health(State state, Message evidence) {
    this(state, evidence.toString(), evidence);
  }

  /** Returns that nobody has looked yet. */
  public static Health unchecked() {
    return new Health(State.UNKNOWN, Message.of("not-checked-yet"));
  }

  /** Ignores the message, so that it equals its gossiped copy. */
  @Override
  public final boolean equals(@Nullable Object other) {
    return other instanceof Health that && state == that.state && evidence.equals(that.evidence);
  }

  @Override
  public final int hashCode() {
    return 31 * state.hashCode() + evidence.hashCode();
  }
}
