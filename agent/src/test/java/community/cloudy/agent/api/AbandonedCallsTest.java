package community.cloudy.agent.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import community.cloudy.auth.Role;
import community.cloudy.base.http.AnyIssuer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Callers who go away or stay silent keep nobody else out. */
@Timeout(120)
final class AbandonedCallsTest {
  @TempDir private Path folder;
  private final List<Socket> sockets = new ArrayList<>();
  private ApiRig rig;
  private boolean hasTls;

  private void start(boolean tls) throws Exception {
    hasTls = tls;
    Path certificate = folder.resolve("c.pem");
    Path key = folder.resolve("k.pem");
    if (tls) {
      TestCertificate.make(folder, "node").write(certificate, key);
    }
    String api = ", tls: {certificate: '%s', key: '%s'}".formatted(certificate, key);
    rig = new ApiRig(folder, tls ? api : "");
  }

  @AfterEach
  void stop() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
    rig.close();
  }

  private Socket connect() throws IOException {
    InetAddress host = InetAddress.getLoopbackAddress();
    Socket socket =
        hasTls
            ? AnyIssuer.context().getSocketFactory().createSocket(host, rig.port())
            : new Socket(host, rig.port());
    sockets.add(socket);
    socket.setSoTimeout(60_000);
    return socket;
  }

  private void send(Socket socket, String path, String headers) throws IOException {
    String request =
        "GET %s HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\n%s\r\n"
            .formatted(path, rig.token(Role.VIEWER), headers);
    socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
  }

  private void pollMembers(Socket socket, String wait) throws IOException {
    String etag = rig.unix().get("/v1/members").header("ETag");
    send(socket, "/v1/members?wait=" + wait, "If-None-Match: " + etag + "\r\n");
  }

  private void awaitWaiting(int count) {
    await().until(() -> rig.server().waiting() == count);
  }

  private static BufferedReader answers(Socket socket) throws IOException {
    return new BufferedReader(
        new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
  }

  private static String nextStatus(BufferedReader answers) {
    return answers.lines().filter(it -> it.startsWith("HTTP/1.1 ")).findFirst().orElse("");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aClosedLongPollFreesItsPlace(boolean tls) throws Exception {
    start(tls);
    String last = rig.unix().get("/v1/events?last=1").json().path("next").asText();
    Socket members = connect();
    Socket events = connect();
    pollMembers(members, "10m");
    send(events, "/v1/events?wait=10m&type=user&after=" + last, "");
    awaitWaiting(2);

    members.close();
    awaitWaiting(1);
    events.setSoLinger(true, 0); // Resets the connection.
    events.close();

    awaitWaiting(0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aConnectionServesFurtherRequestsAfterALongPoll(boolean tls) throws Exception {
    start(tls);
    Socket socket = connect();
    BufferedReader answers = answers(socket);

    pollMembers(socket, "1s");
    assertThat(nextStatus(answers)).contains("304");
    pollMembers(socket, "10m");
    awaitWaiting(1);
    send(socket, "/healthz", "");

    assertThat(nextStatus(answers)).contains("304");
    assertThat(nextStatus(answers)).contains("200");
  }

  @Test
  void silentTcpConnectionsLeaveTheSocketOpen() throws Exception {
    start(false);
    for (int i = 0; i < ApiServer.MAX_CONNECTIONS; i++) {
      Socket socket = connect();
      // Once it is answered, it has surely been accepted.
      send(socket, "/healthz", "");
      assertThat(nextStatus(answers(socket))).contains("200");
    }
    long sent = rig.server().bytesIn();

    assertThat(rig.server().answers()).isTrue();

    assertThat(rig.server().bytesIn()).as("no TCP client had to go").isGreaterThanOrEqualTo(sent);
  }
}
