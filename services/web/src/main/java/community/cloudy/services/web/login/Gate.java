package community.cloudy.services.web.login;

import community.cloudy.services.spi.People;
import community.cloudy.services.spi.People.Visitor;
import community.cloudy.services.web.caddy.Guard;
import community.cloudy.services.web.caddy.Note;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import java.util.function.Function;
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

  private static final String FORM = "__Host-cloudy-form";
  private static final String SOON = "; Max-Age=600";
  private static final Pattern RANDOM = Pattern.compile("[A-Za-z0-9_-]{43}");
  private static final Pattern LOCAL = Pattern.compile("/[!-~&&[^\\\\]]{0,4000}");

  /** Of the threads that answer, one at least is left to judge requests while people log in. */
  private static final int LOGINS = 3;

  private final People people;
  private final RandomGenerator random;
  private final Seal seal;
  private final Codes codes;
  private final BiFunction<Asked, Places, Answer> openid;
  private final Semaphore logins = new Semaphore(LOGINS);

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
  }

  Answer answer(Asked asked, Places places) {
    Optional<Place> place = places.at(asked.host());
    if (asked.path().equals(Guard.ASK)) {
      return place
          .filter(site -> site.allowed().isPresent())
          .map(site -> judge(asked, site, places))
          // Caddy may go over to other names and rules a moment before they are known here.
          .orElseGet(() -> Pages.of(asked).says(503, "later"));
    } else if (asked.path().equals("/.cloudy/style.css")) {
      return Pages.style();
    } else if (place.isPresent()) {
      return atSite(asked, place.get(), places);
    } else if (places.bases().contains(asked.host())) {
      return asked.path().startsWith(Guard.OPENID)
          ? openid.apply(asked, places)
          : home(asked, places);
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
      return invite(asked, site, places);
    }
    Visitor who = visitor.get();
    if (!site.allowed().orElseThrow().admits(who)) {
      String other =
          places.url(site.base())
              + "/.cloudy/login?again=yes&to="
              + encoded(enter(asked, site, way(asked)));
      return Pages.of(asked).leads(403, other, "refused", who.login(), site.title());
    }
    Known known = new Known(who, site.base());
    return new Answer(Answer.PASSES, "", "", List.of())
        .with(Guard.USER, who.login())
        .with(Guard.NAME, who.name())
        .with(Guard.EMAIL, known.email())
        .with(Guard.GROUPS, String.join(",", known.groups()));
  }

  /** Leads who waits for a page to the login; what a script of a page asks for is refused. */
  private Answer invite(Asked asked, Place site, Places places) {
    if (!asked.isForPage()) {
      String again = places.url(site.host()) + "/";
      return Pages.of(asked).leads(401, again, "login.first", site.title());
    }
    String way = way(asked);
    return Answer.to(places.url(site.base()) + enter(asked, site, way)).setting(WAY, way, SOON);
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

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  private static String local(String path) {
    return LOCAL.matcher(path).matches() ? path : "/";
  }

  private Answer atSite(Asked asked, Place site, Places places) {
    return switch (asked.path()) {
      case "/.cloudy/in" -> arrive(asked, site, places);
      case "/.cloudy/logout" -> Answer.to(places.url(site.base()) + "/.cloudy/logout");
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
                Answer.to(to).setting(Note.COOKIE, seal.close(ticket.session(), site.host()), ""))
        .orElseGet(() -> Pages.of(asked).leads(400, to, "late"));
  }

  private Answer home(Asked asked, Places places) {
    return switch (asked.path()) {
      case "/.cloudy/enter" -> enter(asked, places);
      case "/.cloudy/login" -> asked.isPost() ? logIn(asked) : form(asked);
      case "/.cloudy/welcome" -> asked.isPost() ? welcome(asked) : invited(asked, "");
      case "/.cloudy/logout" -> logout(asked);
      default -> Pages.of(asked).says(404, "gone");
    };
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

  /** Leads on who is logged in already, unless they want to do so again. */
  private Answer form(Asked asked) {
    String to = target(asked);
    boolean isKnown = asked.cookie(People.COOKIE).flatMap(people::visitor).isPresent();
    return isKnown && asked.field("again").isEmpty() ? Answer.to(to) : form(asked, to, "");
  }

  /** Returns where a login leads: to a page of the door at this name, or to the dashboard. */
  private static String target(Asked asked) {
    String to = local(asked.field("to"));
    return to.startsWith(Guard.OWN) ? to : "/";
  }

  private Answer form(Asked asked, String to, String problem, Object... values) {
    String form = token(asked);
    return Pages.of(asked)
        .login(asked.host(), to, form, asked.field("login"), problem, values)
        .setting(FORM, form, "");
  }

  /** Other sites can make a browser send a form, but neither read nor set this cookie. */
  private String token(Asked asked) {
    return asked
        .cookie(FORM)
        .filter(known -> RANDOM.matcher(known).matches())
        .orElseGet(() -> Opaque.next(random));
  }

  private static boolean isOwnForm(Asked asked) {
    return asked.isPost()
        && asked.cookie(FORM).filter(known -> Opaque.same(known, asked.field("form"))).isPresent()
        && !asked.field("form").isEmpty();
  }

  /** Has somebody try to come in, unless the form is an old one or too many do so at once. */
  private Answer inTurn(Asked asked, Function<String, Answer> again, Supplier<Answer> entry) {
    if (!isOwnForm(asked)) {
      return again.apply("late");
    } else if (!logins.tryAcquire()) {
      return again.apply("unavailable");
    }
    try {
      return entry.get();
    } finally {
      logins.release();
    }
  }

  private Answer logIn(Asked asked) {
    String to = target(asked);
    return inTurn(asked, problem -> form(asked, to, problem), () -> enter(asked, to));
  }

  private Answer enter(Asked asked, String to) {
    People.Login came =
        people.enter(
            asked.field("login"),
            asked.field("password"),
            asked.from(),
            asked.cookie(People.COOKIE));
    if (came instanceof People.Entered in) {
      return Answer.to(to).setting(People.COOKIE, in.session(), "");
    } else if (came instanceof People.Unavailable none && none.delay().isPresent()) {
      return form(asked, to, "wait", none.delay().get().plusMillis(999).toSeconds());
    }
    return form(asked, to, came instanceof People.Refused ? "wrong" : "unavailable");
  }

  private Answer invited(Asked asked, String problem) {
    String form = token(asked);
    return Pages.of(asked)
        .invited(
            asked.host(), target(asked), form, asked.field("code"), asked.field("login"), problem)
        .setting(FORM, form, "");
  }

  private Answer welcome(Asked asked) {
    return inTurn(asked, problem -> invited(asked, problem), () -> accept(asked));
  }

  private Answer accept(Asked asked) {
    People.Login came =
        people.welcome(
            asked.field("code"),
            asked.field("login").strip().toLowerCase(Locale.ROOT),
            asked.field("password"),
            asked.from());
    if (came instanceof People.Entered in) {
      asked.cookie(People.COOKIE).ifPresent(people::leave);
      return Answer.to(target(asked)).setting(People.COOKIE, in.session(), "");
    }
    return invited(
        asked,
        came instanceof People.Unwelcome no
            ? no.part().name().toLowerCase(Locale.ROOT)
            : "unavailable");
  }

  private Answer logout(Asked asked) {
    boolean isKnown = asked.cookie(People.COOKIE).flatMap(people::visitor).isPresent();
    if (isKnown && !isOwnForm(asked)) {
      String form = token(asked);
      return Pages.of(asked).logout(asked.host(), form).setting(FORM, form, "");
    }
    asked.cookie(People.COOKIE).ifPresent(people::leave);
    return Pages.of(asked).leads(200, "/.cloudy/login", "out").taking(People.COOKIE);
  }
}
