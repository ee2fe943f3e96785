package community.cloudy.containers.engine;

import community.cloudy.base.Message;
import community.cloudy.containers.registry.RemoteRepository;
import community.cloudy.gossip.serf.DaemonThreads;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks a registry what the engine does not tell of an image, without holding a pull up for long.
 */
final class Manifests {
  private static final Logger log = LoggerFactory.getLogger(Manifests.class);
  private static final int PATIENCE_SECONDS = 10;

  private Manifests() {}

  interface Question<T> {
    T ask(RemoteRepository remote, String reference) throws IOException;
  }

  /** Returns the answer; empty if the registry gives none in time. */
  static <T> Optional<T> ask(ImageReference image, Question<T> question) {
    RemoteRepository remote =
        new RemoteRepository(image.registry(), image.repository(), Optional.empty());
    FutureTask<T> answer =
        new FutureTask<>(() -> question.ask(remote, image.digest().or(image::tag).orElseThrow()));
    // On its own thread, because a socket's wait cannot be interrupted.
    DaemonThreads.start("manifest", answer);
    try {
      return Optional.of(answer.get(PATIENCE_SECONDS, TimeUnit.SECONDS));
    } catch (ExecutionException | TimeoutException e) {
      log.debug("A manifest cannot be read image={} reason={}", image, e.toString());
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw Failures.of(Message.of("action-pull-image", image), e);
    }
  }
}
