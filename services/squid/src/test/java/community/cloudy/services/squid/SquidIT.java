package community.cloudy.services.squid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.gossip.discovery.Health;
import community.cloudy.services.spi.Ports;
import community.cloudy.services.spi.TestContext;
import community.cloudy.services.squid.figures.Trial;
import community.cloudy.services.squid.settings.SquidSettings;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("every-day")
final class SquidIT {
  private static final String FRIENDS = "cn=friends,ou=groups,dc=example,dc=org";

  @TempDir Path temporary;
  private Origin origin;
  private TestContext context;
  private SquidInstance squid;
  private int port;

  @BeforeEach
  void begin() throws IOException {
    SquidFixture.needsSquid();
    Optional<String> address = Origin.address();
    assumeTrue(address.isPresent(), "needs an address that is not loopback");
    origin = new Origin(address.get());
    context = SquidFixture.context(temporary);
    context.people().add("maria", "right pass%word", Set.of(FRIENDS));
    context.people().add("joan", "secret", Set.of());
    port = Ports.free();
  }

  @AfterEach
  void end() {
    if (squid != null) {
      squid.close();
      context.close();
      origin.close();
    }
  }

  private SquidSettings settings(String json) throws IOException {
    String here =
        "'who':{'networks':['127.0.0.0/8']%s},'destinations':{'own_ports':['%d'],'homes':true%s}";
    String[] parts = (json + ";;").split(";", -1);
    return SquidFixture.settings(
        port, "{" + here.formatted(parts[0], origin.port(), parts[1]) + parts[2] + "}");
  }

  private void start(String json) throws IOException {
    squid = new SquidModule().start(settings(json), context);
  }

  private Browser anybody() {
    return Browser.of(port);
  }

  private Browser maria() {
    return anybody().as("maria", "right pass%word");
  }

  @Test
  void letsInWhoeverTheNodeKnowsAndNobodyElse() throws IOException {
    start("");

    assertThat(squid.status().health().state()).isEqualTo(Health.State.OK);
    assertThat(maria().get(origin.url("/"))).isEqualTo(200);
    assertThat(anybody().get(origin.url("/"))).isEqualTo(407);
    assertThat(anybody().as("maria", "wrong").get(origin.url("/"))).isEqualTo(407);
    assertThat(squid.status().services().get(0).offer().attributes())
        .containsEntry("Federated", "Yes");
  }

  @Test
  void takesPasswordsWithAccentsAsAnyBrowserSendsThem() throws IOException {
    context.people().add("núria", "cançó de bressol ñ", Set.of());
    start("");
    Browser nuria = anybody().as("núria", "cançó de bressol ñ");

    assertThat(nuria.get(origin.url("/"))).isEqualTo(200);
    assertThat(nuria.writing(StandardCharsets.ISO_8859_1).get(origin.url("/"))).isEqualTo(200);
    assertThat(anybody().as("núria", "canco de bressol n").get(origin.url("/"))).isEqualTo(407);
  }

  @Test
  void forgetsWhoIsRevokedAndRemembersForAWhileIfTheDirectoryIsAway() throws IOException {
    start("");
    assertThat(maria().get(origin.url("/"))).isEqualTo(200);

    context.people().away(true);
    assertThat(anybody().as("joan", "secret").get(origin.url("/"))).isEqualTo(407);
    context.people().away(false);
    await().until(() -> anybody().as("joan", "secret").get(origin.url("/")) == 200);
    assertThat(squid.status().metrics().get("logins_unavailable_total")).isPositive();

    context.people().remove("maria");
    await().until(() -> maria().get(origin.url("/")) == 407);
  }

  @Test
  void asksForGroupsAndLoginsAnewAfterTheRecheck() throws IOException {
    start(",'groups':['CN=friends, ou=groups,dc=example,dc=org']");

    assertThat(maria().get(origin.url("/"))).isEqualTo(200);
    assertThat(anybody().as("joan", "secret").get(origin.url("/"))).isEqualTo(403);
    assertThat(squid.status().services().get(0).offer().attributes()).isEmpty();

    context.people().add("maria", "right pass%word", Set.of());
    await().until(() -> maria().get(origin.url("/")) == 403);
    squid.reload(settings(",'logins':['JOAN']"));
    await().until(() -> anybody().as("joan", "secret").get(origin.url("/")) == 200);
  }

  @Test
  void refusesAtSomeTimesOnly() throws IOException {
    // Some days away, whatever the hour and however long the test takes.
    String notNow = LocalDate.now(ZoneId.systemDefault()).plusDays(3).getDayOfWeek().name();
    start(";;,'refuse':[{'times':['" + notNow + " 00:00-24:00']}]");
    assertThat(maria().get(origin.url("/"))).isEqualTo(200);

    squid.reload(settings(";;,'refuse':[{'times':['mon-sun 12:00-06:00','06:00-12:00']}]"));
    assertThat(maria().get(origin.url("/"))).isEqualTo(403);
    squid.reload(
        settings(";;,'refuse':[{'times':['mon-sun'],'logins':['joan'],'places':['0.0.0.0/0']}]"));
    assertThat(maria().get(origin.url("/"))).isEqualTo(200);
    assertThat(anybody().as("joan", "secret").get(origin.url("/"))).isEqualTo(403);
  }

  @Test
  void tellsBrowsersTheWay() throws IOException {
    int port = Ports.free();
    start(";;,'pac':{'port':" + port + "}");

    assertThat(squid.status().facts().get("pac"))
        .isEqualTo("http://127.0.0.1:" + port + "/proxy.pac");
    try (InputStream script = URI.create(squid.status().facts().get("pac")).toURL().openStream()) {
      assertThat(new String(script.readAllBytes(), StandardCharsets.UTF_8))
          .contains("var proxies = \"PROXY 127.0.0.1:" + this.port + "\";");
    }
  }

  @Test
  void neverLeadsToTheMachineItselfOrAroundTheRules() throws IOException {
    start(";;,'listen':[]");

    for (String place :
        new String[] {
          "http://127.0.0.1:" + port + "/",
          "http://localhost:22/",
          "http://[::1]:80/",
          "http://[::ffff:127.0.0.1]:80/",
          "http://0.0.0.0:80/",
          "http://169.254.77.7/",
          "http://172.17.0.1:8080/",
          "http://127.0.0.1:" + port + "/squid-internal-mgr/shutdown",
          origin.url("/").replace(":" + origin.port(), ":" + port)
        }) {
      assertThat(maria().get(place)).as(place).isIn(403, 401);
    }
    assertThat(maria().connect("127.0.0.1:443")).isEqualTo(403);
    assertThat(maria().connect("192.0.2.77:25")).isEqualTo(403);
  }

  @Test
  void reloadsWithoutDroppingWhatIsBeingFetched() throws IOException {
    start("");
    OptionalLong pid = pid();
    try (InputStream page = maria().open(origin.url("/halves"))) {
      assertThat(page.readNBytes(100_000)).hasSize(100_000);
      squid.reload(settings(";,'deny':['.bad.example','198.51.100.0/24']"));
      origin.letGo();
      assertThat(page.readAllBytes().length).isGreaterThan(300_000);
    }
    assertThat(pid()).isEqualTo(pid);
    assertThat(maria().get("http://www.bad.example/")).isEqualTo(403);
    assertThat(maria().get("http://198.51.100.7/")).isEqualTo(403);
  }

  @Test
  void runsOnWhileTheAgentIsRestarted() throws IOException {
    start("");
    OptionalLong pid = pid();
    try (InputStream page = maria().open(origin.url("/halves"))) {
      assertThat(page.readNBytes(100_000)).hasSize(100_000);
      squid.close();
      start("");
      origin.letGo();
      assertThat(page.readAllBytes().length).isGreaterThan(300_000);
    }
    assertThat(pid()).isEqualTo(pid);
    await().until(() -> anybody().as("joan", "secret").get(origin.url("/")) == 200);
  }

  private OptionalLong pid() {
    String pid = squid.status().facts().get("pid");
    return pid == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(pid));
  }

  @Test
  void countsHitsWithoutNamingAnybodyUnlessTold() throws IOException {
    start("");
    for (int i = 0; i < 4; i++) {
      assertThat(maria().get(origin.url("/page"))).isEqualTo(200);
    }
    await().until(() -> squid.accessLog().all().requests() >= 4);
    assertThat(squid.accessLog().all().hits()).isEqualTo(3);
    assertThat(squid.accessLog().people(5)).isEmpty();

    squid.reload(settings(";;,'log_people':true"));
    assertThat(maria().get(origin.url("/page"))).isEqualTo(200);
    await().until(() -> squid.accessLog().people(5).containsKey("maria"));
    await().until(() -> squid.status().metrics().get("hits_total") >= 4);
  }

  @Test
  void tellsWhoTriesWhetherThePageWasThere() throws IOException {
    start("");
    Optional<String> maria = Optional.of("maria:right pass%word");

    assertThat(Trial.of(port, origin.url("/page"), maria).cache()).isEqualTo("MISS from attic");
    assertThat(Trial.of(port, origin.url("/page"), maria).cache()).isEqualTo("HIT from attic");
  }

  @Test
  void tellsWhoTriesWhichRuleRefuses() throws IOException {
    start("");
    String url = origin.url("/");
    assertThat(rule(url)).isEmpty();
    assertThat(rule(url.replace("http", "https"))).contains("destinations.connect_ports");
    assertThat(rule(url.replace(":" + origin.port(), ":" + port)))
        .contains("destinations.own_ports");
    assertThat(rule("http://127.0.0.1:" + port)).contains("built-in");

    for (var refusing :
        Map.of(
                "destinations.deny", ";,'deny':['0.0.0.0/0']",
                "destinations.ports", ";,'ports':['80']",
                "destinations.allow", ";,'allow':['.good.example']",
                "who.networks", ",'networks':['10.0.0.0/8']",
                "who.logins", ",'logins':['maria']",
                "refuse.1", ";;,'refuse':[{'networks':['10.9.9.9']},{'networks':['127.0.0.1']}]")
            .entrySet()) {
      squid.reload(settings(refusing.getValue()));
      await()
          .ignoreExceptions()
          .untilAsserted(() -> assertThat(rule(url)).contains(refusing.getKey()));
    }
  }

  private Optional<String> rule(String url) throws IOException {
    return Trial.of(port, url, Optional.of("joan:secret")).rule();
  }

  @Test
  void tunnelsToAnAllowedSite() throws IOException {
    String address = Origin.address().orElseThrow();
    start(";,'allow':['%s'],'connect_ports':['%d']".formatted(address, origin.port()));

    assertThat(maria().connect(address + ":" + origin.port())).isEqualTo(200);
    assertThat(anybody().connect(address + ":" + origin.port())).isEqualTo(407);
  }

  @Test
  void keepsADiskCacheAndLimitsBandwidth() throws IOException {
    start(";;,'disk_mb':20,'pools':[{'each_kbps':100000,'logins':['maria']},{'total_kbps':5000}]");

    assertThat(maria().get(origin.url("/"))).isEqualTo(200);
    assertThat(temporary.resolve("squid").resolve("work").resolve("cache/0F")).isDirectory();
  }

  @Test
  void blocksByTheLastGoodVersionOfAList() throws IOException {
    Path list =
        Files.writeString(temporary.resolve("hosts"), "0.0.0.0 x.ads.example ads.example\n");
    String json = ";,'blocklists':['" + list + "']";
    start(json);
    await().until(() -> squid.status().toString().contains("2 names"));
    await().ignoreExceptions().until(() -> maria().get("http://www.ads.example/") == 403);
    assertThat(maria().connect("ADS.example.:443")).isEqualTo(403);
    assertThat(maria().get(origin.url("/"))).isEqualTo(200);

    assertThat(squid.blocklistOf("www.ADS.example")).contains(list.toString());
    assertThat(squid.blocklistOf("roads.example")).isEmpty();

    // Past the blocklists, it is asked for a login.
    squid.reload(
        settings(
            json
                + ",'blocklist_exceptions':['*.Shop.ads.example','a.shop.ads.example'];,'name_servers':['127.0.0.1']"));
    await().ignoreExceptions().until(() -> anybody().get("http://www.shop.ads.example/") == 407);
    assertThat(anybody().get("http://www.ads.example/")).isEqualTo(403);
    assertThat(squid.blocklistOf("www.shop.ads.example")).isEmpty();

    Files.writeString(list, "<html>Sign in to this wifi</html>");
    squid.stop();
    start(json);
    await().until(() -> squid.issues().toString().contains("last good version"));
    assertThat(maria().get("http://ads.example/")).isEqualTo(403);

    Files.writeString(list, "tracker.example");
    squid.reload(settings(json));
    await().until(() -> squid.status().toString().contains("1 names"));
    await().ignoreExceptions().until(() -> maria().get("http://tracker.example/") == 403);
    assertThat(squid.issues()).isEmpty();
  }
}
