package community.cloudy.auth;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

/**
 * What passkeys sign. Anybody may ask for one, so nothing is kept until it is answered: each
 * carries its end and this node's mark. Thread-safe.
 */
final class Challenges {
  private static final Duration LIFE = Duration.ofMinutes(10);

  private final InstantSource running;
  private final SecureRandom random;
  private final byte[] key;
  private final Map<String, Long> used = new HashMap<>();

  Challenges(InstantSource running, SecureRandom random) {
    this.running = running;
    this.random = random;
    key = Opaque.key(random);
  }

  /** Returns one, in URL-safe base64. */
  String next() {
    String text =
        marked(
            running.instant().plus(LIFE).getEpochSecond()
                + "."
                + Opaque.next("", random).revealText());
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(text.getBytes(StandardCharsets.US_ASCII));
  }

  private String marked(String text) {
    return text + "." + HexFormat.of().formatHex(Opaque.mac(key, text), 0, 16);
  }

  /** Tells whether it is one of this node's that is still good; from now on it is not. */
  synchronized boolean take(byte[] challenge) {
    String text = new String(challenge, StandardCharsets.US_ASCII);
    if (!Secret.of(text)
        .equals(Secret.of(marked(text.substring(0, Math.max(0, text.lastIndexOf('.'))))))) {
      return false;
    }
    long now = running.instant().getEpochSecond();
    long end = Long.parseLong(text.substring(0, text.indexOf('.')));
    used.values().removeIf(until -> until <= now);
    return now < end && used.putIfAbsent(text, end) == null;
  }
}
