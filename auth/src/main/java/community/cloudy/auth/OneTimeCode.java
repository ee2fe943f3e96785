package community.cloudy.auth;

import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.apache.commons.codec.binary.Base32;
import org.apache.commons.codec.digest.HmacAlgorithms;
import org.apache.commons.codec.digest.HmacUtils;

/** Codes of six digits that change twice a minute (RFC 6238), as authenticator apps make them. */
public final class OneTimeCode {
  private static final int KEY_BYTES = 20;
  private static final int SECONDS = 30;

  /** Steps by which a phone's clock and this one may differ, typing included. */
  static final int SLACK = 2;

  private OneTimeCode() {}

  /** Returns a new key, in base32. */
  public static String newKey(SecureRandom random) {
    byte[] key = new byte[KEY_BYTES];
    random.nextBytes(key);
    return new Base32().encodeAsString(key);
  }

  /** Returns what an app reads from a QR code. */
  public static String uri(String key, String node, String login) {
    String issuer = encoded("Cloudy " + node);
    return "otpauth://totp/%s:%s?secret=%s&issuer=%s"
        .formatted(issuer, encoded(login), key, issuer);
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  static boolean isKey(String key) {
    return key.matches("[A-Z2-7]{32}");
  }

  /** Returns the step near {@code now} whose code was typed; blanks in it do not count. */
  static OptionalLong step(String key, String typed, Instant now) {
    Secret code = Secret.of(typed.replaceAll("[\\s\\p{Z}-]", ""));
    long middle = now.getEpochSecond() / SECONDS;
    return LongStream.rangeClosed(middle - SLACK, middle + SLACK)
        .filter(step -> Secret.of(of(key, step)).equals(code))
        .max();
  }

  /** Returns the code that an app shows at that time. */
  public static String at(String key, Instant time) {
    return of(key, time.getEpochSecond() / SECONDS);
  }

  private static String of(String key, long step) {
    byte[] mac =
        new HmacUtils(HmacAlgorithms.HMAC_SHA_1, new Base32().decode(key))
            .hmac(ByteBuffer.allocate(Long.BYTES).putLong(step).array());
    int number = ByteBuffer.wrap(mac).getInt(mac[mac.length - 1] & 0xf) & Integer.MAX_VALUE;
    return String.format(Locale.ROOT, "%06d", number % 1_000_000);
  }
}
