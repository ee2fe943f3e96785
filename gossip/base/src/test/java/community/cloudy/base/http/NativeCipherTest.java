package community.cloudy.base.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;

final class NativeCipherTest {
  private static Cipher begun(Cipher cipher, int mode) throws Exception {
    cipher.init(
        mode, new SecretKeySpec(new byte[32], "ChaCha20"), new IvParameterSpec(new byte[12]));
    return cipher;
  }

  @Test
  void itOpensWhatAnOlderNodeSealsAndNothingThatWasChanged() throws Exception {
    assertThat(NativeCipher.use()).isTrue();
    String name = "ChaCha20-Poly1305";
    byte[] sealed =
        begun(Cipher.getInstance(name, "SunJCE"), Cipher.ENCRYPT_MODE).doFinal(new byte[99]);

    Cipher used = begun(Cipher.getInstance(name), Cipher.DECRYPT_MODE);
    assertThat(used.getProvider().getName()).startsWith("SunPKCS11");
    assertThat(used.doFinal(sealed)).isEqualTo(new byte[99]);
    sealed[7] ^= 1;
    assertThatThrownBy(() -> begun(Cipher.getInstance(name), Cipher.DECRYPT_MODE).doFinal(sealed))
        .isInstanceOf(BadPaddingException.class);
  }
}
