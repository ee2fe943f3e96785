package community.cloudy.services.peerstreamer;

import community.cloudy.gossip.serf.DaemonThreads;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Whether a picture of a channel can be decoded: asked until one was, and then each minute. That
 * goes on beside, for a small box takes its time. Used by one thread.
 */
final class Sight {
  private static final Duration AGAIN = Duration.ofMinutes(1);

  private final Predicate<Path> decodes;
  private CompletableFuture<Boolean> looking = CompletableFuture.completedFuture(false);
  private Optional<Path> last = Optional.empty();
  private Instant next = Instant.MIN;
  private boolean seen;

  /** Makes one; {@code decodes} tells whether a picture of a segment can be decoded. */
  Sight(Predicate<Path> decodes) {
    this.decodes = decodes;
  }

  /** Tells what is known, and looks at the newest segment if it is time to. */
  boolean sees(Optional<Path> newest, Instant now) {
    if (looking.isDone()) {
      seen = looking.join();
      boolean isDue = !seen || !now.isBefore(next);
      if (isDue && newest.isPresent() && !newest.equals(last)) {
        Path segment = newest.get();
        last = newest;
        next = now.plus(AGAIN);
        looking =
            CompletableFuture.supplyAsync(
                () -> decodes.test(segment), work -> DaemonThreads.start("video-check", work));
      }
    }
    return seen;
  }
}
