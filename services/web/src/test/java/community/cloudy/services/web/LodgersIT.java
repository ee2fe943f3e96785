package community.cloudy.services.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import community.cloudy.base.Message;
import community.cloudy.containers.access.ReadRules;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.services.spi.TestCatalogue;
import community.cloudy.services.spi.carry.Doorway;
import community.cloudy.services.spi.carry.Doorway.Entry;
import community.cloudy.services.spi.carry.Doorway.Lodger;
import community.cloudy.services.web.certificates.CommunityRoot;
import community.cloudy.services.web.certificates.Pem;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One real door answers for an app of another's. */
@Timeout(180)
final class LodgersIT {
  @TempDir private Path folder;
  private Bed attic;
  private Bed cellar;
  private WebInstance home;
  private WebInstance door;
  private HttpServer page;

  @BeforeEach
  void open() throws Exception {
    assumeTrue(Bed.isInstalled(), "needs caddy");
    attic = new Bed("attic", folder, new TestCatalogue());
    cellar = new Bed("cellar", folder, new TestCatalogue());
    CommunityRoot root = CommunityRoot.create("cloudy.internal", "The valley", Instant.now());
    Files.writeString(folder.resolve("root.pem"), Pem.write(List.of(root.root())));
    home = attic.start("");
    door = cellar.start("");
    home.accept(root.sign("attic", home.own().key(), Instant.now(), Duration.ofDays(900)));
    door.accept(root.sign("cellar", door.own().key(), Instant.now(), Duration.ofDays(900)));
    page = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 5);
    page.createContext(
        Doorway.PAGE,
        exchange -> {
          byte[] why =
              ("page: " + exchange.getRequestHeaders().getFirst(Doorway.WHY))
                  .getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(200, why.length);
          exchange.getResponseBody().write(why);
          exchange.close();
        });
    page.start();
  }

  @AfterEach
  void close() {
    if (page != null) {
      page.stop(0);
      attic.close();
      cellar.close();
    }
  }

  private Lodger lodger(String node, Entry entry, boolean guarded, String certificate) {
    ServiceEndpoint at =
        new ServiceEndpoint("http", "127.0.0.1", cellar.app.getAddress().getPort(), "");
    Doorway.Site site =
        new Doorway.Site(
            "web", List.of("pad"), "Pad", at, "", Map.of(), guarded, List.of(), List.of());
    return new Lodger(
        node,
        "pad-attic",
        List.of(site),
        certificate,
        entry,
        page.getAddress().getPort(),
        Doorway.Logins.NONE,
        ReadRules.NONE);
  }

  private void lodge(Entry entry, boolean guarded) {
    door.lodge(
        List.of(lodger("attic", entry, guarded, home.vouch(List.of("pad"), door.key(), ""))));
  }

  private String ask(String name, String path, String... more) throws Exception {
    String url = "https://%s.attic.cloudy.internal:%d%s".formatted(name, cellar.secure, path);
    return cellar.curl(
        Stream.concat(
                Stream.of("--cacert", folder + "/root.pem", "-w", " %{http_code}", url),
                Stream.of(more))
            .toArray(String[]::new));
  }

  @Test
  void aCopyToReadLetsReadingAndLoginsPassAndLeadsChangesToThePage() throws Exception {
    lodge(Entry.READ, false);

    assertThat(ask("pad", "/a?b")).contains("Path: /a?b");
    assertThat(ask("pad", "/dav", "-X", "PROPFIND")).contains("Path: /dav");
    for (String login :
        List.of(
            "/login", "/index.php/login", "/wp-login.php", "/users/sign_in", "/api/auth/token")) {
      assertThat(ask("pad", login, "-d", "x")).contains("Path: " + login);
    }
    for (String method : List.of("POST", "PUT", "PATCH", "DELETE", "MKCOL", "MOVE")) {
      assertThat(ask("pad", "/a", "-X", method)).as(method).contains("page: change");
    }
    assertThat(ask("pad", "/dav/login", "-X", "PUT")).contains("page: change");
    assertThat(ask("pad", "/a?next=/login", "-d", "x")).contains("page: change");
    assertThat(ask("pad", "/a", "-d", "x", "-b", Doorway.SEEN + "=yes")).contains("page: change");
    assertThat(ask("pad", "/a", "-H", "Upgrade: websocket")).contains("page: change");
    assertThat(ask("mail", "/")).contains("curl: (").doesNotContain("Path");
  }

  @Test
  void aCopyThatIsThrownAwayTakesChangesOnlyOfBrowsersThatWereTold() throws Exception {
    lodge(Entry.THROW_AWAY, false);

    assertThat(ask("pad", "/a", "-H", "Accept: text/html")).contains("page: visit");
    assertThat(ask("pad", "/a")).contains("Path: /a");
    assertThat(ask("pad", "/a", "-d", "x")).contains("page: change");
    assertThat(
            ask(
                "pad",
                "/a",
                "-d",
                "x",
                "-H",
                "Accept: text/html",
                "-b",
                "a=b; " + Doorway.SEEN + "=yes"))
        .contains("Path: /a")
        .doesNotContain(Doorway.SEEN);
  }

  @Test
  void whoMayOpenItHoldsAlsoAfterARestartButNotForThePage() throws Exception {
    lodge(Entry.READ, true);
    door.close();
    door = cellar.start("");

    assertThat(ask("pad", "/a")).endsWith(" 401");
    assertThat(ask("pad", "/a", "-H", "Accept: text/html", "-i"))
        .contains("//cellar.cloudy.internal:");
    assertThat(ask("pad", Doorway.PAGE)).contains("page: visit");
  }

  @Test
  void aCertificateForOtherNamesOrAnotherKeyIsNotTaken() {
    String good = home.vouch(List.of("pad"), door.key(), "");
    assertThat(door.refusal(lodger("attic", Entry.READ, false, good))).isEmpty();
    assertThat(home.vouch(List.of("pad"), door.key(), good)).isEqualTo(good);

    for (String certificate :
        List.of(
            home.vouch(List.of("pad", "mail"), door.key(), good),
            home.vouch(List.of("pad"), home.key(), good),
            "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----")) {
      assertThat(door.refusal(lodger("attic", Entry.READ, false, certificate))).isPresent();
    }
    String own = door.vouch(List.of("pad"), door.key(), "");
    assertThat(door.refusal(lodger("cellar", Entry.READ, false, own))).isPresent();
  }

  @Test
  void anAppSaysWhichRequestsReadAndWhichWriteAndBrowsersAreToldFirst() throws Exception {
    Lodger it = lodger("attic", Entry.READ, false, home.vouch(List.of("pad"), door.key(), ""));
    ReadRules rules =
        new ReadRules(
            true,
            List.of("POST /*/git-upload-pack", "post /* from do=login"),
            List.of("GET /admin/*?nonce=*"));
    door.lodge(
        List.of(
            new Lodger(
                it.node(),
                it.stack(),
                it.sites(),
                it.certificate(),
                it.entry(),
                it.page(),
                it.logins(),
                rules)));

    assertThat(ask("pad", "/a/b.git/git-upload-pack", "-d", "x")).contains("Path: /a/b.git");
    assertThat(ask("pad", "/a?b=/git-upload-pack", "-d", "x")).contains("page: change");
    assertThat(ask("pad", "/a", "-d", "x", "-e", "https://a/?id=1&do=login")).contains("Path: /a");
    assertThat(ask("pad", "/a", "-d", "x", "-e", "https://a/?todo=login")).contains("page: change");
    assertThat(ask("pad", "/admin/post?id=1")).contains("Path: /admin");
    assertThat(ask("pad", "/admin/post?id=1&nonce=2")).contains("page: change");
    String browser = "-HSec-Fetch-Dest: document";
    assertThat(ask("pad", "/a", browser)).contains("page: visit");
    assertThat(ask("pad", "/a", browser, "-b", Doorway.SEEN + "=yes")).contains("Path: /a");
  }

  @Test
  void aRehearsalFindsADeadAppAndMissingDns() {
    lodge(Entry.READ, true);
    assertThat(door.visit("pad-attic")).isEmpty();
    assertThat(door.check("pad-attic").map(Message::code)).contains("standby-no-dns");
    cellar.app.stop(0);
    assertThat(door.visit("pad-attic").orElseThrow().toString()).contains("HTTP 503");
  }

  @Test
  void aRehearsalFindsAnExpiredCertificate() {
    Instant then = Instant.now().minus(Duration.ofDays(450));
    String expired =
        home.own()
            .vouch(List.of("pad"), Pem.publicKey(Base64.getDecoder().decode(door.key())), "", then);
    door.lodge(List.of(lodger("attic", Entry.READ, false, expired)));
    assertThat(door.check("pad-attic").map(Message::code)).contains("standby-certificate");
    assertThat(door.visit("pad-attic")).isPresent();
  }

  @Test
  void aRehearsalNamesPeopleWhoseAccountsStayedBehind() {
    Lodger it = lodger("attic", Entry.READ, true, home.vouch(List.of("pad"), door.key(), ""));
    Doorway.Site site =
        new Doorway.Site(
            "web",
            List.of("pad"),
            "Pad",
            it.sites().get(0).at(),
            "",
            Map.of(),
            true,
            List.of("maria"),
            List.of());
    door.lodge(
        List.of(
            new Lodger(
                it.node(),
                it.stack(),
                List.of(site),
                it.certificate(),
                it.entry(),
                it.page(),
                Doorway.Logins.NONE,
                ReadRules.NONE)));
    assertThat(door.check("pad-attic").orElseThrow().toString())
        .contains("could not log in: maria");
  }
}
