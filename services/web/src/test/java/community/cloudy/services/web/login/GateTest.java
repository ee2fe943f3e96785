package community.cloudy.services.web.login;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.services.spi.AppTiles;
import community.cloudy.services.spi.People;
import community.cloudy.services.spi.settings.PersonName;
import community.cloudy.services.spi.web.Listener;
import community.cloudy.services.web.caddy.Guard;
import community.cloudy.services.web.caddy.Home;
import community.cloudy.services.web.caddy.HomeNetwork;
import community.cloudy.services.web.caddy.Site;
import community.cloudy.services.web.settings.Allowed;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** What the reverse proxy is answered, by HTTPS and on the home network. */
final class GateTest {

  private static final String HOME = "http://box";
  private static final String PAGE =
      "X-Forwarded-Method: GET\r\nAccept: text/html\r\nX-Forwarded-Uri: /may";
  private static final String WIKI = Guard.HOME + ": wiki";
  private static final String LOGIN = Guard.HOME + ": " + Home.LOGIN;
  private static final Optional<Allowed> MARIA =
      Optional.of(new Allowed(List.of(new PersonName("maria")), List.of()));
  private static final Map<String, Place> SITES =
      Map.of(
          "wiki",
          site("wiki", MARIA),
          "diary",
          site("diary", MARIA),
          "shop",
          site("shop", Optional.empty()));
  private static final Places PLACES = places();

  private final Household people = new Household(new CopyOnWriteArrayList<>());
  private final Random random = new Random(1);
  private final Seal seal = new Seal(new byte[32], random);
  private final Gate gate =
      new Gate(
          people,
          random,
          () -> Instant.EPOCH,
          seal,
          (asked, places) -> Answer.to("openid"),
          new FamilyPage(
              at -> "Cal <Joan>", id -> new AppTiles.Tile(Optional.empty(), true, true)));

  /** Two people, whose names are also their sessions and device passwords. */
  private record Household(List<String> visits) implements People {
    @Override
    public Login login(String name, String password, String from) {
      return new Refused();
    }

    @Override
    public Optional<Visitor> visitor(String session) {
      return Optional.of(session)
          .filter(Set.of("maria", "joan")::contains)
          .map(
              it ->
                  new Visitor(
                      it,
                      it,
                      Set.of("guest"),
                      Instant.EPOCH,
                      new People.AccountId("", true, Set.of(), Set.of())));
    }

    @Override
    public Optional<Visitor> device(String password) {
      return visitor(password);
    }

    @Override
    public void openedApp(Visitor who) {
      visits.add(who.login());
    }
  }

  private static Place site(String host, Optional<Allowed> allowed) {
    return new Place(host, host, "attic", Optional.of("attic"), allowed, Optional.empty(), host);
  }

  private static Places places() {
    Map<String, Places.App> apps = new TreeMap<>();
    SortedMap<String, Integer> ports =
        new TreeMap<>(Map.of("wiki", 7500, "diary", 7501, "shop", 7502));
    ServiceEndpoint at = new ServiceEndpoint("http", "lan", 8080, "");
    SITES.forEach(
        (id, place) ->
            apps.put(
                id,
                new Places.App(
                    new Site(List.of(id), id, at, Optional.empty(), new TreeMap<>()), place)));
    HomeNetwork network =
        new HomeNetwork(
            InetAddress.getLoopbackAddress(), List.of(), List.of(), List.of(), List.of("box"));
    return new Places(
        SITES,
        Set.of("attic"),
        Set.of("outside"),
        443,
        apps,
        Optional.of(new Home(network, ports, Map.of(), List.of(), "", Set.of("shop"), Set.of())),
        80,
        Optional.empty());
  }

  private Answer get(String url, String... headers) throws IOException {
    CompletableFuture<Answer> answer = new CompletableFuture<>();
    Listener.Handler handler =
        exchange -> {
          Asked asked = Asked.of(exchange);
          answer.complete(gate.answer(asked, PLACES));
          exchange.answer(204);
        };
    String[] parts = url.split("/", 4);
    List<String> head =
        new ArrayList<>(List.of("GET /" + parts[3] + " HTTP/1.0", "Host: " + parts[2]));
    head.addAll(List.of(headers));
    head.removeIf(it -> url.startsWith("https:") && it.startsWith(Guard.HOME));
    head.add("X-Forwarded-For: 127.0.0.1\r\n\r\n");
    InetAddress here = InetAddress.getLoopbackAddress();
    try (Listener listener = Listener.at(new InetSocketAddress(here, 0), 1, handler);
        Socket socket = new Socket(here, listener.places().get(0).getPort())) {
      socket.getOutputStream().write(String.join("\r\n", head).getBytes(StandardCharsets.UTF_8));
      assertThat(socket.getInputStream()).asString(StandardCharsets.UTF_8).contains(" 204 ");
    }
    return answer.join();
  }

  private String redirect(String url, String... headers) throws IOException {
    return get(url, headers).header("Location");
  }

  private static String cookie(Answer answer) {
    return "Cookie: " + answer.header("Set-Cookie").split(";", 2)[0];
  }

  /** Returns the link back to the site for somebody who is logged in at the node. */
  private String wayBack(Answer invited, String who) throws IOException {
    return redirect(invited.header("Location"), "Cookie: " + People.COOKIE + "=" + who);
  }

  private String pass(String who) throws IOException {
    Answer invited = get("https://wiki/ask", PAGE);
    Answer arrived = get(wayBack(invited, who), cookie(invited));
    assertThat(arrived.header("Location")).isEqualTo("https://wiki/may");
    return cookie(arrived);
  }

  private Answer openAtHome(String site, String who) throws IOException {
    return get(
        gate.link(
            new Origin(PLACES, "box", Home.LOGIN), site, who, InetAddress.getLoopbackAddress()),
        LOGIN);
  }

  @Test
  void aPassOpensOneSiteForThoseWhomItsRuleNames() throws Exception {
    String maria = pass("maria");
    assertThat(get("https://wiki/ask", maria).header(Guard.USER)).isEqualTo("maria");
    assertThat(get("https://diary/ask", maria).status()).isEqualTo(401);
    Answer refused = get("https://wiki/ask", pass("joan"));
    assertThat(refused.status()).isEqualTo(403);
    assertThat(refused.content()).contains("again=yes");
    assertThat(people.visits()).containsExactly("maria");
  }

  @Test
  void aCodeNeedsASessionAndWorksOnlyAtItsSiteInItsBrowser() throws Exception {
    Answer invited = get("https://wiki/ask", PAGE);
    assertThat(wayBack(invited, "expired")).startsWith("/.cloudy/login?to=");
    assertThat(get(wayBack(invited, "maria")).status()).isEqualTo(400);
    assertThat(
            get(wayBack(invited, "maria").replace("//wiki", "//diary"), cookie(invited)).status())
        .isEqualTo(400);
  }

  @Test
  void tabsShareALoginInProgressButNotAGuessableOne() throws Exception {
    String way = cookie(get("https://wiki/ask", PAGE));
    assertThat(cookie(get("https://wiki/ask", PAGE, way))).isEqualTo(way);
    assertThat(cookie(get("https://wiki/ask", PAGE, "Cookie: __Host-cloudy-way=1")))
        .hasSameSizeAs(way);
  }

  @Test
  void aDevicePassesAsItsOwnerAndOnlyProgramsAreAskedForOne() throws Exception {
    for (String url : List.of("https://wiki/ask", HOME + "/ask")) {
      assertThat(get(url, WIKI, Guard.DEVICE + ": maria").status()).isEqualTo(Guard.AS_IT_IS);
      assertThat(get(url, WIKI, Guard.DEVICE + ": joan").status()).isEqualTo(403);
      assertThat(get(url, WIKI).header("WWW-Authenticate")).startsWith("Basic");
      assertThat(get(url, WIKI, "Sec-Fetch-Mode: cors").header("WWW-Authenticate")).isEmpty();
    }
    assertThat(get(HOME + "/ask", WIKI, "Referer: /").header("WWW-Authenticate")).isEmpty();
    assertThat(get("https://wiki/ask").content()).contains("https://wiki/");
  }

  @Test
  void nobodyPassesWhereNoRuleIsKnown() throws Exception {
    assertThat(get("https://shop/ask").status()).isEqualTo(503);
    assertThat(get(HOME + "/ask", Guard.HOME + ": shop").status()).isEqualTo(503);
    assertThat(get("https://attic/.cloudy/enter?site=shop").status()).isEqualTo(404);
    assertThat(get(HOME + "/.cloudy/open?site=none", LOGIN).status()).isEqualTo(404);
  }

  @Test
  void peopleLogInAndOutOnlyAtTheNodesOwnNames() throws Exception {
    for (String origin : List.of("https://attic", "https://outside", HOME)) {
      assertThat(get(origin + "/.cloudy/login", LOGIN).status()).isEqualTo(200);
    }
    for (String origin : List.of("https://wiki", "https://unknown", HOME)) {
      assertThat(get(origin + "/.cloudy/login", WIKI).status()).isEqualTo(404);
    }
    assertThat(redirect("https://wiki/.cloudy/logout")).isEqualTo("https://attic/.cloudy/logout");
    assertThat(redirect(HOME + "/.cloudy/logout", WIKI)).isEqualTo(HOME + "/.cloudy/logout");
  }

  @Test
  void theSignInHasTheBoxsNameAndAWayToANewPassword() throws Exception {
    for (String origin : List.of(HOME, "https://attic")) {
      assertThat(get(origin + "/.cloudy/login", LOGIN).content())
          .contains("<h1>Cal &lt;Joan&gt;</h1>", "/.cloudy/forgot");
    }
    for (String query : List.of("reset=yes", "code=1&login=maria")) {
      assertThat(get(HOME + "/.cloudy/welcome?" + query, LOGIN).content())
          .contains("<h1>Set a new password</h1>")
          .doesNotContain("Create my account");
    }
  }

  @Test
  void theIssuerStillAnswersAtAFormerName() throws Exception {
    assertThat(redirect("https://former" + Guard.OPENID)).isEqualTo("openid");
  }

  @Test
  void atHomeTheRuleDecidesWhoSeesAndOpensASite() throws Exception {
    String maria = cookie(openAtHome("wiki", "maria"));
    String joan = cookie(openAtHome("wiki", "joan"));
    assertThat(openAtHome("wiki", "expired").header("Set-Cookie")).isEmpty();
    assertThat(redirect(HOME + "/ask", WIKI, PAGE)).startsWith(HOME + "/.cloudy/login");
    assertThat(get(HOME + "/ask", WIKI, maria).status()).isEqualTo(Answer.PASSES);
    assertThat(get(HOME + "/ask", WIKI, joan).content()).contains("again=yes");
    assertThat(get(HOME + Guard.APPS, LOGIN, joan).content())
        .contains("shop")
        .doesNotContain("wiki");
    get(HOME + "/.cloudy/open?site=shop", LOGIN, joan);
    assertThat(people.visits()).containsExactly("maria", "joan");
  }

  @Test
  void onlyAnAdmittedPersonsRefusedFormIsReported() throws Exception {
    assertThat(get(HOME + Home.NO_ORIGIN, WIKI, "Origin: null").status()).isEqualTo(403);
    assertThat(gate.refusedForms()).isEmpty();
    get(HOME + Home.NO_ORIGIN, WIKI, "Origin: null", cookie(openAtHome("wiki", "maria")));
    assertThat(gate.refusedForms()).containsExactly("wiki");
  }

  @Test
  void aPublicSiteOpensAtItsOwnPortOnlyWhereThatIsPublished() throws Exception {
    assertThat(redirect("http://lan/.cloudy/open?site=shop", LOGIN)).isEqualTo("http://lan:8080/");
    assertThat(redirect("http://vpn/.cloudy/open?site=shop", LOGIN)).isEqualTo("http://vpn:7502/");
  }

  @Test
  void anUnencryptedSignInGivesNoPassForAName() throws Exception {
    assertThat(
            get(HOME + "/.cloudy/enter?site=wiki", LOGIN, cookie(openAtHome("wiki", "maria")))
                .status())
        .isEqualTo(404);
  }

  @Test
  void aTileOffersNoSingleSignOnAtAnAddress() throws Exception {
    assertThat(get(HOME + Guard.APPS, LOGIN).content()).contains("shop<small>Separate account");
  }

  @Test
  void theStyleOfARefusalNeedsNoLogin() throws Exception {
    assertThat(get("https://wiki/.cloudy/style.css").type()).startsWith("text/css");
  }
}
