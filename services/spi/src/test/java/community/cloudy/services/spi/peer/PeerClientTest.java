package community.cloudy.services.spi.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.base.http.AnyIssuer;
import community.cloudy.base.http.NativeCipher;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.services.spi.web.Exchange;
import community.cloudy.services.spi.web.Listener;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The client against real listeners, with and without TLS. */
@Timeout(120)
final class PeerClientTest {
  private static final InetSocketAddress FREE =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final String NAME = "Càmping, \"CN=nord\" " + "x".repeat(100);
  private static final PeerRequest GET = PeerRequest.of("GET", "/");

  private final AtomicInteger connections = new AtomicInteger();
  private Listener secure;
  private Listener plain;
  private NodeKey expected;
  private KeyPair own;
  private PeerClient client;
  private PeerClient.Destination cellar;

  @BeforeEach
  void listen() throws Exception {
    KeyPair other = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    own = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    expected = NodeKey.of(other.getPublic());
    assertThat(NativeCipher.use()).as("Debian's Java has NSS").isTrue();
    assertThat(new SecureRandom().getProvider().getName()).doesNotContain("PKCS11");
    secure = PeerTls.of("cellar", other).listener(PeerClientTest::answer, 4);
    secure.open(List.of(FREE));
    plain = Listener.at(FREE, 1, exchange -> exchange.answer(200, "plain"));
    InetSocketAddress at = secure.places().get(0);
    PeerTls tls = PeerTls.of(NAME, own);
    client =
        new PeerClient(
            (node, timeout) -> {
              connections.incrementAndGet();
              return Optional.of(tls.connect(at, peer -> peer.key().equals(expected), timeout));
            },
            "test",
            PATIENCE);
    cellar = new PeerClient.Destination("cellar", plain.places().get(0));
  }

  private static void answer(Exchange exchange) throws IOException {
    switch (exchange.path()) {
      case "/refuse" -> exchange.answer(403);
      case "/count" -> exchange.answer(200, "" + exchange.content().readAllBytes().length);
      case "/endless" -> {
        for (OutputStream out = exchange.stream(); ; ) {
          out.write(new byte[100]);
        }
      }
      default ->
          exchange.answer(
              200, exchange.certificate().flatMap(NodeCertificate::claim).orElseThrow().toString());
    }
  }

  @AfterEach
  void close() {
    client.close();
    secure.close();
    plain.close();
  }

  private String text(PeerRequest request) throws IOException {
    try (PeerResponse response = client.call(cellar, request).requireOk()) {
      return response.text(1000);
    }
  }

  @Test
  void theServerLearnsNameAndKeyAndTheConnectionIsReused() throws IOException {
    assertThat(List.of(text(GET), text(GET)))
        .containsOnly(new Peer(NAME, NodeKey.of(own.getPublic())).toString());
    assertThat(connections).hasValue(1);
  }

  @Test
  void aRestartedServerIsCalledAgain() throws IOException {
    String first = text(GET);
    List<InetSocketAddress> places = secure.places();
    secure.open(List.of());
    secure.open(places);
    assertThat(text(GET)).isEqualTo(first);
  }

  @Test
  void aClosedPeerPortFallsBackToTheOwnPort() throws IOException {
    secure.close();
    assertThat(text(GET)).isEqualTo("plain");
  }

  @Test
  void aWrongKeyDoesNotFallBack() {
    expected = NodeKey.of(own.getPublic());
    assertThatThrownBy(() -> text(GET)).hasMessageContaining("another node answers");
  }

  @Test
  void anotherNodeDoesNotLearnWhoCalled() throws Exception {
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    store.setKeyEntry(
        "key", own.getPrivate(), new char[1], new Certificate[] {NodeCertificate.of("other", own)});
    KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
    keys.init(store, new char[1]);
    try (ServerSocket other =
        AnyIssuer.context(keys.getKeyManagers())
            .getServerSocketFactory()
            .createServerSocket(0, 1, FREE.getAddress())) {
      InetSocketAddress there = (InetSocketAddress) other.getLocalSocketAddress();
      CompletableFuture<Void> call =
          CompletableFuture.runAsync(
              () ->
                  assertThatThrownBy(
                          () -> PeerTls.of(NAME, own).connect(there, any -> false, PATIENCE))
                      .isInstanceOf(IOException.class));
      try (SSLSocket caller = (SSLSocket) other.accept()) {
        caller.setNeedClientAuth(true);
        assertThatThrownBy(caller::startHandshake).isInstanceOf(SSLHandshakeException.class);
      }
      call.join();
    }
  }

  @Test
  void refusedContentCanBeSentAgain() throws IOException {
    InputStream content = new ByteArrayInputStream(new byte[300_000]);
    assertThatThrownBy(() -> text(PeerRequest.of("POST", "/refuse").withContent(content, 300_000)))
        .hasMessageContaining("403");
    assertThat(text(PeerRequest.of("POST", "/count").withContent(content, 300_000)))
        .isEqualTo("300000");
  }

  @Test
  void anEndlessAnswerEndsAtItsLimitOrDeadline() {
    PeerRequest endless = PeerRequest.of("GET", "/endless");
    assertThatThrownBy(() -> text(endless)).isInstanceOf(IOException.class);
    assertThatThrownBy(
            () ->
                client
                    .call(cellar, endless.within(Duration.ofMillis(300)))
                    .transferTo(OutputStream.nullOutputStream()))
        .isInstanceOf(IOException.class);
  }

  @Test
  @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void anUploadThatNobodyReadsIsGivenUp() throws IOException {
    int size = 16 << 20;
    PeerRequest upload =
        PeerRequest.of("POST", "/").withContent(new byte[size]).withSilence(Duration.ofMillis(200));
    try (ServerSocket server = new ServerSocket(0, 1, FREE.getAddress());
        Socket here = new Socket(FREE.getAddress(), server.getLocalPort());
        Socket there = server.accept();
        PeerConnection connection = new PeerConnection(here, here)) {
      there
          .getOutputStream()
          .write("HTTP/1.1 100 Continue\r\n\r\n".getBytes(StandardCharsets.US_ASCII));

      assertThatThrownBy(() -> connection.exchange(upload, "test"))
          .isInstanceOf(SocketTimeoutException.class);
    }
  }
}
