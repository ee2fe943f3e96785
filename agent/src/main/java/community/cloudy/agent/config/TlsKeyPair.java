package community.cloudy.agent.config;

import community.cloudy.base.SafeFile;
import community.cloudy.settings.CertificateFile;
import community.cloudy.settings.TextFile;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the API's certificate and key from PEM files (RFC 7468). */
public record TlsKeyPair(ApiConfig.Tls files) {
  private static final int MAX_BYTES = 256 * 1024;
  private static final Pattern KEY =
      Pattern.compile("-----BEGIN PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END PRIVATE KEY-----");

  /** Returns both without a password, if they belong together. */
  public KeyStore read() throws IOException, GeneralSecurityException {
    Certificate[] chain = CertificateFile.read(files.certificate()).toArray(Certificate[]::new);
    if (chain.length == 0) {
      throw new GeneralSecurityException("there is no certificate in " + files.certificate());
    }
    PrivateKey key = key(chain[0].getPublicKey().getAlgorithm());
    checkPair(key, chain[0].getPublicKey());
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setKeyEntry("api", key, new char[0], chain);
    return store;
  }

  private PrivateKey key(String algorithm) throws IOException, GeneralSecurityException {
    Matcher matcher = KEY.matcher(TextFile.decode(SafeFile.read(files.key(), MAX_BYTES)));
    if (!matcher.find()) {
      throw new GeneralSecurityException(
          "%s holds no PKCS#8 key; make one of it with openssl pkcs8 -topk8 -nocrypt"
              .formatted(files.key()));
    }
    byte[] der = Base64.getMimeDecoder().decode(matcher.group(1));
    return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(der));
  }

  private void checkPair(PrivateKey key, PublicKey certified) throws GeneralSecurityException {
    String algorithm =
        switch (certified.getAlgorithm()) {
          case "RSA" -> "SHA256withRSA";
          case "EC" -> "SHA256withECDSA";
          default -> certified.getAlgorithm();
        };
    byte[] text = {1, 2, 3};
    Signature signature = Signature.getInstance(algorithm);
    signature.initSign(key);
    signature.update(text);
    byte[] signed = signature.sign();
    signature.initVerify(certified);
    signature.update(text);
    if (!signature.verify(signed)) {
      throw new GeneralSecurityException(
          "%s is not the key of %s".formatted(files.key(), files.certificate()));
    }
  }
}
