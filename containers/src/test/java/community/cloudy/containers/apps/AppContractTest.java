package community.cloudy.containers.apps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import com.sun.net.httpserver.HttpServer;
import community.cloudy.base.Message;
import community.cloudy.containers.engine.EngineInfo;
import community.cloudy.containers.engine.EngineVersion;
import community.cloudy.containers.engine.ImageReference;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AppContractTest {
  private static final App APP = App.read(SampleApp.METADATA + SampleApp.CONTRACT);

  @ParameterizedTest
  @CsvSource({
    "10.9.1, 10.10.0",
    "2.7.5-1, 2.7.5-2",
    "12.4-9, 12.4.1-1",
    "7.1.0, 7.1.3",
    "30.0.17, 30.0.17-1"
  })
  void ordersVersionsByTheirNumbers(String older, String newer) {
    assertThat(VersionOrder.isOlder(older, newer)).isTrue();
    assertThat(VersionOrder.isOlder(newer, older)).isFalse();
    assertThat(VersionOrder.compare("7.1", "7.1.0")).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "1.0, 2026-06-30, ''",
    "1.0, 2026-07-01, app-end-of-life",
    "1.0, 2027-02-01, app-end-of-life app-template-old",
    "0.9-3, 2026-03-01, app-vulnerable",
    "0.8, 2026-03-01, app-vulnerable app-end-of-life"
  })
  void warnsOfOldVersionsAndTemplates(String version, LocalDate today, String codes) {
    assertThat(
            AppAge.warnings(APP.atStep(version), APP, today).stream()
                .map(Message::code)
                .collect(Collectors.joining(" ")))
        .isEqualTo(codes);
  }

  private static Supplier<EngineInfo> docker(String version, boolean limitsMemory) {
    EngineVersion engine = new EngineVersion(version, "1.41", "linux/amd64", "6.1");
    return () -> new EngineInfo(engine, "/", "overlay2", 2, limitsMemory, false, false, List.of());
  }

  private static MachineCheck machine(long total, long available, boolean limitsMemory) {
    return new MachineCheck(total, available, docker("26.1.5", limitsMemory), Set::of);
  }

  private static MachineCheck machine(String version, String... flags) {
    return new MachineCheck(1L << 40, 1L << 40, docker(version, true), () -> Set.of(flags));
  }

  @Test
  void refusesAMachineThatIsTooSmallAndWarnsOfOneThatIsFullOrHasNoLimits() {
    MachineCheck small = machine(32 << 20, 32 << 20, true);
    assertThatThrownBy(() -> small.check(APP, true)).hasMessageContaining("needs 64 MiB");
    small.check(APP, false);
    assertThat(machine(60 << 20, 8 << 20, false).warnings(APP))
        .extracting(Message::code)
        .containsExactly("app-memory-short", "no-memory-limits");
    assertThat(machine(1 << 30, 64 << 20, true).warnings(APP)).isEmpty();
  }

  @Test
  void refusesAnAppThatThisDockerOrProcessorCannotRun() {
    App zstd = ShippedApps.all().get(new AppId("home-assistant")).app();
    App sse = ShippedApps.all().get(new AppId("paperless")).app();
    assertThatThrownBy(() -> machine("20.10.24+dfsg1").check(zstd, false))
        .hasMessageContaining("Docker 23");
    assertThatThrownBy(() -> machine("26.1.5", "ssse3").check(sse, false))
        .hasMessageContaining("SSE4.2");
    machine("26.1.5", "ssse3").check(zstd, true);
    machine("20.10.24").check(sse, true);
    new MachineCheck(1 << 30, 1 << 30, () -> fail("asked"), () -> fail("asked")).check(APP, true);
  }

  @Test
  void anotherAnswerLeavesTheOwnersLinesAlone() {
    byte[] env = "# mine\r\nexport TITLE=Old\r\nMINE=1".getBytes(StandardCharsets.UTF_8);
    Map<String, byte[]> changed =
        Form.change(
            APP,
            Map.of(".env", env),
            Map.of("TITLE", "A $b", "PAGES", "", "KEY", ""),
            port -> true);
    assertThat(changed).containsOnlyKeys(".env");
    assertThat(Installation.env(changed).lines())
        .containsExactly("# mine", "TITLE='A $b'", "MINE=1", "PAGES='10'");
  }

  @ParameterizedTest
  @CsvSource({
    "200, '', ''",
    "401, '', ''",
    "400, '', site-answers",
    "404, '', site-answers",
    "502, '', site-answers",
    "302, /, site-loops",
    "302, /broken, site-answers",
    "301, http://pad.attic.test:8087/, site-redirects",
    "302, https://original.attic.test/, site-redirects",
    "302, http://localhost/, site-redirects",
    "302, https://attic.test/.cloudy/login, ''",
    "302, https://elsewhere.example/, ''"
  })
  void aVisitFollowsRedirectsWithinTheSite(int status, String location, String code)
      throws IOException {
    HttpServer site =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 5);
    site.createContext(
        "/",
        exchange -> {
          exchange.getResponseHeaders().add("Location", location);
          exchange.sendResponseHeaders(
              exchange.getRequestURI().getPath().equals("/") ? status : 500, 0);
          exchange
              .getResponseBody()
              .write("<style>p {}</style><p>Untrusted domain</p>".getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    site.start();
    try {
      Optional<Message> problem =
          new SiteVisit(
                  Map.of("http://pad.attic.test", site.getAddress()),
                  Map.of(),
                  true,
                  Optional.empty())
              .problem(URI.create("http://pad.attic.test/"));
      assertThat(problem.map(Message::code).orElse("")).isEqualTo(code);
      assertThat(problem.toString().contains(": Untrusted domain"))
          .isEqualTo(code.equals("site-answers"));
    } finally {
      site.stop(0);
    }
  }

  @Test
  void newerTagsComeFromAllPagesOfARegistryThatWantsAToken() throws IOException {
    HttpServer registry =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 5);
    String url = "http://127.0.0.1:" + registry.getAddress().getPort();
    registry.createContext(
        "/",
        exchange -> {
          String asked = exchange.getRequestURI().toString();
          boolean isLast = asked.equals("/v2/library/pad/tags/list?last=x");
          boolean passes =
              asked.endsWith("scope=pad%3Apull")
                  || "Bearer t".equals(exchange.getRequestHeaders().getFirst("Authorization"));
          exchange
              .getResponseHeaders()
              .add("WWW-Authenticate", "Bearer realm=\"" + url + "/token\",scope=\"pad:pull\"");
          exchange
              .getResponseHeaders()
              .add("Link", isLast ? "" : "</v2/library/pad/tags/list?last=x>; rel=\"next\"");
          exchange.sendResponseHeaders(passes ? 200 : 401, 0);
          String tags =
              isLast
                  ? "'2.0-apache', '3.0-fpm', '4-apache', 'latest'"
                  : "'1.10-apache', '1.9-apache', '1.1-apache'";
          exchange
              .getResponseBody()
              .write(
                  ("{'token': 't', 'tags': [" + tags + "]}")
                      .replace('\'', '"')
                      .getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    registry.start();
    try {
      assertThat(NewerTags.of(ImageReference.parse("pad:1.2-apache"), Optional.of(URI.create(url))))
          .containsExactly("1.10-apache", "2.0-apache");
    } finally {
      registry.stop(0);
    }
  }
}
