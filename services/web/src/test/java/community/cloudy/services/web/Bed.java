package community.cloudy.services.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import community.cloudy.gossip.discovery.Announcement.Offer;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.services.spi.Ports;
import community.cloudy.services.spi.Resource;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.TestCatalogue;
import community.cloudy.services.spi.TestContext;
import community.cloudy.services.spi.settings.Settings;
import community.cloudy.services.web.settings.WebSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A node of a test with a real Caddy of its own and an app, on free ports of loopback. */
final class Bed implements AutoCloseable {
  static final ObjectMapper JSON = new ObjectMapper();

  final TestCatalogue catalogue;
  final TestContext context;
  final int plain = Ports.free();
  final int secure = Ports.free();
  final HttpServer app;
  private final HttpServer other;
  private final Path folder;
  private final List<WebInstance> begun = new ArrayList<>();

  /** Makes a node whose app answers with the headers that it got, a line each. */
  Bed(String node, Path folder, TestCatalogue catalogue) throws IOException {
    this(node, folder, catalogue, RunMode.PROCESS);
  }

  Bed(String node, Path folder, TestCatalogue catalogue, RunMode mode) throws IOException {
    this.folder = folder;
    this.catalogue = catalogue;
    context = new TestContext(node, "web", folder.resolve(node), mode, catalogue);
    app = serve();
    other = serve();
  }

  private static HttpServer serve() throws IOException {
    HttpServer app =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), Ports.free()), 50);
    app.createContext("/", Bed::tellHeaders);
    app.createContext(
        "/set",
        exchange -> {
          String query = exchange.getRequestURI().getRawQuery();
          exchange
              .getResponseHeaders()
              .add("Set-Cookie", URLDecoder.decode(query, StandardCharsets.UTF_8));
          tellHeaders(exchange);
        });
    app.createContext(
        "/to",
        exchange -> {
          exchange
              .getResponseHeaders()
              .add("Location", exchange.getRequestHeaders().getFirst("X-To"));
          exchange.sendResponseHeaders(302, -1);
          exchange.close();
        });
    app.start();
    return app;
  }

  static boolean isInstalled() {
    return Files.isExecutable(Path.of("/usr/bin/caddy"));
  }

  private static void tellHeaders(HttpExchange exchange) throws IOException {
    StringBuilder text = new StringBuilder("Path: " + exchange.getRequestURI() + "\n");
    exchange
        .getRequestHeaders()
        .forEach((name, values) -> text.append(name + ": " + String.join(",", values) + "\n"));
    byte[] page = text.toString().getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(200, page.length);
    exchange.getResponseBody().write(page);
    exchange.close();
  }

  /** Returns the settings with this node's ports, and with what is written in JSON besides. */
  WebSettings settings(String more) {
    try {
      ObjectNode json = (ObjectNode) JSON.readTree("{" + more.replace('\'', '"') + "}");
      json.put("http_port", json.path("http_port").asInt(plain));
      json.put("https_port", secure).put("user", System.getProperty("user.name"));
      if (!json.has("listen")) {
        json.putArray("listen").add("127.0.0.1");
      }
      return Settings.bind(WebSettings.class, json);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(e);
    }
  }

  WebInstance start(String settings) {
    WebInstance web = new WebModule().start(settings(settings), context);
    begun.add(web);
    return web;
  }

  /** Announces the app of this node. */
  Service announced(String id, String type, String path) {
    ServiceEndpoint at = new ServiceEndpoint("http", "127.0.0.1", app.getAddress().getPort(), path);
    return service(context.node(), id, type, at, Map.of(), Service.Trust.OWN);
  }

  /** Announces a second app, which does not share the first one's port and therefore its rules. */
  Service announcedApart(String id, String type) {
    ServiceEndpoint at = new ServiceEndpoint("http", "127.0.0.1", other.getAddress().getPort(), "");
    return service(context.node(), id, type, at, Map.of(), Service.Trust.OWN);
  }

  static Service service(
      String node,
      String id,
      String type,
      ServiceEndpoint at,
      Map<String, String> attributes,
      Service.Trust trust) {
    Offer offer =
        new Offer(
            type,
            "Tom & " + id,
            "",
            List.of(at),
            new TreeMap<>(attributes),
            new Health(Health.State.OK, "the test says so"));
    return new Service(
        node, Optional.empty(), id, offer, Duration.ZERO, 1, trust, false, false, List.of());
  }

  /** Calls a resource as the node does. */
  static JsonNode call(WebInstance web, String method, String path, JsonNode body) {
    Resource<WebInstance> resource =
        new WebModule()
            .resources().stream()
                .filter(r -> r.method().equals(method) && r.path().equals(path))
                .findFirst()
                .orElseThrow();
    try {
      return JSON.readTree(
          resource
              .endpoint()
              .answer(web, new Resource.Call(Map.of(), Map.of(), body, "test"))
              .content());
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns what curl gets, with the names of the zone leading here. */
  String curl(String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of("curl", "-sS", "--max-time", "90"));
    command.addAll(List.of("--connect-to", ":80:127.0.0.1:" + plain));
    command.addAll(List.of("--connect-to", ":" + secure + ":127.0.0.1:" + secure));
    command.addAll(List.of(arguments));
    Path output = Files.createTempFile(folder, "curl", "");
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    process.waitFor();
    return Files.readString(output);
  }

  static void well(WebInstance web) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(web.status().health().state()).isEqualTo(Health.State.OK));
  }

  @Override
  public void close() {
    begun.forEach(WebInstance::stop);
    context.close();
    app.stop(0);
    other.stop(0);
  }
}
