package community.cloudy.services.spi.peer;

import community.cloudy.base.http.AnyIssuer;
import community.cloudy.services.spi.web.Listener;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * TLS 1.3 between nodes. The handshake proves who holds a key; both sides then compare it with the
 * pinned one.
 */
public final class PeerTls {
  /** With the agent's first-tier compiler, AES-GCM has a quarter of this one's speed. */
  private static final String CIPHER = "TLS_CHACHA20_POLY1305_SHA256";

  private static final int HANDSHAKE_MILLIS = 20_000;
  private static final int SESSIONS = 64;

  /** Whom this thread's handshake expects. */
  private static final ThreadLocal<Predicate<Peer>> EXPECTED =
      ThreadLocal.withInitial(() -> any -> false);

  private final SSLContext context;

  private PeerTls(KeyManager... keys) {
    context = AnyIssuer.context(keys);
    context.getClientSessionContext().setSessionCacheSize(SESSIONS);
    context.getServerSessionContext().setSessionCacheSize(SESSIONS);
  }

  /** Returns the TLS of a node. */
  public static PeerTls of(String node, KeyPair keys) {
    try {
      return new PeerTls(new OwnKey(NodeCertificate.of(node, keys), keys.getPrivate()));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java cannot sign with the node's key", e);
    }
  }

  /** Returns the TLS of a caller that has no node key. */
  public static PeerTls anonymous() {
    return new PeerTls();
  }

  /** Returns a listener that asks callers for their certificates. */
  public Listener listener(Listener.Handler handler, int atOnce) {
    return Listener.mutual(handler, atOnce, context, CIPHER);
  }

  /**
   * Connects, and sends neither its certificate nor a request unless {@code expected} accepts who
   * answers.
   */
  public PeerConnection connect(InetSocketAddress at, Predicate<Peer> expected, Duration timeout)
      throws IOException {
    Socket tcp = PeerConnection.dial(at, timeout);
    CompletableFuture<Boolean> verified = new CompletableFuture<>();
    try {
      SSLSocket tls =
          (SSLSocket)
              context
                  .getSocketFactory()
                  .createSocket(tcp, at.getAddress().getHostAddress(), at.getPort(), true);
      PeerConnection connection = new PeerConnection(tcp, tls);
      var unused =
          verified
              .completeOnTimeout(false, HANDSHAKE_MILLIS, TimeUnit.MILLISECONDS)
              .thenAccept(
                  inTime -> {
                    if (!inTime) {
                      connection.close();
                    }
                  });
      tls.setEnabledProtocols(new String[] {"TLSv1.3"});
      tls.setEnabledCipherSuites(new String[] {CIPHER});
      EXPECTED.set(expected);
      tls.startHandshake();
      if (!isExpected(tls.getSession())) {
        tls.getSession().invalidate();
        throw new SSLPeerUnverifiedException("another node answers at its address");
      }
      verified.complete(true);
      return connection;
    } finally {
      EXPECTED.remove();
      if (verified.complete(false)) {
        tcp.close();
      }
    }
  }

  private static boolean isExpected(SSLSession session) {
    try {
      return NodeCertificate.claim(session.getPeerCertificates()[0])
          .filter(EXPECTED.get())
          .isPresent();
    } catch (SSLPeerUnverifiedException e) {
      return false;
    }
  }

  /** A key store would spend seconds of a small box on encrypting the key in memory. */
  private static final class OwnKey extends X509ExtendedKeyManager {
    private static final String TYPE = "EdDSA";

    private final X509Certificate certificate;
    private final PrivateKey key;

    OwnKey(X509Certificate certificate, PrivateKey key) {
      this.certificate = certificate;
      this.key = key;
    }

    private static @Nullable String alias(String... types) {
      return List.of(types).contains(TYPE) ? TYPE : null;
    }

    @Override
    public @Nullable String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
      return isExpected(((SSLSocket) socket).getHandshakeSession()) ? alias(types) : null;
    }

    @Override
    public @Nullable String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
      return alias(type);
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
        String type, Principal[] issuers, SSLEngine engine) {
      return alias(type);
    }

    @Override
    public String[] getClientAliases(String type, Principal[] issuers) {
      return new String[] {TYPE};
    }

    @Override
    public String[] getServerAliases(String type, Principal[] issuers) {
      return new String[] {TYPE};
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
      return new X509Certificate[] {certificate};
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
      return key;
    }
  }
}
