package community.cloudy.base.http;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.Provider;
import java.security.Security;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Has TLS use the ChaCha20-Poly1305 of NSS, which Debian's Java depends on. Java's own is seven
 * times slower with the agent's compiler. NSS takes 6 MiB, so only modules that move much data ask.
 */
public final class NativeCipher {
  private static final String CIPHER = "ChaCha20-Poly1305";
  private static final String SETTINGS =
      """
      --name=ChaCha
      nssDbMode=noDb
      attributes=compatibility
      enabledMechanisms={ CKM_CHACHA20_POLY1305 }
      """;
  private static final boolean IS_USED = install();

  private NativeCipher() {}

  /** Does so for connections from now on; tells whether it could. Otherwise Java's own stays. */
  public static boolean use() {
    return IS_USED;
  }

  private static boolean install() {
    // Otherwise the key is made anew in NSS for each record.
    System.setProperty("sun.security.pkcs11.disableKeyExtraction", "true");
    try {
      Optional<Provider> nss =
          Optional.ofNullable(Security.getProvider("SunPKCS11")).map(it -> it.configure(SETTINGS));
      return nss.isPresent()
          && sample(Cipher.getInstance(CIPHER, nss.get()))
              .equals(sample(Cipher.getInstance(CIPHER)))
          && Security.insertProviderAt(nss.get(), 1) > 0;
    } catch (GeneralSecurityException | RuntimeException | LinkageError e) {
      return false;
    }
  }

  /** Encrypts in place, as TLS does. */
  private static ByteBuffer sample(Cipher cipher) throws GeneralSecurityException {
    cipher.init(
        Cipher.ENCRYPT_MODE,
        new SecretKeySpec(new byte[32], "ChaCha20"),
        new IvParameterSpec(new byte[12]));
    cipher.updateAAD(new byte[5]);
    ByteBuffer sealed = ByteBuffer.allocate(1024);
    cipher.doFinal(sealed.duplicate().limit(1000), sealed);
    return sealed.flip();
  }
}
