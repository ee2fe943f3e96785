package community.cloudy.services.web.caddy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.services.spi.Ports;
import community.cloudy.services.web.caddy.Door.Base;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a real Caddy makes of the configuration. */
@Timeout(60)
final class CaddyConfIT {
  private static final Path PROGRAM = Path.of("/usr/bin/caddy");

  @TempDir private Path folder;
  private int port;

  @BeforeEach
  void needsCaddy() throws IOException {
    assumeTrue(Files.isExecutable(PROGRAM), "needs caddy");
    port = Ports.free();
  }

  private static void answer(HttpExchange exchange, int code, String text) throws IOException {
    byte[] content = text.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(code, content.length);
    exchange.getResponseBody().write(content);
    exchange.close();
  }

  private static HttpServer server() throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 10);
    server.createContext(
        "/",
        exchange -> {
          StringBuilder text = new StringBuilder(exchange.getRequestURI() + "\n");
          exchange.getRequestHeaders().forEach((name, all) -> text.append(name + "=" + all + "\n"));
          answer(exchange, 200, text.toString());
        });
    server.start();
    return server;
  }

  private Door door(List<Base> bases, Site site, boolean isDashboard) throws IOException {
    return door(bases, site, isDashboard, Optional.empty());
  }

  private Door door(List<Base> bases, Site site, boolean isDashboard, Optional<Guard> guard)
      throws IOException {
    boolean isSecure = bases.get(0).isSecure();
    return new Door(
        bases,
        isDashboard ? List.of() : List.of(site),
        isDashboard ? Optional.of(site) : Optional.empty(),
        Optional.empty(),
        guard,
        Outside.NONE,
        List.of("127.0.0.1"),
        isSecure ? Ports.free() : port,
        isSecure ? port : Ports.free(),
        isSecure ? List.of(certificate()) : List.of(),
        folder,
        false);
  }

  private Path certificate() throws IOException {
    said(
        "openssl",
        "req",
        "-x509",
        "-newkey",
        "ec",
        "-pkeyopt",
        "ec_paramgen_curve:prime256v1",
        "-nodes",
        "-days",
        "30",
        "-subj",
        "/CN=attic.test",
        "-addext",
        "subjectAltName=DNS:attic.test,DNS:*.attic.test",
        "-keyout",
        "key.pem",
        "-out",
        "c.pem");
    String both =
        Files.readString(folder.resolve("c.pem")) + Files.readString(folder.resolve("key.pem"));
    return Files.writeString(folder.resolve("both.pem"), both);
  }

  private String said(String... command) throws IOException {
    Process process =
        new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  private String curl(String url, String... more) throws IOException {
    List<String> command =
        new ArrayList<>(List.of("curl", "-ski", "--connect-to", "::127.0.0.1:" + port, url));
    command.addAll(List.of(more));
    return said(command.toArray(String[]::new));
  }

  /** Runs Caddy while something is done. */
  private void with(Door door, Step step) throws Exception {
    CaddyProgram program = new CaddyProgram(PROGRAM, folder, Optional.empty());
    Path file = Files.writeString(folder.resolve("caddy.json"), CaddyConf.of(door, folder));
    program.check(file);
    ProcessBuilder builder =
        new ProcessBuilder(program.command(file))
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("log").toFile());
    builder.environment().putAll(program.environment());
    Process caddy = builder.start();
    try {
      String mark =
          (door.certificates().isEmpty() ? "http" : "https") + "://attic.test/.cloudy/door";
      await().atMost(Duration.ofMinutes(1)).until(() -> curl(mark).contains(" 200 "));
      step.run();
    } finally {
      caddy.destroy();
      caddy.waitFor();
    }
  }

  private interface Step {
    void run() throws Exception;
  }

  @Test
  void tellsASiteTheNameAndTheHeadersThatItWants() throws Exception {
    HttpServer server = server();
    ServiceEndpoint endpoint =
        new ServiceEndpoint("http", "127.0.0.1", server.getAddress().getPort(), "");
    Site site =
        new Site(
            List.of("shop"),
            "Shop",
            endpoint,
            Optional.of("localhost"),
            new TreeMap<>(Map.of("X-Script-Name", "/shop")));
    try {
      with(
          door(List.of(new Base("attic.test", false)), site, false),
          () ->
              assertThat(curl("http://shop.attic.test/page?a=b"))
                  .contains("/page?a=b", "X-script-name=[/shop]")
                  .contains("Host=[localhost]", "X-forwarded-host=[shop.attic.test]"));
    } finally {
      server.stop(0);
    }
  }

  /** Asserts where a browser is led when a site redirects to each key of {@code cases}. */
  private void leads(boolean isSecure, Map<String, String> cases) throws Exception {
    HttpServer server = server();
    server.createContext(
        "/go",
        exchange -> {
          exchange
              .getResponseHeaders()
              .set("Location", exchange.getRequestHeaders().getFirst("To"));
          answer(exchange, 301, "moved");
        });
    ServiceEndpoint at =
        new ServiceEndpoint("http", "127.0.0.1", server.getAddress().getPort(), "");
    Site site = new Site(List.of("shop", "store"), "Shop", at, Optional.empty(), new TreeMap<>());
    String url = (isSecure ? "https" : "http") + "://shop.attic.test/go";
    try {
      with(
          door(List.of(new Base("attic.test", isSecure)), site, false),
          () -> {
            for (Map.Entry<String, String> one : cases.entrySet()) {
              assertThat(curl(url, "-H", "To: " + one.getKey()))
                  .contains("Location: " + one.getValue() + "\r\n");
            }
          });
    } finally {
      server.stop(0);
    }
  }

  @Test
  void aRedirectToTheSitesOwnNameStaysWithHttps() throws Exception {
    String own = "https://shop.attic.test:" + port;
    Map<String, String> cases = new TreeMap<>();
    cases.put("http://shop.attic.test/dav/?a=$1&b={c}", own + "/dav/?a=$1&b={c}");
    cases.put("http://shop.attic.test", own);
    cases.put("HTTP://shop.attic.test:80?a", own + "?a");
    cases.put("http://shop.attic.test:" + port + "/", own + "/");
    cases.put("http://store.attic.test/", "https://store.attic.test:" + port + "/");
    for (String same :
        List.of(
            "http://shop.attic.test:809/",
            "http://shop.attic.test.example/",
            "http://shop.attic.test@example.test/",
            "http://shop-attic.test/",
            "http://other.attic.test/",
            "/?next=http://shop.attic.test/")) {
      cases.put(same, same);
    }
    leads(true, cases);
  }

  @Test
  void aRedirectOfASiteWithoutHttpsIsLeftAlone() throws Exception {
    leads(false, Map.of("http://shop.attic.test/a", "http://shop.attic.test/a"));
  }

  /** Leaves one that is good for as long as this test takes, whenever that begins. */
  private void leave(Note note) throws IOException {
    for (Instant at : List.of(Instant.now(), Instant.now().plusSeconds(100))) {
      Path file = folder.resolve("notes").resolve(note.path(at).orElseThrow());
      Files.createDirectories(file.getParent());
      Files.createFile(file);
    }
  }

  @Test
  void tellsASiteWhoCallsAsItHasAskedTo() throws Exception {
    SortedMap<String, String> headers = new TreeMap<>(Guard.USUAL);
    headers.put("X-Own-User", "@Login");
    byANote(
        headers,
        " 200 ",
        "Remote-user=[maria]",
        "Remote-name=[Maria [a] *]",
        "Remote-email=[m@x]",
        "Remote-groups=[a,b]",
        "X-own-user=[maria]");
  }

  @Test
  void tellsASiteNothingThatHasNotAsked() throws Exception {
    assertThat(byANote(new TreeMap<>(), " 200 ")).doesNotContain("maria", "Remote-");
  }

  @Test
  void whoCallsCannotSayWhoTheyAreWhereNobodyLogsIn() throws Exception {
    HttpServer server = server();
    Site site =
        new Site(
            List.of("shop"),
            "Shop",
            new ServiceEndpoint("http", "127.0.0.1", server.getAddress().getPort(), ""),
            Optional.empty(),
            new TreeMap<>(Map.of("X-Own", "@login")));
    try {
      with(
          door(List.of(new Base("attic.test", false)), site, false),
          () ->
              assertThat(curl("http://shop.attic.test/", "-H", "X-Own: admin"))
                  .contains(" 200 ")
                  .doesNotContain("admin", "X-own"));
    } finally {
      server.stop(0);
    }
  }

  /** Lets in whom a note says, and nobody by what looks like one; returns what the site hears. */
  private String byANote(SortedMap<String, String> headers, String... heard) throws Exception {
    AtomicReference<String> got = new AtomicReference<>("");
    HttpServer server = server();
    HttpServer agent = server();
    agent.removeContext("/");
    agent.createContext("/", exchange -> answer(exchange, 401, "who are you?"));
    int at = server.getAddress().getPort();
    Site shop =
        new Site(
            List.of("shop", "other"),
            "Shop",
            new ServiceEndpoint("http", "127.0.0.1", at, ""),
            Optional.empty(),
            headers);
    Guard guard =
        new Guard(
            "127.0.0.1:" + agent.getAddress().getPort(),
            folder.resolve("notes"),
            Set.of(shop),
            Map.of(),
            "");
    String pass = "a-pass_".repeat(13);
    leave(new Note("shop.attic.test", pass, List.of("maria", "Maria [a] *", "m@x", "a,b")));
    leave(new Note("other.attic.test", "another", List.of("joan", "", "", "")));
    String url = "https://shop.attic.test/";
    long period = Instant.now().getEpochSecond() / 100;
    try {
      with(
          door(List.of(new Base("attic.test", true)), shop, false, Optional.of(guard)),
          () -> {
            String cookie = "Cookie: a=b; __Host-cloudy-pass=" + pass;
            String sly = "Connection: Remote-User, Remote-Groups, X-Own-User";
            got.set(curl(url, "-H", cookie + "; c=d", "-H", sly, "-H", "Remote-User: admin"));
            assertThat(got.get())
                .contains(heard)
                .contains("a=b; c=d")
                .doesNotContain("admin", pass);
            for (String other :
                List.of(
                    "",
                    "*",
                    "?".repeat(pass.length()),
                    pass.substring(1),
                    pass + "/..",
                    pass + "/" + period + "/shop.attic.test/..",
                    "another",
                    "another/" + period + "/other.attic.test/../..",
                    "../notes/another",
                    "../../" + folder.resolve("notes/another"),
                    "{http.request.cookie.a}",
                    ".")) {
              assertThat(curl(url, "-H", "Cookie: __Host-cloudy-pass=" + other))
                  .as(other)
                  .contains(" 401 ", "who are you?");
            }
            assertThat(curl(url, "-H", "Cookie: x__Host-cloudy-pass=" + pass)).contains(" 401 ");
          });
    } finally {
      server.stop(0);
      agent.stop(0);
    }
    return got.get();
  }

  @Test
  void theDashboardHearsItsOwnNameFromItsOwnPagesAlone() throws Exception {
    HttpServer server = server();
    String own = "127.0.0.1:" + server.getAddress().getPort();
    ServiceEndpoint endpoint =
        new ServiceEndpoint("http", "127.0.0.1", server.getAddress().getPort(), "");
    Site site =
        new Site(List.of("dashboard"), "Cloudy", endpoint, Optional.of(own), new TreeMap<>());
    try {
      with(
          door(List.of(new Base("attic.test", true)), site, true),
          () -> {
            String origin = "Origin: https://attic.test:" + port;
            assertThat(curl("https://attic.test/", "-H", origin))
                .contains("Host=[" + own + "]", "Origin=[http://" + own + "]");
            assertThat(curl("https://attic.test/", "-H", origin + ".evil.test"))
                .contains("Origin=[https://attic.test:" + port + ".evil.test]");
            assertThat(curl("https://other.attic.test/")).contains("307", "http://attic.test");
          });
    } finally {
      server.stop(0);
    }
  }
}
