package community.cloudy.services.web.login;

import community.cloudy.services.spi.People;
import community.cloudy.services.spi.People.Visitor;
import community.cloudy.services.web.caddy.Guard;
import community.cloudy.services.web.caddy.Note;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/**
 * Decides who passes the door, and shows the way in and out.
 *
 * <p>People log in at the node's own name. The cookie of that session is seen by no site. A site's
 * name has a pass of its own: a browser gets it for a code that is good once, for that name, and in
 * the browser that began there. Thread-safe.
 */
final class Gate {
  /** What the door takes out of a request before a site gets it begins with {@code __Host-}. */
  private static final String WAY = "__Host-cloudy-way";

  /** Says who got a site's other cookies, and lasts as long as browsers keep any: 400 days. */
  private static final String OWNER = "__Host-cloudy-owner";

  private static final String LONGEST = "; Max-Age=34560000";

  /** All must fit into the headers of one answer. */
  private static final int MAX_DELETED = 50;

  private static final String SOON = "; Max-Age=600";
  static final Pattern RANDOM = Pattern.compile("[A-Za-z0-9_-]{43}");
  private static final Pattern LOCAL = Pattern.compile("/[!-~&&[^\\\\]]{0,4000}");

  private final People people;
  private final RandomGenerator random;
  private final Seal seal;
  private final Codes codes;
  private final BiFunction<Asked, Places, Answer> openid;
  private final Forms forms;

  Gate(
      People people,
      RandomGenerator random,
      InstantSource clock,
      Seal seal,
      BiFunction<Asked, Places, Answer> openid) {
    this.people = people;
    this.random = random;
    this.seal = seal;
    this.openid = openid;
    codes = new Codes(clock, random);
    forms = new Forms(people, random, Cookies.SECURE, "/");
  }

  Answer answer(Asked asked, Places places) {
    Optional<Place> place = places.at(asked.host());
    if (asked.path().equals(Guard.ASK)) {
      return place
          .filter(site -> site.allowed().isPresent())
          .map(site -> judge(asked, site, places))
          // Caddy may go over to other names and rules a moment before they are known here.
          .orElseGet(() -> Pages.of(asked).says(503, "later"));
    }
    Optional<Answer> asset = Pages.asset(asked.path());
    if (asset.isPresent()) {
      return asset.get();
    } else if (place.isPresent()) {
      return atSite(asked, place.get(), places);
    } else if (places.bases().contains(asked.host())) {
      return asked.path().startsWith(Guard.OPENID)
          ? openid.apply(asked, places)
          : home(asked, places);
    } else if (places.outside().contains(asked.host())) {
      return home(asked, places);
    } else if (asked.path().startsWith(Guard.OPENID)) {
      // An app's issuer may have a name that the node no longer has.
      return openid.apply(asked, places);
    }
    return Pages.of(asked).says(404, "gone");
  }

  private Answer judge(Asked asked, Place site, Places places) {
    Optional<Visitor> visitor =
        asked
            .cookie(Note.COOKIE)
            .flatMap(pass -> seal.open(pass, site.host()))
            .flatMap(people::visitor);
    if (visitor.isEmpty()) {
      return device(people, asked, site).orElseGet(() -> invite(asked, site, places));
    }
    Supplier<String> other =
        () ->
            places.url(site.login().orElse(site.host()))
                + "/.cloudy/login?again=yes&to="
                + encoded(enter(asked, site, way(asked)));
    return verdict(people, asked, visitor.get(), site, other);
  }

  /** Lets somebody pass, or offers the link {@code other} to a login with another account. */
  static Answer verdict(
      People people, Asked asked, Visitor who, Place site, Supplier<String> other) {
    if (!site.admits(who)) {
      return Pages.of(asked).leads(403, other.get(), "refused", who.login(), site.title());
    }
    people.openedApp(who);
    return passing(Answer.PASSES, who, site);
  }

  /** No note is left of a device: it is asked about each time, and so is out at once. */
  static Optional<Answer> device(People people, Asked asked, Place site) {
    return DevicePassword.of(asked).flatMap(sent -> device(people, asked, site, sent));
  }

  private static Optional<Answer> device(
      People people, Asked asked, Place site, DevicePassword sent) {
    return people
        .device(sent.password())
        .map(
            who ->
                site.admits(who)
                    ? passing(sent.status(), who, site).with(Guard.FOR_APP, sent.forApp())
                    : Pages.of(asked).says(403, "refused", who.login(), site.title()));
  }

  private static Answer passing(int status, Visitor who, Place site) {
    Known known = new Known(who, site.base());
    return new Answer(status, "", "", List.of())
        .with(Guard.COOKIE_OWNER, cookieOwner(who))
        .with(Guard.USER, who.login())
        .with(Guard.NAME, who.name())
        .with(Guard.EMAIL, known.email())
        .with(Guard.GROUPS, String.join(",", known.groups()));
  }

  /** A login is never reused, but may have characters that a cookie cannot. */
  private static String cookieOwner(Visitor who) {
    return Opaque.hash(who.login()).substring(0, 16);
  }

  /** Leads who waits for a page to the login; what a script of a page asks for is refused. */
  private Answer invite(Asked asked, Place site, Places places) {
    if (!asked.isForPage() || site.login().isEmpty()) {
      Answer first =
          site.login().isEmpty()
              ? Pages.of(asked).says(401, "devices", site.title())
              : Pages.of(asked)
                  .leads(401, places.url(site.host()) + "/", "login.first", site.title());
      return challenging(asked, first);
    }
    String way = way(asked);
    return Answer.to(places.url(site.login().get()) + enter(asked, site, way))
        .setting(WAY, way, SOON);
  }

  /**
   * Asks a program for a device password. A browser would open a dialog over the page whose script
   * has asked; without HTTPS, only the Referer gives it away.
   */
  static Answer challenging(Asked asked, Answer refusal) {
    boolean isBrowser =
        !asked.header("Sec-Fetch-Mode").isEmpty()
            || (!asked.header(Guard.HOME).isEmpty() && !asked.header("Referer").isEmpty());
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

  private static String enter(Asked asked, Place site, String way) {
    return "/.cloudy/enter?site=%s&way=%s&path=%s"
        .formatted(site.host(), Opaque.hash(way), encoded(local(asked.header("X-Forwarded-Uri"))));
  }

  static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  static String local(String path) {
    return LOCAL.matcher(path).matches() ? path : "/";
  }

  private Answer atSite(Asked asked, Place site, Places places) {
    return switch (asked.path()) {
      case "/.cloudy/in" -> arrive(asked, site, places);
      case "/.cloudy/logout" ->
          Answer.to(places.url(site.login().orElse(site.base())) + "/.cloudy/logout");
      default -> Pages.of(asked).says(404, "gone");
    };
  }

  private Answer arrive(Asked asked, Place site, Places places) {
    String way = Opaque.hash(asked.cookie(WAY).orElse(""));
    String to = places.url(site.host()) + local(asked.field("path"));
    return codes
        .take(asked.field("code"))
        .filter(ticket -> ticket.host().equals(site.host()) && Opaque.same(ticket.way(), way))
        .map(
            ticket ->
                withoutOthersCookies(
                    asked,
                    ticket.session(),
                    Answer.to(to)
                        .setting(Note.COOKIE, seal.close(ticket.session(), site.host()), "")))
        .orElseGet(() -> Pages.of(asked).leads(400, to, "late"));
  }

  /**
   * Deletes the cookies that another account has left at a site's name, such as its app session.
   */
  private Answer withoutOthersCookies(Asked asked, String session, Answer arrival) {
    String owner = people.visitor(session).map(Gate::cookieOwner).orElse("nobody");
    Answer answer = arrival;
    if (!asked.cookie(OWNER).orElse(owner).equals(owner)) {
      for (String name :
          asked
              .cookieNames()
              .filter(it -> !it.startsWith(People.COOKIE))
              .limit(MAX_DELETED)
              .toList()) {
        answer = answer.taking(name);
      }
    }
    return answer.setting(OWNER, owner, LONGEST);
  }

  private Answer home(Asked asked, Places places) {
    return asked.path().equals("/.cloudy/enter") ? enter(asked, places) : forms.answer(asked);
  }

  private Answer enter(Asked asked, Places places) {
    Optional<Place> site = places.at(asked.field("site")).filter(one -> one.allowed().isPresent());
    if (site.isEmpty()) {
      return Pages.of(asked).says(404, "gone");
    }
    Optional<String> session =
        asked.cookie(People.COOKIE).filter(id -> people.visitor(id).isPresent());
    if (session.isEmpty()) {
      return Answer.to("/.cloudy/login?to=" + encoded(asked.exchange().target()));
    }
    String host = site.get().host();
    String code = codes.make(session.get(), host, asked.field("way"));
    String path = encoded(local(asked.field("path")));
    return Answer.to(places.url(host) + "/.cloudy/in?code=" + code + "&path=" + path);
  }
}
