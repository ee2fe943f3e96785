package community.cloudy.services.copies.keys;

import community.cloudy.base.Hmac;
import community.cloudy.base.InvalidValueException;
import community.cloudy.base.Message;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * What reads a node's copies again when the node is gone. All secrets that copies need follow from
 * it, so whoever has it on paper needs nothing else.
 */
public final class RecoveryKey {
  private static final int BYTES = 17;
  // As many as the first byte that people write can tell apart, beside the whole.
  private static final int PARTS = 3;

  private final byte[] secret;

  private RecoveryKey(byte[] secret) {
    this.secret = secret;
  }

  /** Makes a new one, of chance that nobody can foresee. */
  public static RecoveryKey make(RandomGenerator random) {
    byte[] secret = new byte[BYTES];
    random.nextBytes(secret);
    return new RecoveryKey(secret);
  }

  /**
   * Reads what {@link #toString} wrote and people copied.
   *
   * @throws IllegalArgumentException if it was not copied right; the message begins with "it" or
   *     names the group
   */
  public static RecoveryKey read(String text) {
    byte[] written = Letters.read(text);
    if (written[0] != 0) {
      throw new InvalidValueException(Message.of("key-part-alone"));
    }
    return new RecoveryKey(Arrays.copyOfRange(written, 1, written.length));
  }

  /** Returns three parts, any two of which make the key. */
  public List<String> split(RandomGenerator random) {
    byte[] slope = new byte[BYTES];
    random.nextBytes(slope);
    List<String> parts = new ArrayList<>();
    for (int x = 1; x <= PARTS; x++) {
      parts.add(Letters.write(Line.point(secret, slope, x)));
    }
    return parts;
  }

  /** Tells whether a text is a part rather than a key; throws as {@link #read} does. */
  public static boolean isPart(String text) {
    return Letters.read(text)[0] != 0;
  }

  /**
   * Makes the key of two parts.
   *
   * @throws IllegalArgumentException if one was not copied right, or both are the same
   */
  public static RecoveryKey join(String one, String other) {
    return new RecoveryKey(Line.start(Letters.read(one), Letters.read(other)));
  }

  /** Returns the password under which restic keeps the copies. */
  public String password() {
    return HexFormat.of().formatHex(derived("cloudy copies: password"));
  }

  /** Returns what shows neighbours that the copies are the caller's. */
  public AccessKey access() {
    return AccessKey.of(derived("cloudy copies: access"));
  }

  private byte[] derived(String what) {
    return Hmac.sha256(secret, what.getBytes(StandardCharsets.US_ASCII));
  }

  /** Returns it for people: groups of letters and digits. A secret. */
  @Override
  public String toString() {
    byte[] written = new byte[BYTES + 1];
    System.arraycopy(secret, 0, written, 1, BYTES);
    return Letters.write(written);
  }
}
