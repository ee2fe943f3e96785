package community.cloudy.services.spi;

import community.cloudy.services.spi.json.StateFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.KeyAgreement;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Seals a text so that one node alone can read it: X25519 with a key that is used once, SHA-256,
 * AES-GCM. Keys and sealed texts are in base64.
 *
 * @param open the key that others seal to
 * @param secret the key that opens
 */
public record Seal(String open, String secret) {
  private static final String CURVE = "X25519";
  private static final int KEY = 44;

  /** Returns those that are kept in a module's folder; they are made the first time. */
  public static Seal in(Path folder) {
    return new StateFile<>(folder.resolve("seal.json"), Seal.class, new Seal("", ""))
        .change(it -> it.open().isEmpty() ? make() : it);
  }

  /** Makes new keys. */
  public static Seal make() {
    KeyPair keys = keys();
    return new Seal(text(keys.getPublic().getEncoded()), text(keys.getPrivate().getEncoded()));
  }

  /**
   * Seals {@code plain} to {@code open}; empty if that is no key.
   *
   * @param from the node that says it: in another's name it does not open
   */
  public static Optional<String> to(String open, String from, String plain) {
    try {
      KeyPair once = keys();
      byte[] head = once.getPublic().getEncoded();
      byte[] body =
          cipher(Cipher.ENCRYPT_MODE, once.getPrivate(), bytes(open), head, from)
              .doFinal(plain.getBytes(StandardCharsets.UTF_8));
      return Optional.of(text(ByteBuffer.allocate(KEY + body.length).put(head).put(body).array()));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Returns what {@code from} has sealed; empty if it is not for this key, or was changed. */
  public Optional<String> read(String from, String sealed) {
    try {
      byte[] all = bytes(sealed);
      byte[] head = Arrays.copyOf(all, KEY);
      PrivateKey key =
          KeyFactory.getInstance(CURVE).generatePrivate(new PKCS8EncodedKeySpec(bytes(secret)));
      byte[] plain =
          cipher(Cipher.DECRYPT_MODE, key, head, head, from).doFinal(all, KEY, all.length - KEY);
      return Optional.of(new String(plain, StandardCharsets.UTF_8));
    } catch (GeneralSecurityException | RuntimeException e) {
      // Java's GCM has several exceptions for a text that is too short.
      return Optional.empty();
    }
  }

  private static Cipher cipher(int mode, PrivateKey own, byte[] other, byte[] head, String from)
      throws GeneralSecurityException {
    KeyAgreement agreement = KeyAgreement.getInstance(CURVE);
    agreement.init(own);
    agreement.doPhase(
        KeyFactory.getInstance(CURVE).generatePublic(new X509EncodedKeySpec(other)), true);
    MessageDigest digest = MessageDigest.getInstance("SHA-256");
    digest.update("cloudy watch 1\n".getBytes(StandardCharsets.UTF_8));
    digest.update(agreement.generateSecret());
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    // Each key seals one text, so the nonce may be the same.
    cipher.init(
        mode,
        new SecretKeySpec(digest.digest(head), "AES"),
        new GCMParameterSpec(128, new byte[12]));
    cipher.updateAAD(from.getBytes(StandardCharsets.UTF_8));
    return cipher;
  }

  private static KeyPair keys() {
    try {
      return KeyPairGenerator.getInstance(CURVE).generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java has no X25519", e);
    }
  }

  private static String text(byte[] bytes) {
    return Base64.getEncoder().withoutPadding().encodeToString(bytes);
  }

  private static byte[] bytes(String text) {
    return Base64.getDecoder().decode(text);
  }

  @Override
  public String toString() {
    return open;
  }
}
