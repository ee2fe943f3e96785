package community.cloudy.containers.engine;

import community.cloudy.base.Message;
import community.cloudy.containers.engine.EngineException.Code;
import community.cloudy.containers.registry.RemoteRepository;
import community.cloudy.gossip.serf.DaemonThreads;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses an image that an old engine would download and then fail to unpack. The engine tells
 * nothing of layers, so the agent reads the manifest; if it cannot, the pull goes ahead.
 */
final class ZstdCheck {
  private static final Logger log = LoggerFactory.getLogger(ZstdCheck.class);
  private static final int PATIENCE_SECONDS = 10;

  private ZstdCheck() {}

  /**
   * Checks an image before its pull; asks nobody if the engine is new enough.
   *
   * @param from the name by which the engine will get it
   * @param here gives the digests of the image that has this name now
   */
  static void check(
      EngineVersion engine,
      ImageReference image,
      ImageReference from,
      Supplier<List<String>> here) {
    if (engine.unpacksZstd()) {
      return;
    }
    List<String> digests = here.get();
    FutureTask<Boolean> isZstd = new FutureTask<>(() -> isZstd(from, engine, digests));
    // On its own thread, because a socket's wait cannot be interrupted.
    DaemonThreads.start("manifest", isZstd);
    try {
      if (isZstd.get(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
        throw new EngineException(
            Code.REGISTRY, Message.of("image-needs-zstd", image, engine.engine()));
      }
    } catch (ExecutionException | TimeoutException e) {
      log.debug("A manifest cannot be read image={} reason={}", from, e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw Failures.of(Message.of("action-pull-image", image), e);
    }
  }

  private static boolean isZstd(ImageReference image, EngineVersion engine, List<String> here)
      throws IOException {
    RemoteRepository remote =
        new RemoteRepository(image.registry(), image.repository(), Optional.empty());
    String reference = image.digest().or(image::tag).orElseThrow();
    // Reading an unchanged manifest would count against Docker Hub's limit, unlike its pull.
    boolean isHere =
        !here.isEmpty()
            && remote
                .digest(reference)
                .filter(digest -> here.stream().anyMatch(it -> it.endsWith("@" + digest)))
                .isPresent();
    return !isHere && remote.isZstd(reference, engine.architecture());
  }
}
