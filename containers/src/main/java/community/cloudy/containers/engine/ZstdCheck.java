package community.cloudy.containers.engine;

import community.cloudy.base.Message;
import community.cloudy.containers.engine.EngineException.Code;
import community.cloudy.containers.registry.RemoteRepository;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;

/**
 * Refuses an image that an old engine would download and then fail to unpack. The engine tells
 * nothing of layers, so the agent reads the manifest; if it cannot, the pull goes ahead.
 */
final class ZstdCheck {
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
    if (Manifests.ask(from, (remote, reference) -> isZstd(remote, reference, engine, digests))
        .orElse(false)) {
      throw new EngineException(
          Code.REGISTRY, Message.of("image-needs-zstd", image, engine.engine()));
    }
  }

  private static boolean isZstd(
      RemoteRepository remote, String reference, EngineVersion engine, List<String> here)
      throws IOException {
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
