package community.cloudy.services.web.login;

import community.cloudy.services.spi.People;
import community.cloudy.services.spi.People.Visitor;
import community.cloudy.services.web.caddy.Guard;
import community.cloudy.services.web.caddy.Home;
import community.cloudy.services.web.caddy.Note;
import java.net.InetAddress;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/**
 * Decides who passes the door, and shows the way in and out.
 *
 * <p>People log in at the node's own name. The cookie of that session is seen by no site. A site's
 * name has a pass of its own: a browser gets it for a code that is good once, for that name, and in
 * the browser that began there. Without HTTPS, people log in at the HTTP port of any of the node's
 * hosts, and that cookie serves all its ports. Thread-safe.
 */
final class Gate {
  /** What the door takes out of a request before a site gets it begins with {@code __Host-}. */
  private static final String WAY = "__Host-cloudy-way";

  private static final String OPEN = Guard.OWN + "open";

  private static final String SOON = "; Max-Age=600";
  static final Pattern RANDOM = Pattern.compile("[A-Za-z0-9_-]{43}");
  private static final Pattern LOCAL = Pattern.compile("/[!-~&&[^\\\\]]{0,4000}");

  private final People people;
  private final RandomGenerator random;
  private final Seal seal;
  private final Codes codes;
  private final BiFunction<Asked, Places, Answer> openid;
  private final Browsers browsers;
  private final FamilyPage family;
  private final Set<String> refusedForms = ConcurrentHashMap.newKeySet();

  Gate(
      People people,
      RandomGenerator random,
      InstantSource clock,
      Seal seal,
      BiFunction<Asked, Places, Answer> openid,
      FamilyPage family) {
    this.family = family;
    this.people = people;
    this.random = random;
    this.seal = seal;
    this.openid = openid;
    codes = new Codes(clock, random);
    browsers = new Browsers(people, new Cookies(seal), random);
  }

  Answer answer(Asked asked, Places places) {
    Origin at = Origin.of(asked, places);
    Optional<Place> place = at.site();
    if (asked.path().equals(Guard.STRIP)) {
      return stripped(asked);
    } else if (asked.path().equals(Guard.ASK)) {
      return place
          .filter(site -> site.allowed().isPresent())
          .map(site -> judge(asked, site, at))
          // Caddy may go over to other names and rules a moment before they are known here.
          .orElseGet(() -> Pages.of(asked).says(503, "later"));
    }
    Optional<Answer> asset = Pages.asset(asked.path());
    if (asset.isPresent()) {
      return asset.get();
    } else if (place.isPresent()) {
      return atSite(asked, place.get(), at);
    } else if (asked.path().startsWith(Guard.OPENID) && !at.isHome() && !at.isOutside()) {
      // An app's issuer may have a name that the node no longer has.
      return openid.apply(asked, places);
    }
    return at.isLogin() ? atLogin(asked, at) : Pages.of(asked).says(404, "gone");
  }

  /** Returns the link by which one device opens a site in its session at the dashboard, once. */
  String link(Origin at, String id, String session, InetAddress device) {
    return at.url()
        + opening(id, "/")
        + "&pass="
        + codes.make(session, at.host(), device.getHostAddress());
  }

  static String opening(String id, String path) {
    return OPEN + "?site=" + encoded(id) + "&path=" + encoded(local(path));
  }

  /** Returns the sites at which somebody who may use them sent a form that was refused. */
  Set<String> refusedForms() {
    return Set.copyOf(refusedForms);
  }

  private Optional<Visitor> visitor(Asked asked, Place site) {
    return asked.isHome()
        ? browsers.visitor(asked)
        : asked
            .cookie(Note.COOKIE)
            .flatMap(pass -> seal.open(pass, site.host()))
            .flatMap(people::visitor);
  }

  private Answer judge(Asked asked, Place site, Origin at) {
    Optional<Visitor> visitor = visitor(asked, site);
    if (visitor.isEmpty()) {
      return device(asked, site).orElseGet(() -> invite(asked, site, at));
    }
    Visitor who = visitor.get();
    if (!site.admits(who)) {
      String other =
          at.login().orElse(at.url())
              + "/.cloudy/login?again=yes&to="
              + encoded(wayBack(asked, site, way(asked)));
      return Pages.of(asked).leads(403, other, "refused", who.login(), site.title());
    }
    people.openedApp(who);
    return AppSessions.switchStorage(
            asked, who, site, at.url() + local(asked.header("X-Forwarded-Uri")))
        .orElseGet(() -> passing(Answer.PASSES, who, site));
  }

  /** No note is left of a device: it is asked about each time, and so is out at once. */
  private Optional<Answer> device(Asked asked, Place site) {
    return DevicePassword.of(asked).flatMap(sent -> device(asked, site, sent));
  }

  private Optional<Answer> device(Asked asked, Place site, DevicePassword sent) {
    return people
        .device(sent.password())
        .map(
            who ->
                site.admits(who)
                    ? passing(sent.status(), who, site).with(Guard.FOR_APP, sent.forApp())
                    : Pages.of(asked).says(403, "refused", who.login(), site.title()));
  }

  private Answer stripped(Asked asked) {
    return DevicePassword.ofBasic(asked)
        .filter(sent -> people.device(sent.password()).isPresent())
        .map(
            sent -> new Answer(sent.status(), "", "", List.of()).with(Guard.FOR_APP, sent.forApp()))
        .orElseGet(() -> new Answer(Guard.AS_IT_IS, "", "", List.of()));
  }

  private static Answer passing(int status, Visitor who, Place site) {
    Known known = new Known(who, site.base());
    return new Answer(status, "", "", List.of())
        .with(Guard.COOKIE_OWNER, AppSessions.owner(who))
        .with(Guard.USER, who.login())
        .with(Guard.NAME, who.name())
        .with(Guard.EMAIL, known.email())
        .with(Guard.GROUPS, String.join(",", known.groups()));
  }

  /** Leads who waits for a page to the login; what a script of a page asks for is refused. */
  private Answer invite(Asked asked, Place site, Origin at) {
    Optional<String> login = at.login();
    if (login.isEmpty()) {
      return challenging(asked, Pages.of(asked).says(401, "devices", site.title()));
    } else if (!asked.isForPage()) {
      return challenging(
          asked,
          Pages.of(asked)
              .leads(
                  401, at.url() + "/", "login.first", site.title(), at.url() + ConnectPage.PATH));
    }
    String way = way(asked);
    String back = wayBack(asked, site, way);
    return at.isHome()
        ? Answer.to(login.get() + "/.cloudy/login?to=" + encoded(back))
        : Answer.to(login.get() + back).setting(WAY, way, SOON);
  }

  /**
   * Asks a program for a device password. A browser would open a dialog over the page whose script
   * has asked; without HTTPS, only the Referer gives it away.
   */
  private static Answer challenging(Asked asked, Answer refusal) {
    boolean isBrowser =
        !asked.header("Sec-Fetch-Mode").isEmpty()
            || (asked.isHome() && !asked.header("Referer").isEmpty());
    return isBrowser
        ? refusal
        : refusal.with("WWW-Authenticate", "Basic realm=\"Cloudy\", charset=\"UTF-8\"");
  }

  /** Several pages may be on their way at once: what the browser has goes on. */
  private String way(Asked asked) {
    return asked
        .cookie(WAY)
        .filter(known -> RANDOM.matcher(known).matches())
        .orElseGet(() -> Opaque.next(random));
  }

  /** Returns the path at the login that leads back to what was asked for. */
  private static String wayBack(Asked asked, Place site, String way) {
    String path = local(asked.header("X-Forwarded-Uri"));
    return asked.isHome()
        ? opening(site.id(), path)
        : "/.cloudy/enter?site=%s&way=%s&path=%s"
            .formatted(site.host(), Opaque.hash(way), encoded(path));
  }

  static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  static String local(String path) {
    return LOCAL.matcher(path).matches() ? path : "/";
  }

  private Answer atSite(Asked asked, Place site, Origin at) {
    String login = at.login().orElse(at.places().url(site.base()));
    return switch (asked.path()) {
      case "/.cloudy/in" -> arrive(asked, site, at);
      case "/.cloudy/logout", Guard.APPS -> Answer.to(login + asked.path());
      case ConnectPage.PATH -> Answer.to(login + ConnectPage.of(site));
      case Home.NO_ORIGIN -> refuseForm(asked, site);
      case Home.NO_SSO ->
          Pages.of(asked).leads(409, at.places().url(site.host()) + "/", "sso", site.host());
      default -> Pages.of(asked).says(404, "gone");
    };
  }

  private Answer refuseForm(Asked asked, Place site) {
    if (asked.isHome()
        && asked.header("Origin").equals("null")
        && visitor(asked, site).filter(site::admits).isPresent()) {
      refusedForms.add(site.id());
    }
    return Pages.of(asked).says(403, "origin");
  }

  private Answer arrive(Asked asked, Place site, Origin at) {
    String to = at.url() + local(asked.field("path"));
    Optional<String> session =
        codes.take(asked.field("code"), at.host(), Opaque.hash(asked.cookie(WAY).orElse("")));
    return session
        .flatMap(people::visitor)
        .map(
            who ->
                AppSessions.withoutOthersCookies(
                    asked,
                    who,
                    Answer.to(to)
                        .setting(Note.COOKIE, seal.close(session.orElseThrow(), site.host()), "")))
        .orElseGet(() -> Pages.of(asked).leads(400, to, "late"));
  }

  private Answer atLogin(Asked asked, Origin at) {
    Optional<String> handed =
        codes
            .take(asked.field("pass"), at.host(), asked.from())
            .filter(it -> people.visitor(it).isPresent());
    if (handed.isPresent()) {
      return handOver(asked, handed.get());
    }
    return switch (asked.path()) {
      case "/.cloudy/enter" -> enter(asked, at.places());
      case OPEN -> open(asked, at);

      case Guard.APPS -> family.answer(asked, at, browsers.visitor(asked));
      case ConnectPage.PATH -> new ConnectPage(browsers, family.tiles()).answer(asked, at);
      case AccountPage.PATH -> new AccountPage(browsers).answer(asked, at);
      default -> new Forms(browsers, family.box().apply(at)).answer(asked);
    };
  }

  /** The browser keeps a session of the same person, which may be remembered; another's ends. */
  private Answer handOver(Asked asked, String session) {
    Answer again = Answer.to(asked.exchange().target().replaceFirst("[?&]pass=[^&]*$", ""));
    if (browsers
        .visitor(asked)
        .map(Visitor::login)
        .equals(people.visitor(session).map(Visitor::login))) {
      return again;
    }
    browsers.session(asked).ifPresent(people::leave);
    return browsers.signIn(asked, session, again);
  }

  private Answer open(Asked asked, Origin at) {
    Optional<Places.App> app = at.places().app(asked.field("site"));
    Optional<String> url = app.flatMap(at::urlOf);
    if (url.isEmpty()) {
      return Pages.of(asked).leads(404, Guard.APPS, "absent");
    }
    if (!at.asksLogin(app.orElseThrow().place())) {
      // The proxy asks nothing about that site.
      browsers.visitor(asked).ifPresent(people::openedApp);
    }
    return Answer.to(url.get() + local(asked.field("path")));
  }

  private Answer enter(Asked asked, Places places) {
    Optional<Place> site = places.at(asked.field("site")).filter(one -> one.allowed().isPresent());
    // A cookie that has travelled unencrypted gives no pass for a name.
    if (site.isEmpty() || asked.isHome()) {
      return Pages.of(asked).says(404, "gone");
    }
    Optional<String> session = browsers.session(asked).filter(id -> people.visitor(id).isPresent());
    if (session.isEmpty()) {
      return Answer.to("/.cloudy/login?to=" + encoded(asked.exchange().target()));
    }
    String host = site.get().host();
    String code = codes.make(session.get(), host, asked.field("way"));
    String path = encoded(local(asked.field("path")));
    return Answer.to(places.url(host) + "/.cloudy/in?code=" + code + "&path=" + path);
  }
}
