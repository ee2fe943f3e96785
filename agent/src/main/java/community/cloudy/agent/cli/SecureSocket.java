package community.cloudy.agent.cli;

import community.cloudy.settings.CertificateFile;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** Puts TLS over a connection, and checks the agent's certificate and its name. */
final class SecureSocket {
  private SecureSocket() {}

  /**
   * Shakes hands.
   *
   * @param ca certificates (PEM) that are trusted; empty means Java's own
   * @throws IOException if the certificate is not good, among others
   */
  static SSLSocket over(Socket plain, ApiAddress address, Optional<Path> ca) throws IOException {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      List<Certificate> saved = ca.isPresent() ? CertificateFile.read(ca.get()) : List.of();
      trust.init(ca.isPresent() ? store(saved) : null);
      X509TrustManager usual = (X509TrustManager) trust.getTrustManagers()[0];
      context.init(
          null, new TrustManager[] {saved.isEmpty() ? usual : new SavedKeys(saved, usual)}, null);
      SSLSocket socket =
          (SSLSocket)
              context.getSocketFactory().createSocket(plain, address.name(), plain.getPort(), true);
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      socket.setSSLParameters(parameters);
      socket.startHandshake();
      return socket;
    } catch (GeneralSecurityException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private static KeyStore store(List<Certificate> saved)
      throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    for (Certificate certificate : saved) {
      store.setCertificateEntry("ca" + store.size(), certificate);
    }
    return store;
  }

  /**
   * Also trusts a certificate that a saved key has signed for itself, as a node does for a new
   * address. Java checks the host name afterwards, because this is no extended trust manager.
   */
  private record SavedKeys(List<Certificate> saved, X509TrustManager usual)
      implements X509TrustManager {
    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      if (!isRenewed(chain[0])) {
        usual.checkServerTrusted(chain, type);
      }
    }

    private boolean isRenewed(X509Certificate shown) {
      try {
        shown.verify(shown.getPublicKey());
        return saved.stream().anyMatch(it -> it.getPublicKey().equals(shown.getPublicKey()));
      } catch (GeneralSecurityException e) {
        return false;
      }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      usual.checkClientTrusted(chain, type);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return usual.getAcceptedIssuers();
    }
  }
}
