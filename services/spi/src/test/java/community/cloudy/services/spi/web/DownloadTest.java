package community.cloudy.services.spi.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where a document comes from, when its server has moved it. */
@Timeout(60)
final class DownloadTest {
  private final List<String> asked = new ArrayList<>();
  private HttpServer server;
  private HttpServer other;

  @BeforeEach
  void start() throws IOException {
    server = begin();
    other = begin();
    server.createContext("/new", exchange -> answer(exchange, 200, ""));
    other.createContext("/new", exchange -> answer(exchange, 200, ""));
  }

  private static HttpServer begin() throws IOException {
    HttpServer begun =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    begun.start();
    return begun;
  }

  @AfterEach
  void stop() {
    server.stop(0);
    other.stop(0);
  }

  private void answer(HttpExchange exchange, int code, String to) throws IOException {
    try (exchange) {
      synchronized (asked) {
        asked.add(exchange.getRequestURI().toString());
      }
      if (!to.isEmpty()) {
        exchange.getResponseHeaders().set("Location", to);
      }
      byte[] page = "a list".getBytes(StandardCharsets.US_ASCII);
      exchange.sendResponseHeaders(code, page.length);
      exchange.getResponseBody().write(page);
    }
  }

  private String url(HttpServer at, String path) {
    return "http://127.0.0.1:" + at.getAddress().getPort() + path;
  }

  private String read(String path) throws IOException {
    try (Download download = Download.open(url(server, path), "")) {
      return new String(download.content(100).readAllBytes(), StandardCharsets.US_ASCII);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {301, 302, 303, 307, 308})
  void followsWhereTheSameServerLeads(int code) throws IOException {
    server.createContext("/old", exchange -> answer(exchange, code, "/middle?a=1&b=2"));
    server.createContext("/middle", exchange -> answer(exchange, code, url(server, "/new?a=1")));

    assertThat(read("/old")).isEqualTo("a list");
    assertThat(asked).containsExactly("/old", "/middle?a=1&b=2", "/new?a=1");
  }

  @Test
  void asksNobodyElse() {
    int port = server.getAddress().getPort();
    for (String to :
        List.of(
            url(other, "/new"),
            "http://localhost:" + port + "/new",
            "//127.0.0.2:" + port + "/new",
            "file:///etc/hostname",
            "::no address::")) {
      asked.clear();
      server.createContext("/old", exchange -> answer(exchange, 302, to));

      assertThatThrownBy(() -> read("/old"))
          .isInstanceOf(IOException.class)
          .hasMessage("the server answered 302 and named " + to);
      assertThat(asked).containsExactly("/old");
      server.removeContext("/old");
    }
  }

  @Test
  void endsWhenAServerLeadsInACircle() {
    server.createContext("/old", exchange -> answer(exchange, 307, "/old"));

    assertThatThrownBy(() -> read("/old")).hasMessage("the server redirects more than 5 times");
    assertThat(asked).hasSize(6);
  }

  @Test
  void failsIfLessComesThanWasAnnounced() {
    server.createContext(
        "/cut",
        exchange -> {
          exchange.sendResponseHeaders(200, 50);
          exchange.getResponseBody().write(new byte[10]);
          exchange.getResponseBody().flush();
          throw new IOException("the link drops");
        });
    assertThatThrownBy(() -> read("/cut")).isInstanceOf(IOException.class);
  }
}
