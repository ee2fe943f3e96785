package community.cloudy.agent.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.agent.config.ApiConfig;
import community.cloudy.agent.pages.SelfSignedCertificate;
import community.cloudy.auth.Role;
import community.cloudy.auth.Secret;
import community.cloudy.base.http.AnyIssuer;
import community.cloudy.settings.CertificateFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** TLS on the port, over real sockets. */
@Timeout(120)
final class TlsTest {
  @TempDir private static Path certificates;
  private static TestCertificate first;
  private static TestCertificate second;

  @TempDir private Path folder;
  private Path certificateFile;
  private Path keyFile;
  private ApiRig rig;

  @BeforeAll
  static void makeCertificates() throws Exception {
    first = TestCertificate.make(certificates, "first");
    second = TestCertificate.make(certificates, "second");
  }

  @BeforeEach
  void start() throws Exception {
    certificateFile = folder.resolve("c.pem");
    keyFile = folder.resolve("k.pem");
    first.write(certificateFile, keyFile);
    rig =
        new ApiRig(
            folder, ", tls: {certificate: '%s', key: '%s'}".formatted(certificateFile, keyFile));
  }

  @AfterEach
  void stop() {
    rig.close();
  }

  private SSLSocket connect(TestCertificate trusted, String... protocols) throws Exception {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setCertificateEntry("a", trusted.certificate());
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", rig.port());
    if (protocols.length > 0) {
      socket.setEnabledProtocols(protocols);
    }
    try {
      socket.startHandshake();
    } catch (IOException e) {
      socket.close();
      throw e;
    }
    return socket;
  }

  private static String ask(SSLSocket socket, String request) throws IOException {
    socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
    return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  private static X509Certificate shown(SSLSocket socket) throws IOException {
    return (X509Certificate) socket.getSession().getPeerCertificates()[0];
  }

  private String plain(String target) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), rig.port())) {
      String request =
          "GET " + target + " HTTP/1.1\r\nHost: localhost:7000\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  void withoutTlsOnlyRedirectsABrowser() throws Exception {
    assertThat(plain("/"))
        .startsWith("HTTP/1.1 307")
        .contains("Location: https://localhost:7000/\r\n");
    assertThat(plain("/healthz")).isEmpty();
    assertThat(plain("https://localhost:7000/healthz")).isEmpty();
  }

  @Test
  void readsFilesAsAnEditorSavedThem() throws Exception {
    for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
      second.write(certificateFile, keyFile);
      for (Path file : List.of(certificateFile, keyFile)) {
        Files.writeString(file, "\ufeff" + Files.readString(file).replace("\n", "\r\n"), charset);
      }

      KeyStore read =
          TlsFiles.open(new ApiConfig.Tls(certificateFile, keyFile)).factory().getKeyStore();

      assertThat(read.getCertificate("api")).isEqualTo(second.certificate());
    }
    Files.write(certificateFile, second.certificate().getEncoded());
    assertThat(CertificateFile.read(certificateFile)).containsExactly(second.certificate());
  }

  @Test
  void answersUnderTlsAndMarksTheCookie() throws Exception {
    rig.people().users().add("maria", Role.VIEWER, Secret.of("correct horse"));
    String body = "{\"login\":\"maria\",\"password\":\"correct horse\"}";
    String post =
        "POST /v1/login HTTP/1.1\r\nHost: localhost\r\nOrigin: %s\r\nConnection: close\r\n"
            + "Content-Type: application/json\r\nContent-Length: %d\r\n\r\n%s";

    try (SSLSocket socket = connect(first)) {
      assertThat(ask(socket, post.formatted("https://localhost", body.length(), body)))
          .startsWith("HTTP/1.1 200")
          .containsPattern("Set-Cookie: .*; HttpOnly; SameSite=Strict; Secure\r\n");
    }
    try (SSLSocket socket = connect(first)) {
      assertThat(ask(socket, post.formatted("http://localhost", body.length(), body)))
          .startsWith("HTTP/1.1 403");
    }
  }

  @Test
  void keepsAConnectionThatIsInUse() throws Exception {
    try (SSLSocket socket = connect(first)) {
      for (int i = 0; i < 4; i++) {
        socket
            .getOutputStream()
            .write(
                "HEAD /healthz HTTP/1.1\r\nHost: localhost\r\n\r\n"
                    .getBytes(StandardCharsets.US_ASCII));
        assertThat(head(socket)).startsWith("HTTP/1.1 200");
        rig.server().beat();
      }
    }
  }

  private static String head(SSLSocket socket) throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = socket.getInputStream().read();
      assertThat(next).as("the connection stands").isNotNegative();
      head.append((char) next);
    }
    return head.toString();
  }

  @Test
  void tellsThatTheCertificateExpires() throws Exception {
    Instant end = first.certificate().getNotAfter().toInstant();
    assertThat(said()).contains("valid until " + end);
    assertThat(rig.unix().get("/metrics").body())
        .contains(
            "cloudy_certificate_expires_seconds{name=\"api.tls\"} " + end.getEpochSecond() + "\n");

    rig.clock().advance(Duration.between(rig.clock().instant(), end).minusDays(20));
    assertThat(said()).contains("expires on " + end, "Renew it");

    rig.clock().advance(Duration.ofDays(20));
    assertThat(said()).contains("expired on " + end);
  }

  private String said() throws IOException {
    for (JsonNode check : rig.unix().get("/v1/doctor").json().path("checks")) {
      if (check.path("name").asText().equals("certificate api.tls")) {
        return check.path("evidence").asText() + " " + check.path("remedy").asText();
      }
    }
    return "";
  }

  @Test
  void speaksNoOldTls() {
    assertThatThrownBy(() -> connect(first, "TLSv1.1")).isInstanceOf(Exception.class);
    assertThatThrownBy(() -> connect(second)).isInstanceOf(SSLException.class);
  }

  @Test
  void takesUpAnotherCertificateWhileItListens() throws Exception {
    int port = rig.port();
    try (SSLSocket old = connect(first)) {
      second.write(certificateFile, keyFile);
      rig.server().beat();

      try (SSLSocket fresh = connect(second)) {
        assertThat(shown(fresh)).isEqualTo(second.certificate());
      }
      assertThat(ask(old, "GET /healthz HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"))
          .startsWith("HTTP/1.1 200");
      assertThat(rig.port()).isEqualTo(port);
    }
  }

  @Test
  void goesOnWithTheOldOneWhileThePairDoesNotFit() throws Exception {
    second.write(certificateFile, folder.resolve("other.pem"));
    rig.server().beat();
    try (SSLSocket socket = connect(first)) {
      assertThat(shown(socket)).isEqualTo(first.certificate());
    }

    second.write(certificateFile, keyFile);
    rig.server().beat();
    try (SSLSocket socket = connect(second)) {
      assertThat(shown(socket)).isEqualTo(second.certificate());
    }
  }

  @Test
  void saysWhatIsWrongWithTheFiles() throws Exception {
    for (String content : List.of("", "-----BEGIN RSA PRIVATE KEY-----\n")) {
      Files.writeString(keyFile, content);
      rig.close();
      assertThatThrownBy(
              () ->
                  new ApiRig(
                      folder,
                      ", tls: {certificate: '%s', key: '%s'}".formatted(certificateFile, keyFile)))
          .isInstanceOf(ApiStartException.class)
          .hasMessageContaining("holds no PKCS#8 key; make one of it with openssl pkcs8");
    }
  }

  /** Earlier releases made the certificate with keytool, as {@link TestCertificate} does. */
  @Test
  void itsOwnCertificateGainsHostsAndTheSavedOneStaysGood() throws Exception {
    rig.close();
    SelfSignedCertificate own =
        new SelfSignedCertificate(Files.createDirectory(folder.resolve("tls")));
    first.write(own.certificate(), own.key());
    rig =
        new ApiRig(
            folder,
            ", hosts: [attic.lan], tls: {certificate: '%s', key: '%s'}"
                .formatted(own.certificate(), own.key()));
    X509Certificate added = shownAs("attic.lan");
    assertThat(added.getSubjectAlternativeNames()).contains(List.of(2, "attic.lan"));

    for (int lease = 0; lease < 18; lease++) {
      own.cover(List.of("attic.lan", "lease" + lease + ".lan", "2001:db8::" + lease, "no name"));
    }
    rig.server().beat();

    assertThat(shownAs("lease17.lan")).isNotIn(added, first.certificate());
    assertThat(shownAs("attic.lan")).isEqualTo(added);
    assertThat(shownAs("localhost")).isEqualTo(first.certificate());
    assertThat(CertificateFile.read(own.certificate())).hasSize(16);
    assertThat(shownAs("other.lan")).isEqualTo(first.certificate());
  }

  private X509Certificate shownAs(String host) throws Exception {
    try (Socket plain = new Socket(InetAddress.getLoopbackAddress(), rig.port());
        SSLSocket socket =
            (SSLSocket)
                AnyIssuer.context()
                    .getSocketFactory()
                    .createSocket(plain, host, rig.port(), true)) {

      socket.startHandshake();
      return shown(socket);
    }
  }
}
