package community.cloudy.services.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.services.spi.People;
import community.cloudy.services.spi.TestCatalogue;
import community.cloudy.settings.Hosts;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Private sites at the node's address, through a real Caddy. The home is 127.0.0.0/29. */
@Timeout(300)
final class HomeIT {
  private static final String RULES = "'allow': {'photos': {'logins': ['maria']}, 'wiki': {}}";
  private static final String HOME = ", 'home': {'enabled': true, 'networks': ['127.0.0.0/29']}";

  @TempDir private static Path folder;
  private static Bed bed;
  private static WebInstance web;
  private static String photos;
  private static String wiki;
  private static String login;

  /** A browser at the address 127.0.0.N. */
  private record Device(int host, Path jar) {
    Device(int host) throws Exception {
      this(host, Files.createTempFile(folder, "cookies", ""));
    }

    String open(String url, String... more) throws Exception {
      List<String> all = new ArrayList<>(List.of("-iL", "--interface", "127.0.0." + host));
      all.addAll(List.of("-b", jar.toString(), "-c", jar.toString(), "-H", "Accept: text/html"));
      all.addAll(List.of("--connect-to", "::127.0.0.1:"));
      all.addAll(List.of(more));
      all.add(url);
      return bed.curl(all.toArray(String[]::new));
    }

    String logIn(String url, String name, String origin) throws Exception {
      String page = open(url);
      return open(
          "http://" + URI.create(url).getHost() + ":" + bed.plain + "/.cloudy/login",
          "-H",
          "Origin: " + origin,
          "--no-location",
          "--data-urlencode",
          "to=" + field("to", page).replace("&amp;", "&"),
          "-d",
          "form=" + field("form", page) + "&login=" + name + "&password=good");
    }

    Device as(String name) throws Exception {
      assertThat(logIn(wiki, name, login)).contains(" 303 ");
      return this;
    }

    Device loggedOut() throws Exception {
      String url = login + "/.cloudy/logout";
      assertThat(open(url, "-d", "form=" + field("form", open(url)))).contains("signed out");
      return this;
    }

    private static String field(String name, String page) {
      return Visit.found(Pattern.compile("name=\"" + name + "\" value=\"([^\"]*)"), page);
    }
  }

  @BeforeAll
  static void start() throws Exception {
    assumeTrue(Bed.isInstalled(), "needs caddy");
    bed = new Bed("attic", folder, new TestCatalogue());
    bed.context.people().add("maria", "good", Set.of("guest"));
    bed.context.people().add("joan", "good", Set.of("guest"));
    bed.catalogue.set(
        List.of(bed.announced("photos", "photo-site", ""), bed.announcedApart("wiki", "notes")));
    web = bed.start(RULES + HOME);
    Bed.well(web);
    photos = web.homeUrl("photos").orElseThrow();
    wiki = web.homeUrl("wiki").orElseThrow();
    login = "http://127.0.0.1:" + bed.plain;
  }

  @AfterAll
  static void stop() {
    if (bed != null) {
      bed.close();
    }
  }

  private static String setting(String cookie) {
    return "set?" + URLEncoder.encode(cookie, StandardCharsets.UTF_8);
  }

  /** Returns the headers that the app got. */
  private static String got(String answer) {
    assertThat(answer).contains("Path: ");
    return answer.substring(answer.lastIndexOf("Path: "));
  }

  private static String cookies(String answer) {
    return Visit.header("Cookie", got(answer));
  }

  @Test
  void oneLoginOpensTheSitesThatTheRulesAllowUntilTheLogout() throws Exception {
    Device joan = new Device(2);
    assertThat(joan.open(login + "/")).contains("Sign in").doesNotContain("photos", "wiki");
    assertThat(joan.open(login + "/?all")).contains(" 200 ").doesNotContain("photos", "wiki");

    String back = Visit.header("Location", joan.logIn(wiki + "page?a=%20b", "joan", login));

    assertThat(got(joan.open(login + back)))
        .contains("Path: /page?a=%20b")
        .containsIgnoringCase("Remote-User: joan");
    assertThat(joan.open(wiki)).contains("Cache-Control: private, no-cache");
    assertThat(joan.open(photos)).contains(" 403 ", "signed in as “joan”").doesNotContain("Path:");
    assertThat(joan.open(login + "/")).contains("Tom &amp; wiki").doesNotContain("photos");
    String form = Device.field("form", joan.open(wiki + ".cloudy/logout"));
    Files.copy(joan.jar(), folder.resolve("kept"));
    assertThat(joan.open(login + "/.cloudy/logout", "-d", "form=" + form)).contains("signed out");
    assertThat(new Device(2, folder.resolve("kept")).open(wiki)).doesNotContain("Path:");
  }

  @Test
  void otherNetworksGetNeitherASiteNorTheLogin() throws Exception {
    Device away = new Device(9, new Device(2).as("maria").jar());

    assertThat(away.open(photos, "-H", "X-Forwarded-For: 127.0.0.2"))
        .contains(" 403 ", "only on this box's home network", "127.0.0.9", "home.extra_networks");
    assertThat(away.open(login + "/.cloudy/login"))
        .contains(" 403 ", "127.0.0.9")
        .doesNotContain("password");
    assertThat(web.homeLink("photos", Optional.of("any"), InetAddress.getByName("127.0.0.9")))
        .isEmpty();
  }

  @Test
  void aCookieOrALinkIsNothingOnAnotherDeviceAndALinkWorksOnce() throws Exception {
    Device thief = new Device(3, new Device(2).as("maria").jar());
    People.Entered in = (People.Entered) bed.context.people().enter("maria", "good", "127.0.0.2");
    Supplier<String> links =
        () ->
            web.homeLink("photos", Optional.of(in.session()), Hosts.address("127.0.0.2"))
                .orElseThrow();
    String link = links.get();

    assertThat(thief.open(photos, "-H", "X-Forwarded-For: 127.0.0.2")).doesNotContain("Path:");
    assertThat(thief.open(links.get())).contains("type=\"password\"").doesNotContain("Path:");
    assertThat(link).doesNotContain(in.session());
    assertThat(got(new Device(2).open(link))).doesNotContain("pass=");
    assertThat(new Device(2).open(link)).contains("type=\"password\"").doesNotContain("Path:");
  }

  @Test
  void aVisitorStaysAtTheHostThatTheyUsed() throws Exception {
    Device maria = new Device(2);
    String named = wiki.replace("127.0.0.1", "attic.local");
    String start = login.replace("127.0.0.1", "attic.local");

    String back = Visit.header("Location", maria.logIn(named, "maria", start));

    assertThat(got(maria.open(start + back))).contains("Host: attic.local:");
    assertThat(maria.open(start + "/")).contains("Tom &amp; wiki");
    assertThat(maria.open(named, "-H", "Origin: " + start, "-d", "a=b"))
        .contains("another app's page");
    assertThat(maria.open(wiki.replace("127.0.0.1", "strange.test"), "--no-location"))
        .contains("Location: " + wiki);
    Map<String, String> redirects =
        Map.of(
            wiki + "a?b=%20",
            named + "a?b=%20",
            wiki + "to",
            wiki + "to",
            photos,
            photos,
            "/a",
            "/a");
    for (var redirect : redirects.entrySet()) {
      String answer = maria.open(named + "to", "--no-location", "-H", "X-To: " + redirect.getKey());
      assertThat(Visit.header("Location", answer)).isEqualTo(redirect.getValue());
    }
  }

  @Test
  void anAppWithANameKeepsItsOwnLoginHereAndExplainsItsSingleSignOn() throws Exception {
    web.reload(bed.settings(RULES + HOME + ", " + Visit.settings(folder)));
    try {
      Device maria = new Device(2).as("maria");
      String issuer =
          new Visit(bed, folder, "").url("", "/.cloudy/openid/authorize?client_id=wiki");

      assertThat(maria.open(wiki + "to", "-H", "X-To: " + issuer))
          .contains("works only at tom-wiki." + Visit.DOMAIN);
      assertThat(
              Visit.header(
                  "Set-Cookie", maria.open(wiki + setting("a=b; Secure; SameSite=None; Path=/"))))
          .isEqualTo("a=b; Path=/");
    } finally {
      web.reload(bed.settings(RULES + HOME));
    }
  }

  @Test
  void webDavIsNotToldOfAnEmptyFolder() throws Exception {
    assertThat(new Device(2).open(wiki + ".cloudy/device/abc/", "-X", "PROPFIND"))
        .contains(" 400 ", "as the password");
  }

  @Test
  void aSiteGetsItsOwnSessionAndNoOther() throws Exception {
    Device maria = new Device(2).as("maria");
    maria.open(photos + setting("token=of-photos; Path=/; HttpOnly; SameSite=Lax"));
    maria.open(photos + setting("PHPSESSID=of-photos; path=/"));
    maria.open(wiki + setting("DokuWiki=of-wiki; Path=/; httponly"));
    maria.open(wiki + setting("PHPSESSID=of-wiki; path=/"));
    maria.open(wiki + setting("theme=dark; Path=/"));

    assertThat(cookies(maria.open(wiki, "-b", "cloudy_session_1a=x; cloudy_session=y")))
        .contains("DokuWiki=of-wiki", "PHPSESSID=of-wiki", "theme=dark")
        .doesNotContain("of-photos", "cloudy")
        .doesNotStartWith(";");
    assertThat(cookies(maria.open(photos)))
        .contains("token=of-photos", "PHPSESSID=of-photos")
        .doesNotContain("of-wiki", "cloudy");
    assertThat(maria.jar()).content().containsPattern("#HttpOnly_.*PHPSESSID");

    maria.open(photos + setting("token=; Path=/; Max-Age=0"));
    assertThat(cookies(maria.open(photos))).doesNotContain("token=");
  }

  @Test
  void anAppsSessionGoesOnlyToThePersonWhoGotIt() throws Exception {
    Device tablet = new Device(2).as("maria");
    tablet.open(wiki + setting("token=of-maria; Path=/page; HttpOnly"));
    tablet.open(wiki + setting("script=of-maria; Path=/"));

    assertThat(cookies(tablet.loggedOut().as("maria").open(wiki + "page")))
        .contains("token=of-maria", "script=of-maria");
    // curl may keep a deleted cookie in its jar.
    assertThat(tablet.loggedOut().logIn(wiki, "joan", login))
        .containsPattern("Set-Cookie: script=;.*Max-Age=0");
    assertThat(cookies(tablet.open(wiki + "page"))).doesNotContain("token=");
  }

  @Test
  void thePageOfAnotherPortCanNeitherWriteNorReadNorLogIn() throws Exception {
    Device maria = new Device(2).as("maria");
    String own = photos.replaceFirst("/$", "");
    String other = wiki.replaceFirst("/$", "");

    for (String origin : List.of(other, "http://127.0.0.1", "https://127.0.0.1:8443")) {
      assertThat(maria.open(photos, "-H", "Origin: " + origin, "-d", "a=b"))
          .contains(" 403 ", "another app's page");
    }
    assertThat(maria.open(photos, "-H", "Origin: " + own, "-d", "a=b"))
        .contains("Path: /", "Cross-Origin-Resource-Policy: same-origin", "frame-ancestors 'self'");
    assertThat(new Device(2).logIn(photos, "maria", other)).contains("another app's page");
    // A form there could be read by the app's scripts.
    assertThat(maria.open(photos + ".cloudy/login")).contains(" 404 ");
  }

  @Test
  void aFormWithoutOriginIsRefusedAndReportedUntilItsSiteIsListed() throws Exception {
    Device maria = new Device(2).as("maria");
    String[] form = {"-H", "Origin: null", "-d", "a=b"};
    assertThat(new Device(3).open(wiki, form)).contains(" 403 ", "was not sent");
    assertThat(new Device(3).logIn(photos, "maria", "null")).contains("another app's page");
    assertThat(web.issues()).isEmpty();

    assertThat(maria.open(wiki, form)).contains(" 403 ", "was not sent").doesNotContain("Path:");
    assertThat(web.issues()).extracting(it -> it.code()).containsExactly("home-forms-refused");

    web.reload(bed.settings(RULES + HOME.replace("}", ", 'null_origin': ['wiki']}")));
    assertThat(maria.open(wiki, form)).contains("Path: /");
    assertThat(web.issues()).isEmpty();
    assertThat(new Device(3).open(photos, form)).contains("was not sent");
  }

  @Test
  void aPortThatWasTakenWhileCaddyWasOffDoesNotKeepItFromStarting() throws Exception {
    web.stop();

    try (ServerSocket taken = take(wiki)) {
      web = bed.start(RULES + HOME);
      Bed.well(web);
      wiki = web.homeUrl("wiki").orElseThrow();
      assertThat(URI.create(wiki).getPort()).isNotEqualTo(taken.getLocalPort());
    }

    assertThat(web.homeUrl("photos")).contains(photos);
    assertThat(new Device(2).as("maria").open(wiki)).contains("Path: /");
  }

  @Test
  void aCaddyThatKeepsFailingIsNotTakenForAnotherProgram() throws Exception {
    // As on a slow box: its second attempt has one port open while the new file is checked.
    Path slow =
        Files.writeString(
            folder.resolve("slow-caddy"),
            """
            #!/bin/sh
            [ "$1" != validate ] || timeout 5 sh -c "until [ -s $0.open ]; do sleep 0.1; done"
            if [ "$1" = run ] && grep -q ':%d"' "$3" && ! mkdir "$0.tried"; then
              exec python3 -um http.server --bind 127.0.0.1 %d >"$0.open"
            fi
            exec caddy "$@"
            """
                .formatted(URI.create(wiki).getPort(), URI.create(photos).getPort()));
    assertThat(slow.toFile().setExecutable(true)).isTrue();
    web.stop();

    try (ServerSocket taken = take(wiki)) {
      web = bed.start(RULES + HOME + ", 'program': '" + slow + "'");

      assertThat(web.homeUrl("photos")).contains(photos);
      assertThat(web.homeUrl("wiki").orElseThrow()).doesNotContain(":" + taken.getLocalPort());
    } finally {
      web.stop();
      web = bed.start(RULES + HOME);
      wiki = web.homeUrl("wiki").orElseThrow();
    }
  }

  private static ServerSocket take(String url) {
    return await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .until(() -> new ServerSocket(URI.create(url).getPort()), any -> true);
  }

  @Test
  void itIsOffUnlessAskedForAndSitesKeepTheirPortsUnlessTaken() throws Exception {
    web.reload(bed.settings(RULES));
    assertThat(web.homeUrl("photos")).isEmpty();
    assertThat(new Device(2).open(login + "/.cloudy/login")).doesNotContain("password");

    try (ServerSocket taken = take(wiki)) {
      web.reload(bed.settings(RULES + HOME));
      wiki = web.homeUrl("wiki").orElseThrow();
      assertThat(URI.create(wiki).getPort()).isNotEqualTo(taken.getLocalPort());
    }

    assertThat(web.homeUrl("photos")).contains(photos);
    assertThat(new HomePorts(folder.resolve("attic/own"), List::of).of("wiki"))
        .contains(URI.create(wiki).getPort());
    assertThat(new Device(2).as("maria").open(wiki)).contains("Path: /");
  }
}
