package community.cloudy.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import community.cloudy.agent.api.stream.Resumption;
import community.cloudy.services.spi.cli.CliException;
import community.cloudy.services.spi.cli.RequestPath;
import community.cloudy.services.spi.json.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.AsynchronousCloseException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What goes over the wire, against a server that says what it is told. */
@Timeout(60)
final class ApiClientTest {
  private static final String OK = "HTTP/1.1 200 OK\r\nContent-Length: 7\r\n\r\n{\"a\":1}";

  private ServerSocket server;
  private ApiClient client;

  @BeforeEach
  void listen() throws IOException {
    server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    client =
        new ApiClient(
            ApiAddress.parse("http://127.0.0.1:" + server.getLocalPort()),
            Optional.empty(),
            Optional.empty());
  }

  @AfterEach
  void close() throws IOException {
    server.close();
  }

  /** Answers the next request with {@code answer}; returns what was asked. */
  private String asked(String answer, Function<ApiClient, JsonNode> call) {
    CompletableFuture<String> asked =
        CompletableFuture.supplyAsync(
            () -> {
              try (Socket socket = server.accept()) {
                byte[] request = new byte[4096];
                int length = socket.getInputStream().read(request);
                socket.getOutputStream().write(answer.getBytes(StandardCharsets.UTF_8));
                return new String(request, 0, length, StandardCharsets.UTF_8);
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            });
    assertThat(call.apply(client)).hasToString("{\"a\":1}");
    return asked.join();
  }

  @Test
  void adviceForAnUnreachableSocketFollowsTheCauseInAnyLocale() {
    ApiAddress socket = ApiAddress.parse("unix:/run/cloudy/api.sock");

    assertThat(ApiClient.remedy(socket, new BindException("Permiso denegado")))
        .contains("sudo, or add your user");
    assertThat(ApiClient.remedy(socket, new AsynchronousCloseException()))
        .contains("journalctl")
        .doesNotContain("start");
    assertThat(ApiClient.remedy(socket, new ConnectException("Conexión rehusada")))
        .contains("systemctl start cloudy");
  }

  @Test
  void sendsEveryMethod() {
    JsonNode body = Json.object().put("b", 2);

    assertThat(asked(OK, api -> api.get("/x"))).startsWith("GET /x HTTP/1.1\r\n");
    assertThat(asked(OK, api -> api.delete("/x")))
        .startsWith("DELETE /x HTTP/1.1\r\n")
        .doesNotContain("Content-");
    assertThat(asked(OK, api -> api.post("/x", body)))
        .startsWith("POST /x HTTP/1.1\r\n")
        .endsWith("Content-Length: 7\r\n\r\n{\"b\":2}");
    assertThat(asked(OK, api -> api.put("/x", body))).startsWith("PUT /x HTTP/1.1\r\n");
  }

  @Test
  void hearsWhyALongRequestIsRefused() {
    String refusal = "HTTP/1.1 413 No\r\nContent-Length: 21\r\n\r\n{\"detail\":\"Too long\"}";
    JsonNode body = Json.object().put("b", "x".repeat(8 << 20));

    assertThatThrownBy(() -> asked(refusal, api -> api.post("/x", body)))
        .isInstanceOf(CliException.class)
        .hasMessage("Too long");
  }

  @Test
  void throwsWhatTheAgentRefuses() {
    String refusal = "HTTP/1.1 409 No\r\nContent-Length: 17\r\n\r\n{\"detail\":\"Gone\"}";

    assertThatThrownBy(() -> asked(refusal, api -> api.get("/x")))
        .isInstanceOf(CliException.class)
        .hasMessage("Gone");
  }

  @Test
  void encodesPathsAndParameters() {
    assertThat(
            new RequestPath("/v1/services")
                .at("a/b c+é")
                .with("tag", List.of("a&b=c", "d"))
                .with("near", List.of("x y")))
        .hasToString("/v1/services/a%2Fb%20c%2B%C3%A9?tag=a%26b%3Dc&tag=d&near=x+y");
  }

  @Test
  void anAnswerThatEndsAfterAChunkIsCutShortAndNotDamaged() {
    String cut = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\n{";

    assertThatThrownBy(() -> asked(cut, api -> api.get("/x"))).hasMessageContaining("cut short");
  }

  @Test
  void sendsAPieceAgainAfterABrokenConnection() throws IOException {
    CompletableFuture<JsonNode> upload = new CompletableFuture<>();
    new Thread(() -> upload.complete(client.upload("/x", 7, new byte[3]))).start();
    server.accept().close();

    assertThat(asked(OK, api -> upload.join())).endsWith("{\"offset\":7,\"content\":\"AAAA\"}");
  }

  @Test
  void resumesADownloadWhoseStartIsTheSame() throws IOException {
    byte[] whole = "0123456789".getBytes(StandardCharsets.UTF_8);
    List<Optional<String>> asked = new CopyOnWriteArrayList<>();
    HttpServer dropping = HttpServer.create(new InetSocketAddress(server.getInetAddress(), 0), 0);
    dropping.createContext(
        "/",
        call -> {
          Optional<String> after =
              Optional.ofNullable(call.getRequestURI().getQuery())
                  .map(it -> it.replace("after=", ""));
          asked.add(after);
          ByteArrayOutputStream rest = new ByteArrayOutputStream();
          Resumption.of(after, out -> out.write(whole)).write(rest);
          call.sendResponseHeaders(200, rest.size());
          call.getResponseBody().write(rest.toByteArray(), 0, Math.min(4, rest.size()));
          call.getResponseBody().flush();
          throw new IOException("the link drops");
        });
    dropping.start();
    ByteArrayOutputStream saved = new ByteArrayOutputStream();
    try {
      new ApiClient(
              ApiAddress.parse("http://127.0.0.1:" + dropping.getAddress().getPort()),
              Optional.empty(),
              Optional.empty())
          .download("/x", saved, bytes -> {});
    } finally {
      dropping.stop(0);
    }

    assertThat(asked).hasSize(3);
    for (int length : List.of(2, 10)) {
      assertThatThrownBy(
              () -> Resumption.of(asked.get(1), out -> out.write(new byte[length])).write(saved))
          .hasMessageContaining("cannot be resumed");
    }
    assertThat(saved.toByteArray()).isEqualTo(whole);
  }
}
