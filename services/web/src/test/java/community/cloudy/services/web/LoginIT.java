package community.cloudy.services.web;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.services.spi.TestCatalogue;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One login for the sites behind a real Caddy, and what must not get around it. */
@Timeout(120)
@TestInstance(Lifecycle.PER_CLASS)
@Tag("every-day")
final class LoginIT {
  private static final String FAMILY = "cn=Family,ou=groups,dc=example,dc=org";

  @TempDir private static Path temp;
  private Path folder;
  private Bed bed;
  private WebInstance web;
  private Visit maria;

  /** Whether the next test can have the same door: one that changes it says no. */
  private boolean reusable;

  @BeforeEach
  void beginsWithoutCookies() throws Exception {
    if (!reusable) {
      closes();
      folder = Files.createTempDirectory(temp, "door");
      opensTheDoor();
      reusable = true;
    }
    try (DirectoryStream<Path> jars = Files.newDirectoryStream(folder, "*.cookies")) {
      for (Path jar : jars) {
        Files.delete(jar);
      }
    }
  }

  private void opensTheDoor() throws Exception {
    assumeTrue(Bed.isInstalled(), "needs caddy");
    bed = new Bed("attic", folder, new TestCatalogue());
    bed.context.people().add("maria", "a good one", Set.of(FAMILY, "operator"));
    bed.context.people().add("joan", "another one", Set.of("viewer"));
    bed.catalogue.set(
        List.of(
            bed.announced("photos", "photo-site", ""),
            bed.announced("wiki", "wiki-site", ""),
            bed.announcedApart("open", "open-site")));
    String family = "{'groups': ['CN=family, ou=groups, dc=example, dc=org']}";
    web = bed.start(Visit.settings(folder) + ", 'allow': {'photos': " + family + ", 'wiki': {}}");
    Bed.well(web);
    maria = new Visit(bed, folder, "maria");
  }

  @AfterAll
  void closes() {
    if (bed != null) {
      bed.close();
    }
  }

  private void marias() throws Exception {
    String page = maria.open(maria.url("photos", "/album?a=b&c=%20d"));
    String in = maria.logIn(page, "maria", "a good one");
    assertThat(in).contains("Path: /album?a=b&c=%20d");
  }

  @Test
  void logsInOnceForAllSitesAndOutOfAllAtOnce() throws Exception {
    String page = maria.open(maria.url("photos", "/album"), "-H", "Accept-Language: ca");
    assertThat(page).contains("lang=\"ca\"", "Inicia la sessió").doesNotContain("Path: /album");
    String in = maria.logIn(page, "maria", "a good one");
    assertThat(in)
        .contains("Path: /album")
        .containsIgnoringCase("Remote-User: maria")
        .containsIgnoringCase("Remote-Groups: Family,cloudy-operator")
        // The bed shows each byte of a header as a character.
        .containsIgnoringCase("Remote-Name: " + new String("maria Ñ.".getBytes(UTF_8), ISO_8859_1));
    assertThat(maria.open(maria.url("wiki", "/page")))
        .contains("Path: /page")
        .doesNotContain("type=\"password\"");
    assertThat(maria.open(maria.url("wiki", "/"), "-d", "text=hello")).contains("Path: /");

    String out = maria.open(maria.url("wiki", "/.cloudy/logout"));
    String form = Visit.found(Pattern.compile("name=\"form\" value=\"([^\"]+)"), out);
    assertThat(maria.once(maria.url("", "/.cloudy/logout"), "-d", "form=" + form))
        .contains("You are signed out");
    assertThat(maria.once(maria.url("wiki", "/page"))).contains(" 303 ").doesNotContain("Path:");
    assertThat(maria.once(maria.url("photos", "/page"))).contains(" 303 ").doesNotContain("Path:");
  }

  @Test
  void theNextPersonInABrowserDoesNotGetTheAppsSession() throws Exception {
    Visit tablet = new Visit(bed, folder, "tablet");
    String set = tablet.url("wiki", "/set?token%3Dof-maria%3BPath%3D/");
    tablet.logIn(tablet.open(set), "maria", "a good one");

    assertThat(wikiAfterLogout(tablet, "maria", "a good one")).contains("token=of-maria");
    assertThat(wikiAfterLogout(tablet, "joan", "another one"))
        .contains("Path: /")
        .doesNotContain("of-maria");
  }

  @Test
  void theNextPersonDoesNotGetASessionThatIsKeptForOnePath() throws Exception {
    Visit tablet = new Visit(bed, folder, "second-tablet");
    String admin = tablet.url("wiki", "/admin");
    tablet.logIn(
        tablet.open(tablet.url("wiki", "/set?token%3Dof-maria%3BPath%3D/admin%3BHttpOnly")),
        "maria",
        "a good one");
    assertThat(tablet.open(admin)).contains("token=of-maria");

    wikiAfterLogout(tablet, "joan", "another one");

    assertThat(tablet.open(admin)).contains("Path: /admin").doesNotContain("of-maria");
  }

  private static String wikiAfterLogout(Visit browser, String login, String password)
      throws Exception {
    String out = browser.url("", "/.cloudy/logout");
    String form = Visit.found(Pattern.compile("name=\"form\" value=\"([^\"]+)"), browser.open(out));
    browser.once(out, "-d", "form=" + form);
    return browser.logIn(browser.open(browser.url("wiki", "/")), login, password);
  }

  @Test
  void letsInWhomTheRuleNamesAndNobodyElse() throws Exception {
    reusable = false;
    Visit joan = new Visit(bed, folder, "joan");
    String page = joan.open(joan.url("photos", "/"));
    assertThat(joan.logIn(page, "joan", "wrong")).contains(" 403 ", "password is wrong");
    assertThat(joan.logIn(page, "joan", "another one"))
        .contains(" 403 ", "signed in as “joan”")
        .doesNotContain("Path:");
    assertThat(joan.open(joan.url("wiki", "/"))).contains("Path: /");
    assertThat(joan.open(joan.url("open", "/"))).contains("Path: /").doesNotContain("joan");
    web.reload(
        bed.settings(Visit.settings(folder) + ", 'allow': {'photos': {'logins': ['JOAN']}}"));
    assertThat(joan.open(joan.url("photos", "/"))).contains("Path: /");
  }

  @Test
  void whoMayNoMoreIsRefusedAtOnce() throws Exception {
    reusable = false;
    marias();
    assertThat(maria.once(maria.url("photos", "/"))).contains("Path: /");
    String joans = "{'logins': ['joan']}";
    web.reload(
        bed.settings(Visit.settings(folder) + ", 'allow': {'photos': " + joans + ", 'wiki': {}}"));
    assertThat(maria.once(maria.url("photos", "/"))).contains(" 403 ").doesNotContain("Path:");
    assertThat(maria.open(maria.url("wiki", "/"))).contains("Path: /");
    bed.context.people().remove("maria");
    assertThat(maria.once(maria.url("wiki", "/"))).contains(" 303 ").doesNotContain("Path:");
  }

  @Test
  void whatSomebodyIsCalledIsATextAlone() throws Exception {
    String sly = "{env.HOME}/../a|b";
    bed.context.people().add(sly, "a third one", Set.of("cn=a|{env.PATH},dc=example,dc=org"));
    maria.logIn(maria.open(maria.url("wiki", "/")), sly, "a third one");
    for (int i = 0; i < 2; i++) {
      assertThat(maria.once(maria.url("wiki", "/")))
          .containsIgnoringCase("Remote-User: " + sly)
          .containsIgnoringCase("Remote-Groups: a|{env.PATH}");
    }
  }

  @Test
  void opensWithoutHttpsOnlyWhatEverybodyMayOpen() throws Exception {
    assertThat(bed.curl("-i", "http://photos.attic.cloudy.internal/"))
        .contains(" 403 ", "HTTPS")
        .doesNotContain("Path:");
    assertThat(bed.curl("http://open.attic.cloudy.internal/")).contains("Path: /");
  }

  @Test
  void scriptsAreRefusedAndNotLedElsewhere() throws Exception {
    assertThat(maria.once(maria.url("photos", "/api"), "-H", "Sec-Fetch-Mode: cors"))
        .contains(" 401 ")
        .doesNotContain("Location:");
    assertThat(maria.once(maria.url("photos", "/api"), "-d", "a=b")).contains(" 401 ");
  }

  @Test
  void nobodyPassesForSomebodyByHeaders() throws Exception {
    marias();
    String got =
        maria.open(
            maria.url("photos", "/"),
            "--http1.1", // HTTP/2 forbids Connection.
            "-H",
            "Remote-User: admin",
            "-H",
            "remote_user: admin",
            "-H",
            "X-FORWARDED-USER: admin",
            "-H",
            "X-Webauth-User: admin",
            "-H",
            "Connection: Remote-User, X-Forwarded-User, X-Cloudy-Door",
            "-H",
            "X-Cloudy-Door: admin");
    assertThat(got)
        .containsIgnoringCase("Remote-User: maria")
        .doesNotContain("admin", "X-cloudy-door");
    assertThat(maria.open(maria.url("open", "/"), "-H", "Remote-User: admin"))
        .doesNotContain("admin");
  }

  @Test
  void noSiteSeesACookieThatIsGoodAnywhere() throws Exception {
    marias();
    assertThat(maria.open(maria.url("photos", "/"), "-H", "Cookie: own=1"))
        .contains("own=1")
        .doesNotContain("__Host-cloudy");
    assertThat(maria.open(maria.url("open", "/"))).doesNotContain("__Host-cloudy");
    // What one site's name has is no good at another, were it seen all the same.
    String pass = maria.cookie("__Host-cloudy-pass");
    assertThat(pass).isNotEmpty();
    Visit thief = new Visit(bed, folder, "thief");
    String stolen = "__Host-cloudy-pass=" + pass;
    assertThat(thief.once(thief.url("photos", "/"), "-b", stolen)).contains("Path: /");
    assertThat(thief.once(thief.url("wiki", "/"), "-b", stolen))
        .contains(" 303 ")
        .doesNotContain("Path:");
    assertThat(thief.once(thief.url("wiki", "/"), "-b", "__Host-cloudy=" + pass))
        .doesNotContain("Path:");
  }

  @Test
  void aCodeIsGoodOnceAtOneNameAndInTheBrowserThatBegan() throws Exception {
    marias();
    String begun = maria.once(maria.url("wiki", "/page"));
    String entered = maria.once(Visit.header("Location", begun));
    String code = Visit.header("Location", entered);
    assertThat(code).startsWith(maria.url("wiki", "/.cloudy/in?code="));

    Visit thief = new Visit(bed, folder, "thief");
    thief.once(thief.url("wiki", "/page"));
    assertThat(thief.once(code)).contains(" 400 ").doesNotContain("__Host-cloudy-pass");
    assertThat(maria.once(code)).contains(" 400 ");

    String other = Visit.header("Location", maria.once(Visit.header("Location", begun)));
    assertThat(maria.once(other.replace("wiki.", "photos."))).contains(" 400 ");
    String good = Visit.header("Location", maria.once(Visit.header("Location", begun)));
    assertThat(maria.once(good)).contains(" 303 ", "__Host-cloudy-pass");
    assertThat(maria.once(good)).contains(" 400 ");
  }

  @Test
  void leadsToNamesOfThisDoorAlone() throws Exception {
    marias();
    for (String to : List.of("https://evil.example/", "//evil.example/", "/%5Cevil.example")) {
      assertThat(Visit.header("Location", maria.once(maria.url("", "/.cloudy/login?to=" + to))))
          .isEqualTo("/");
      assertThat(maria.once(maria.url("", "/.cloudy/enter?site=evil.example&way=a&path=" + to)))
          .contains(" 404 ");
      String way = "/.cloudy/enter?site=wiki." + Visit.DOMAIN + "&way=a&path=" + to;
      assertThat(Visit.header("Location", maria.once(maria.url("", way))))
          .startsWith(maria.url("wiki", "/.cloudy/in?"));
      assertThat(maria.once(maria.url("wiki", "/.cloudy/in?code=a&path=" + to)))
          .doesNotContain("href=\"https://evil", "href=\"//evil");
    }
    assertThat(maria.once(maria.url("photos", "/"), "-H", "Host: evil.example"))
        .doesNotContain("Path:")
        .doesNotContain("Location: https://evil");
  }

  @Test
  void nobodyIsLoggedInByAFormOfAnotherSiteOrKeepsAnIdFromBefore() throws Exception {
    String login = maria.url("", "/.cloudy/login");
    assertThat(maria.once(login, "-d", "login=joan&password=another+one&to=/&form="))
        .contains(" 403 ", "open for too long")
        .doesNotContain("__Host-cloudy=");
    String page = maria.open(maria.url("photos", "/"), "-b", "__Host-cloudy=fixed");
    maria.logIn(page, "maria", "a good one");
    String first = maria.cookie("__Host-cloudy");
    assertThat(first).isNotEqualTo("fixed").isNotEmpty();
    maria.logIn(maria.open(maria.url("", "/.cloudy/login?again=yes")), "joan", "another one");
    assertThat(maria.cookie("__Host-cloudy")).isNotEqualTo(first);
    assertThat(bed.context.people().visitor(first)).isEmpty();
  }

  @Test
  void whoLogsInAgainStaysInWhereTheyWere() throws Exception {
    marias();
    assertThat(maria.open(maria.url("photos", "/"))).contains("Path: /");

    maria.logIn(maria.open(maria.url("", "/.cloudy/login?again=yes")), "maria", "a good one");

    assertThat(maria.once(maria.url("photos", "/"))).contains("Path: /");
  }

  @Test
  void whoWasWrongTooOftenIsToldHowLongToWait() throws Exception {
    reusable = false;
    bed.context.people().delay(Duration.ofMillis(11_200));
    String page = maria.open(maria.url("", "/.cloudy/login"));
    assertThat(maria.logIn(page, "maria", "a good one"))
        .contains("Too many wrong passwords. Try again in 12 seconds.");
  }

  @Test
  void whoWasInvitedChoosesANameAndComesToThePageTheyOpened() throws Exception {
    bed.context.people().invite("abcd");
    String login = maria.open(maria.url("wiki", "/page"));
    String way = Visit.found(Pattern.compile("href=\"(/.cloudy/welcome[^\"]*)\""), login);
    String page = maria.open(maria.url("", way));
    assertThat(page).contains("name=\"code\"");

    assertThat(accept(page, "abce", "pau", "a good one")).contains("This invitation is not known");
    assertThat(accept(page, "abcd", "joan", "a good one")).contains("This name is taken");
    assertThat(accept(page, "abcd", "pau", "short")).contains("at least 10 characters");
    assertThat(accept(page, "abcd", "Pau", "a good one"))
        .contains("Path: /page")
        .containsIgnoringCase("Remote-User: pau");
  }

  private String accept(String page, String code, String login, String password) throws Exception {
    String form = Visit.found(Pattern.compile("name=\"form\" value=\"([^\"]+)\""), page);
    String to = Visit.found(Pattern.compile("name=\"to\" value=\"([^\"]*)\""), page);
    return maria.open(
        maria.url("", "/.cloudy/welcome"),
        "--data-urlencode",
        "to=" + to.replace("&amp;", "&"),
        "--data-urlencode",
        "form=" + form,
        "--data-urlencode",
        "code=" + code,
        "--data-urlencode",
        "login=" + login,
        "--data-urlencode",
        "password=" + password);
  }

  @Test
  void passesGoOnWhenTheAgentIsStartedAgain() throws Exception {
    reusable = false;
    marias();
    web.close();
    assertThat(maria.once(maria.url("wiki", "/"))).contains(" 503 ").doesNotContain("Path:");
    assertThat(maria.once(maria.url("open", "/"))).contains("Path: /");
    Path trace = folder.resolve("trace");
    FutureTask<String> meanwhile =
        new FutureTask<>(
            () -> maria.once(maria.url("wiki", "/"), "--trace-ascii", trace.toString()));

    new Thread(meanwhile).start();
    await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(trace));
    String family = "'allow': {'photos': {'groups': ['" + FAMILY + "']}}";
    Bed.well(bed.start(Visit.settings(folder) + ", " + family));
    assertThat(meanwhile.get()).as("asked during the restart").contains(" 303 ");
    assertThat(maria.once(maria.url("photos", "/"))).contains("Path: /");
  }
}
