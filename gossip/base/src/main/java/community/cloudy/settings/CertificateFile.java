package community.cloudy.settings;

import community.cloudy.base.SafeFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.List;

/** Certificates in PEM, read as a {@link TextFile}, or in DER. */
public final class CertificateFile {
  private static final int MAX_BYTES = 4 << 20;

  private CertificateFile() {}

  /** Returns them in the file's order; there may be none. */
  public static List<Certificate> read(Path file) throws IOException, CertificateException {
    byte[] bytes = SafeFile.read(file, MAX_BYTES);
    // A sequence, with a length of several bytes or an open one.
    boolean isDer = bytes.length > 1 && bytes[0] == 0x30 && bytes[1] < 0;
    byte[] plain = isDer ? bytes : TextFile.decode(bytes).getBytes(StandardCharsets.UTF_8);
    return List.copyOf(
        CertificateFactory.getInstance("X.509")
            .generateCertificates(new ByteArrayInputStream(plain)));
  }
}
