package community.cloudy.agent.peers;

import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.services.spi.ProbeResults;
import community.cloudy.services.spi.Subject.Kind;
import community.cloudy.services.spi.SubjectStatus;
import community.cloudy.services.spi.peer.Agreement;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Keeps when the other node last confirmed each agreement that this node relies on. Thread-safe.
 */
public final class AgreementConfirmations {
  /** How often the other node is asked. */
  static final Duration PERIOD = Duration.ofMinutes(10);

  private final ProbeResults results;

  /** Takes a count that nobody sets, as {@link System#nanoTime}. */
  public AgreementConfirmations(InstantSource clock, LongSupplier nanos) {
    results = new ProbeResults(Kind.AGREEMENT, PERIOD, 1, clock, nanos);
  }

  /** Takes all stored agreements. One without an id is from before nodes exchanged them. */
  public void expect(List<Agreement> all) {
    results.expect(
        all.stream()
            .filter(
                it ->
                    it.granted()
                        && it.direction() == Agreement.Direction.OUTGOING
                        && !it.note(Agreement.REQUEST_ID).isEmpty())
            .map(AgreementConfirmations::name)
            .toList());
  }

  /** Records the other node's answer. */
  public void answered(Agreement sent, Agreement answer) {
    if (answer.granted()) {
      results.ok(name(sent), Message.of("agreement-confirmed", sent.node()));
    } else {
      results.unknown(name(sent), Message.of("agreement-not-granted", sent.node(), sent.kind()));
    }
  }

  /** Records that the other node could not be asked, which does not end an agreement. */
  void unanswered(Agreement sent, Exception why) {
    results.unknown(name(sent), Message.of("agreement-unconfirmed", sent.node(), sent.kind(), why));
  }

  /** Returns how one is; a request may wait for the other owner without becoming an issue. */
  public Optional<SubjectStatus> status(Agreement one) {
    return one.state() == Agreement.State.ASKED
        ? Optional.of(
            new SubjectStatus(
                Kind.AGREEMENT.of(name(one)),
                Health.State.UNKNOWN,
                Message.of("agreement-not-granted", one.node(), one.kind()),
                Optional.empty(),
                Optional.empty()))
        : results.status(name(one));
  }

  private static String name(Agreement one) {
    return String.join(
        " ", one.node(), one.kind(), one.subject(), one.key(), one.direction().name());
  }
}
