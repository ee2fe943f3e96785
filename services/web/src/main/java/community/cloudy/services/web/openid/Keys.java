package community.cloudy.services.web.openid;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.Mappers;
import community.cloudy.services.web.login.KeptText;
import community.cloudy.services.web.login.Opaque;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The keys that sign who somebody is. Every 90 days another one begins; the one before is shown as
 * long. RS256, which every app must know. Thread-safe.
 */
final class Keys {
  private static final Duration LIFE = Duration.ofDays(90);
  private static final int SHOWN = 2;
  private static final int BITS = 2048;
  private static final ObjectMapper JSON = Mappers.STRICT;

  private final KeptText file;
  private final InstantSource clock;
  private List<Key> keys;

  /** A key, and since when it signs. */
  private record Key(Instant since, RSAPrivateCrtKey secret) {
    static Key of(String line) {
      String[] words = line.split(" ", 2);
      try {
        byte[] bytes = Base64.getDecoder().decode(words[1]);
        return new Key(
            Instant.parse(words[0]),
            (RSAPrivateCrtKey)
                KeyFactory.getInstance("RSA").generatePrivate(new PKCS8EncodedKeySpec(bytes)));
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException("a key of the login for apps is damaged", e);
      }
    }

    String line() {
      return since + " " + Base64.getEncoder().encodeToString(secret.getEncoded()) + "\n";
    }

    String id() {
      return Opaque.hash(secret.getModulus().toString(16)).substring(0, 16);
    }
  }

  Keys(KeptText file, InstantSource clock) {
    this.file = file;
    this.clock = clock;
    keys = file.read().lines().map(Key::of).toList();
  }

  /** Signs with another key from now on. */
  synchronized void renew() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
      generator.initialize(BITS);
      RSAPrivateCrtKey secret = (RSAPrivateCrtKey) generator.generateKeyPair().getPrivate();
      List<Key> now = new ArrayList<>(List.of(new Key(clock.instant(), secret)));
      keys.stream().limit(SHOWN - 1).forEach(now::add);
      file.write(now.stream().map(Key::line).collect(Collectors.joining()));
      keys = List.copyOf(now);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java lacks RSA", e);
    }
  }

  private synchronized Key signing() {
    if (keys.isEmpty() || clock.instant().isAfter(keys.get(0).since().plus(LIFE))) {
      renew();
    }
    return keys.get(0);
  }

  /** Returns what apps check signatures by (RFC 7517). */
  synchronized ObjectNode shown() {
    signing();
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    ArrayNode shown = json.putArray("keys");
    for (Key key : keys) {
      shown
          .addObject()
          .put("kty", "RSA")
          .put("use", "sig")
          .put("alg", "RS256")
          .put("kid", key.id())
          .put("n", number(key.secret().getModulus()))
          .put("e", number(key.secret().getPublicExponent()));
    }
    return json;
  }

  private static String number(BigInteger number) {
    byte[] bytes = number.toByteArray();
    // A sign that JSON Web Keys do not have.
    return Opaque.text(bytes[0] == 0 ? Arrays.copyOfRange(bytes, 1, bytes.length) : bytes);
  }

  /** Returns claims, signed (RFC 7519). */
  String sign(ObjectNode claims) {
    Key key = signing();
    ObjectNode header = JsonNodeFactory.instance.objectNode();
    header.put("alg", "RS256").put("typ", "JWT").put("kid", key.id());
    String text = part(header) + "." + part(claims);
    try {
      Signature signature = Signature.getInstance("SHA256withRSA");
      signature.initSign(key.secret());
      signature.update(text.getBytes(StandardCharsets.US_ASCII));
      return text + "." + Opaque.text(signature.sign());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java lacks RSA", e);
    }
  }

  private static String part(ObjectNode json) {
    return Opaque.text(json.toString().getBytes(StandardCharsets.UTF_8));
  }

  /** Returns what was signed here, however long ago; empty if it was not. */
  synchronized Optional<JsonNode> read(String token) {
    int end = token.lastIndexOf('.');
    String[] parts = token.split("\\.", -1);
    if (parts.length != 3) {
      return Optional.empty();
    }
    try {
      byte[] signature = Base64.getUrlDecoder().decode(parts[2]);
      byte[] text = token.substring(0, end).getBytes(StandardCharsets.UTF_8);
      for (Key key : keys) {
        if (isBy(key.secret(), text, signature)) {
          return Optional.of(JSON.readTree(Base64.getUrlDecoder().decode(parts[1])));
        }
      }
      return Optional.empty();
    } catch (IllegalArgumentException | IOException | GeneralSecurityException e) {
      return Optional.empty();
    }
  }

  private static boolean isBy(RSAPrivateCrtKey key, byte[] text, byte[] signature)
      throws GeneralSecurityException {
    Signature check = Signature.getInstance("SHA256withRSA");
    check.initVerify(
        KeyFactory.getInstance("RSA")
            .generatePublic(new RSAPublicKeySpec(key.getModulus(), key.getPublicExponent())));
    check.update(text);
    return check.verify(signature);
  }
}
