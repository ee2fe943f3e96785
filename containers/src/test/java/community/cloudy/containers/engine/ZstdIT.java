package community.cloudy.containers.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import community.cloudy.containers.Dockerd;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The engine cannot reach this registry, so a pull that it begins ends with {@link #BEGUN}. */
final class ZstdIT {
  private static final String BEGUN = "connection refused";
  private static final String REFUSED = "is compressed with zstd, which needs Docker 23";
  private static final String GZIP = "sha256:" + "a".repeat(64);
  private static final String ZSTD = "sha256:" + "b".repeat(64);

  private final Map<String, String> manifests = new ConcurrentHashMap<>();
  private final List<String> asked = new CopyOnWriteArrayList<>();
  private HttpServer registry;
  private String host;
  private Engine engine;

  @BeforeEach
  void start() throws Exception {
    EngineConfig config = EngineConfig.of(Dockerd.shared().host());
    engine = Engine.at(config, InstantSource.system(), new Random(1));
    registry = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 10);
    registry.createContext("/", this::answer);
    registry.start();
    host = "127.0.0.1:" + registry.getAddress().getPort();
    String layers = "{'layers': [{'mediaType': 'application/vnd.oci.image.layer.v1.tar+%s'}]}";
    manifests.put(GZIP, layers.formatted("gzip"));
    manifests.put(ZSTD, layers.formatted("zstd"));
    manifests.put("token", "{'token': 'open'}");
  }

  @AfterEach
  void stop() {
    if (registry != null) {
      registry.stop(0);
      engine.close();
    }
  }

  private void answer(HttpExchange exchange) throws IOException {
    String name = exchange.getRequestURI().getPath().replaceAll(".*/", "");
    byte[] body =
        manifests.getOrDefault(name, "").replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    asked.add(exchange.getRequestMethod() + " " + name);
    exchange.getResponseHeaders().set("Docker-Content-Digest", GZIP);
    if (!name.equals("token")
        && !"Bearer open".equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
      String challenge = "Bearer realm=\"http://" + host + "/token\"";
      exchange.getResponseHeaders().set("WWW-Authenticate", challenge);
      exchange.sendResponseHeaders(401, -1);
    } else if (body.length == 0 || exchange.getRequestMethod().equals("HEAD")) {
      exchange.sendResponseHeaders(body.length == 0 ? 429 : 200, -1);
    } else {
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
    exchange.close();
  }

  /** Returns the error of pulling an image with that manifest. */
  private String pull(String manifest) {
    manifests.put("1", manifest);
    ImageReference image = ImageReference.parse(host + "/app:1");
    return catchThrowable(() -> engine.images().pull(image, any -> {})).getMessage();
  }

  private static String entry(String architecture, String digest) {
    return "{'digest': '%s', 'platform': {'os': 'linux', 'architecture': '%s'}}"
        .formatted(digest, architecture);
  }

  private String pullIndex(String... entries) {
    return pull("{'manifests': [" + String.join(",", entries) + "]}");
  }

  private boolean isOld() {
    return engine.info().version().engine().startsWith("20.");
  }

  @Test
  void anOldEngineIsNotAskedForWhatItCannotUnpack() {
    assumeTrue(isOld(), "needs Docker 20");
    String own = engine.images().machine();
    assertThat(pull(manifests.get(ZSTD))).contains(REFUSED);
    assertThat(pullIndex(entry("s390x", GZIP), entry(own, ZSTD))).contains(REFUSED);

    assertThat(pull(manifests.get(GZIP))).contains(BEGUN);
    assertThat(pullIndex(entry("s390x", ZSTD), entry(own, GZIP), entry(own, ZSTD))).contains(BEGUN);
    assertThat(pullIndex(entry("s390x", ZSTD))).contains(BEGUN);
  }

  @Test
  void anUnreadableManifestStopsNoPull() {
    for (String manifest : List.of("", "<html>", "[]", "{'layers': 1}")) {
      assertThat(pull(manifest)).contains(BEGUN);
    }
    assertThat(pullIndex(entry(engine.images().machine(), "a b/../"))).contains(BEGUN);
    assertThat(asked.isEmpty()).as("a newer engine costs no request").isEqualTo(!isOld());
  }

  @Test
  void theArchitectureOfASingleManifestIsReadFromItsConfiguration() {
    manifests.put("1", "{'config': {'digest': '%s'}}".formatted(GZIP));
    manifests.put(GZIP, "{'architecture': 's390x'}");
    Distribution told = new Distribution(Availability.AVAILABLE, List.of());

    assertThat(told.withArchitecture(ImageReference.parse(host + "/app:1")).architectures())
        .containsExactly("s390x");
    assertThat(told.withArchitecture(ImageReference.parse(host + "/app:2"))).isEqualTo(told);
  }

  @Test
  void anUnchangedManifestIsNotRead() {
    assumeTrue(isOld(), "needs Docker 20");
    ImageReference image = ImageReference.parse(host + "/app:1");
    ZstdCheck.check(engine.info().version(), image, image, () -> List.of("app@" + GZIP));
    assertThat(asked).containsExactly("HEAD 1", "GET token", "HEAD 1");
  }
}
