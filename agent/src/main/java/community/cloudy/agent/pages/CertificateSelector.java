package community.cloudy.agent.pages;

import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Shows each client the certificate for the name that it asks for (SNI), or else for the address at
 * which it has connected. The alias is that host.
 */
public final class CertificateSelector extends X509ExtendedKeyManager {
  private final Supplier<CertificateBundle> bundle;
  private final Function<SSLEngine, String> localAddress;

  /** Takes what gives the local address of a connection, or an empty text if that is unknown. */
  public CertificateSelector(
      Supplier<CertificateBundle> bundle, Function<SSLEngine, String> localAddress) {
    this.bundle = bundle;
    this.localAddress = localAddress;
  }

  @Override
  public @Nullable String chooseEngineServerAlias(
      String type, Principal[] issuers, SSLEngine engine) {
    if (!type.equals(bundle.get().key().getAlgorithm())) {
      return null;
    }
    return ((ExtendedSSLSession) engine.getHandshakeSession())
        .getRequestedServerNames().stream()
            .map(it -> new String(it.getEncoded(), StandardCharsets.US_ASCII))
            .findFirst()
            .orElseGet(() -> localAddress.apply(engine));
  }

  @Override
  public X509Certificate[] getCertificateChain(String host) {
    CertificateBundle now = bundle.get();
    return new X509Certificate[] {now.forHost(host).orElseGet(now::first)};
  }

  @Override
  public PrivateKey getPrivateKey(String host) {
    return bundle.get().key();
  }

  @Override
  public @Nullable String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
    return null;
  }

  @Override
  public @Nullable String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
    return null;
  }

  @Override
  public String[] getServerAliases(String type, Principal[] issuers) {
    return new String[0];
  }

  @Override
  public String[] getClientAliases(String type, Principal[] issuers) {
    return new String[0];
  }
}
