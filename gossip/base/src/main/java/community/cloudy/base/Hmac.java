package community.cloudy.base;

import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Message authentication codes (RFC 2104). Thread-safe. */
public final class Hmac {
  private static final String SHA_256 = "HmacSHA256";

  private Hmac() {}

  /**
   * Returns the 32 bytes of HMAC-SHA-256.
   *
   * @throws IllegalArgumentException if the key is empty
   */
  public static byte[] sha256(byte[] key, byte[] message) {
    try {
      Mac mac = Mac.getInstance(SHA_256);
      mac.init(new SecretKeySpec(key, SHA_256));
      return mac.doFinal(message);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java lacks HMAC-SHA-256", e);
    }
  }
}
