package community.cloudy.containers.engine;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Tells a box without Internet from a registry that is down or misspelt. The engine's error is the
 * same for these, so the engine is asked to reach a second registry. The agent does not try that
 * itself, because the engine may have a proxy or another network.
 */
final class Uplink {
  /** Go's words for a name that is not resolved, and for a host that does not answer. */
  private static final Pattern UNANSWERED =
      Pattern.compile(
          "dial (tcp|udp)|no such host|i/o timeout|TLS handshake timeout|Client\\.Timeout"
              + "|context deadline exceeded|request canceled while waiting");

  /** Registries that are reached without the Internet. */
  private static final Pattern NEAR =
      Pattern.compile(
          "([^.]+|.*\\.(internal|local|lan|home\\.arpa)"
              + "|(10|127|192\\.168|172\\.(1[6-9]|2\\d|3[01]))(\\.\\d+){2,3})(:\\d+)?");

  /** No content has this digest, so nothing is ever downloaded. */
  private static final String NOTHING = "/library/none@sha256:" + "0".repeat(64);

  private Uplink() {}

  /** Tells whether the engine's error says that a registry gave no answer at all. */
  static boolean isUnanswered(String error) {
    return UNANSWERED.matcher(error).find();
  }

  /**
   * Tells whether a pull failed for lack of Internet.
   *
   * @param pull has the engine pull an image from its registry
   */
  static boolean isDown(
      ImageReference image, EngineException failure, Consumer<ImageReference> pull) {
    Optional<String> registry = image.registry();
    if (!gotNoAnswer(failure) || registry.filter(NEAR.asMatchPredicate()).isPresent()) {
      return false;
    }
    String other = registry.orElse("docker.io").endsWith("docker.io") ? "ghcr.io" : "docker.io";
    try {
      pull.accept(ImageReference.parse(other + NOTHING));
      return false;
    } catch (EngineException e) {
      if (e.code() == EngineException.Code.INTERRUPTED) {
        throw e;
      }
      return gotNoAnswer(e);
    }
  }

  private static boolean gotNoAnswer(EngineException failure) {
    return failure.code() == EngineException.Code.REGISTRY && isUnanswered(failure.getMessage());
  }
}
