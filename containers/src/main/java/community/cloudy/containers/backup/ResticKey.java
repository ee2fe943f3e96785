package community.cloudy.containers.backup;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.gossip.discovery.store.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.crypto.engines.AESLightEngine;
import org.bouncycastle.crypto.generators.SCrypt;
import org.bouncycastle.crypto.macs.Poly1305;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.crypto.params.ParametersWithIV;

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
  private static final int AES_KEY = 32;
  private static final int BLOCK = 16;

  /**
   * Makes one.
   *
   * @param masterKey what {@code restic cat masterkey} says
   * @param password of 128 random bits or more, and never one that a person chose
   */
  public static ResticKey of(String masterKey, String password) {
    byte[] salt = random(SALT);
    byte[] keys =
        SCrypt.generate(utf8(password), salt, COST, BLOCK_SIZE, PARALLEL, AES_KEY + 2 * BLOCK);
    byte[] nonce = random(BLOCK);
    byte[] encrypted = encrypt(keys, nonce, utf8(masterKey));
    ByteBuffer data = ByteBuffer.allocate(BLOCK + encrypted.length + BLOCK);
    data.put(nonce).put(encrypted).put(mac(keys, nonce, encrypted));
    ObjectNode file = JsonNodeFactory.instance.objectNode().put("username", "cloudy");
    file.put("kdf", "scrypt").put("N", COST).put("r", BLOCK_SIZE).put("p", PARALLEL);
    return new ResticKey(file.put("salt", salt).put("data", data.array()).toString());
  }

  /** Returns what the file is called in the folder {@code keys}. */
  public String name() {
    return Sha256.of(bytes());
  }

  /** Returns the file. */
  public byte[] bytes() {
    return utf8(json);
  }

  private static byte[] encrypt(byte[] keys, byte[] nonce, byte[] plain) {
    try {
      Cipher aes = Cipher.getInstance("AES/CTR/NoPadding");
      SecretKeySpec key = new SecretKeySpec(keys, 0, AES_KEY, "AES");
      aes.init(Cipher.ENCRYPT_MODE, key, new IvParameterSpec(nonce));
      return aes.doFinal(plain);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java lacks AES", e);
    }
  }

  /** Poly1305-AES. Restic has its k before its r, and Bouncy Castle after it. */
  private static byte[] mac(byte[] keys, byte[] nonce, byte[] encrypted) {
    ByteBuffer key = ByteBuffer.allocate(2 * BLOCK);
    key.put(keys, AES_KEY + BLOCK, BLOCK).put(keys, AES_KEY, BLOCK);
    Poly1305 poly = new Poly1305(new AESLightEngine());
    poly.init(new ParametersWithIV(new KeyParameter(key.array()), nonce));
    poly.update(encrypted, 0, encrypted.length);
    byte[] mac = new byte[BLOCK];
    poly.doFinal(mac, 0);
    return mac;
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
