package community.cloudy.services.images.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import community.cloudy.services.images.fetch.Wanted.Kind;
import community.cloudy.services.images.settings.Registry;
import community.cloudy.services.images.store.Digest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A registry as the large public ones are: with tokens for everybody, and a store elsewhere. */
final class UplinkTest {
  private static final Digest LAYER = Digest.of("layer");

  private final AtomicLong nanos = new AtomicLong();
  private final Uplink uplink = new Uplink(nanos::get);
  private final List<String> asked = new CopyOnWriteArrayList<>();
  private HttpServer server;
  private Repository repository;
  private volatile int status = 200;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
    Registry registry = new Registry("http://127.0.0.1:" + server.getAddress().getPort());
    repository = new Repository(registry, "garden/site");
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().toString();
      String token = exchange.getRequestHeaders().getFirst("Authorization");
      asked.add(exchange.getRequestMethod() + " " + path + " " + token);
      if (status != 200) {
        exchange.sendResponseHeaders(status, -1);
      } else if (path.startsWith("/token")) {
        send(exchange, "{\"token\": \"open\"}");
      } else if (path.startsWith("/store")) {
        send(exchange, "layer");
      } else if (!"Bearer open".equals(token)) {
        String wish = "Bearer realm=\"%s/token\",service=\"the garden\"".formatted(here());
        exchange.getResponseHeaders().set("WWW-Authenticate", wish);
        exchange.sendResponseHeaders(401, -1);
      } else if (path.contains("/blobs/")) {
        exchange.getResponseHeaders().set("Location", "/store?signature=1");
        exchange.sendResponseHeaders(307, -1);
      } else {
        exchange.getResponseHeaders().set("Docker-Content-Digest", LAYER.text());
        exchange.sendResponseHeaders(200, -1);
      }
    }
  }

  private String here() {
    return repository.registry().address().toString();
  }

  private static void send(HttpExchange exchange, String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(200, bytes.length);
    exchange.getResponseBody().write(bytes);
  }

  @Test
  void getsATokenAndShowsItToTheRegistryAlone() throws IOException {
    try (Incoming incoming = uplink.get(new Wanted(repository, Kind.BLOBS, LAYER.text()), 0)) {
      assertThat(incoming.content().readAllBytes()).asString().isEqualTo("layer");
    }

    String blob = "GET /v2/garden/site/blobs/" + LAYER;
    assertThat(asked)
        .containsExactly(
            blob + " null",
            "GET /token?service=the+garden&scope=repository%3Agarden%2Fsite%3Apull null",
            blob + " Bearer open",
            "GET /store?signature=1 null");
  }

  @Test
  void aSilentRegistryIsLeftAloneForAWhile() {
    Wanted tag = new Wanted(repository, Kind.MANIFESTS, "1");
    assertThat(uplink.ask(tag)).isEqualTo(new Uplink.Known(LAYER));
    status = 429;
    assertThat(uplink.ask(tag)).isEqualTo(new Uplink.Silence("it answered 429"));
    status = 200;
    int before = asked.size();

    assertThat(uplink.ask(tag)).isInstanceOf(Uplink.Silence.class);
    assertThat(asked).hasSize(before);

    nanos.addAndGet(31_000_000_000L);
    assertThat(uplink.ask(tag)).isEqualTo(new Uplink.Known(LAYER));
  }

  @Test
  void whatIsNotThereIsNoSilence() {
    status = 404;

    assertThat(uplink.ask(new Wanted(repository, Kind.MANIFESTS, "1")))
        .isEqualTo(new Uplink.Refused());
  }

  @Test
  void aRegistryThatAnotherRedirectsToIsAskedForItsOwnToken() throws IOException {
    List<String> shown = new CopyOnWriteArrayList<>();
    server.createContext(
        "/second",
        it -> {
          try (it) {
            send(it, "{\"token\": \"" + it.getRequestURI().getQuery() + "\"}");
          }
        });
    server.createContext(
        "/store",
        it -> {
          try (it) {
            shown.add(String.valueOf(it.getRequestHeaders().getFirst("Authorization")));
            if (it.getRequestHeaders().containsKey("Authorization")) {
              send(it, "layer");
            } else {
              it.getResponseHeaders()
                  .set(
                      "WWW-Authenticate",
                      "Bearer realm=\"%s/second\",scope=\"moved\"".formatted(here()));
              it.sendResponseHeaders(401, -1);
            }
          }
        });

    try (Incoming incoming = uplink.get(new Wanted(repository, Kind.BLOBS, LAYER.text()), 0)) {
      assertThat(incoming.content().readAllBytes()).asString().isEqualTo("layer");
    }
    assertThat(shown).containsExactly("null", "Bearer service=&scope=moved");
  }
}
