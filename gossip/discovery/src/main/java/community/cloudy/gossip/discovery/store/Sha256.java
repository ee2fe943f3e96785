package community.cloudy.gossip.discovery.store;

import community.cloudy.base.RunningHash;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.cert.Certificate;
import java.security.cert.CertificateEncodingException;
import java.util.HexFormat;
import java.util.Optional;

/** The hash by which contents are known, in lower-case hexadecimal. */
public final class Sha256 {
  private static final int BUFFER = 64 * 1024;
  private static final int LENGTH = 32;
  // Debian's Java depends on it.
  private static final String OPENSSL = "/usr/bin/openssl";
  // Java has hashed a smaller one before a program has started.
  private static final long LARGE = 1 << 20;

  private Sha256() {}

  /** Returns one to give a content to, piece by piece. */
  public static MessageDigest begin() {
    return RunningHash.newDigest();
  }

  /** Returns the hash of what {@code all} was given. */
  public static String end(MessageDigest all) {
    return HexFormat.of().formatHex(all.digest());
  }

  /** Returns the hash of some bytes. */
  public static String of(byte[] content) {
    return HexFormat.of().formatHex(begin().digest(content));
  }

  /** Returns the hash of a file, of any size. */
  public static String of(Path file) throws IOException {
    Optional<String> quick = Files.size(file) < LARGE ? Optional.empty() : by(OPENSSL, file);
    return quick.isPresent() ? quick.get() : byJava(file);
  }

  /** Returns the hash of a certificate as browsers show it: upper-case pairs between colons. */
  public static String fingerprint(Certificate certificate) throws CertificateEncodingException {
    return HexFormat.ofDelimiter(":")
        .withUpperCase()
        .formatHex(begin().digest(certificate.getEncoded()));
  }

  /**
   * The agent's compiler does not use the processor's instructions for it, and is ten times slower.
   *
   * @return empty if that fails: Java tells then whether the file is to blame
   */
  static Optional<String> by(String openssl, Path file) {
    try {
      Process process =
          new ProcessBuilder(openssl, "dgst", "-sha256", "-binary")
              .redirectInput(file.toFile())
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      try (InputStream said = process.getInputStream()) {
        byte[] hash = said.readAllBytes();
        return process.waitFor() == 0 && hash.length == LENGTH
            ? Optional.of(HexFormat.of().formatHex(hash))
            : Optional.empty();
      }
    } catch (IOException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  private static String byJava(Path file) throws IOException {
    MessageDigest all = begin();
    byte[] buffer = new byte[BUFFER];
    try (InputStream in = Files.newInputStream(file)) {
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        all.update(buffer, 0, read);
      }
    }
    return end(all);
  }
}
