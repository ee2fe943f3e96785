package community.cloudy.services.spi;

import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.Health;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * What is known of a subject now.
 *
 * @param state failing also if its issue is only a warning
 * @param observed when it was last probed; empty if it never was
 * @param issue its confirmed failure, or that it has been unknown for too long
 */
public record SubjectStatus(
    Subject subject,
    Health.State state,
    Message evidence,
    Optional<Instant> observed,
    Optional<Issue> issue) {
  /** The code of the issue of a subject that stays unknown. */
  public static final String STALE = "probe-stale";

  /** How long a subject may be unknown before that is an issue: a boot takes less. */
  public static final Duration GRACE = Duration.ofMinutes(15);

  /** Returns the status of a subject that has been unknown for so long. */
  public static SubjectStatus unknown(
      Subject subject, Message why, Optional<Instant> observed, Duration lasting, Instant now) {
    Optional<Issue> issue =
        lasting.compareTo(GRACE) < 0
            ? Optional.empty()
            : Optional.of(
                Issue.warning(
                        subject.toString(), Message.of("probe-stale", GRACE.toMinutes(), why), now)
                    .withFix(Message.of("probe-stale-fix")));
    return new SubjectStatus(subject, Health.State.UNKNOWN, why, observed, issue);
  }
}
