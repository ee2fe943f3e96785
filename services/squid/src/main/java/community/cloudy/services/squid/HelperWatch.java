package community.cloudy.services.squid;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Notices that Squid answers but has no login helper. One thread notes; any may read. */
final class HelperWatch {
  /** Each reload starts a new helper, which is a Java of its own. */
  private static final Duration STARTS_WITHIN = Duration.ofMinutes(1);

  private Optional<Instant> missingSince = Optional.empty();
  private volatile boolean isLost;

  /** Returns whether {@link #isLost} has changed. */
  boolean note(boolean isMissing, Instant now) {
    boolean before = isLost;
    missingSince = isMissing ? missingSince.or(() -> Optional.of(now)) : Optional.empty();
    isLost = missingSince.filter(it -> now.isAfter(it.plus(STARTS_WITHIN))).isPresent();
    return isLost != before;
  }

  boolean isLost() {
    return isLost;
  }
}
