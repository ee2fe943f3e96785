package community.cloudy.containers.backup;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.containers.backup.repository.ResticCipher;
import community.cloudy.gossip.discovery.store.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import org.bouncycastle.crypto.generators.SCrypt;

/**
 * A key file of restic that opens at once. Those that restic makes cost each run half a second of a
 * core, and no option changes that. It guards passwords that can be guessed; ours are random.
 *
 * <p>The format is in restic's design document, under "Keys, Encryption and MAC".
 *
 * @param json the content of the file
 */
public record ResticKey(String json) {
  // scrypt's N, r and p.
  private static final int COST = 128;
  private static final int BLOCK_SIZE = 8;
  private static final int PARALLEL = 1;

  private static final int SALT = 64;

  /**
   * Makes one.
   *
   * @param masterKey what {@code restic cat masterkey} says
   * @param password of 128 random bits or more, and never one that a person chose
   */
  public static ResticKey of(String masterKey, String password) {
    byte[] salt = random(SALT);
    byte[] keys =
        SCrypt.generate(utf8(password), salt, COST, BLOCK_SIZE, PARALLEL, ResticCipher.KEY_BYTES);
    byte[] data = new ResticCipher(keys).seal(utf8(masterKey));
    ObjectNode file = JsonNodeFactory.instance.objectNode().put("username", "cloudy");
    file.put("kdf", "scrypt").put("N", COST).put("r", BLOCK_SIZE).put("p", PARALLEL);
    return new ResticKey(file.put("salt", salt).put("data", data).toString());
  }

  /** Returns what the file is called in the folder {@code keys}. */
  public String name() {
    return Sha256.of(bytes());
  }

  /** Returns the file. */
  public byte[] bytes() {
    return utf8(json);
  }

  private static byte[] random(int count) {
    byte[] bytes = new byte[count];
    new SecureRandom().nextBytes(bytes);
    return bytes;
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
