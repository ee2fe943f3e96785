package community.cloudy.services.web.login;

import community.cloudy.services.spi.People;
import community.cloudy.services.spi.People.Visitor;
import community.cloudy.services.web.caddy.Guard;
import community.cloudy.services.web.caddy.Home;
import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;

/**
 * The login in front of sites on the home network. People log in at the HTTP port, whose pages no
 * app can script, and one cookie then serves all ports. Thread-safe.
 */
final class HomeGate {
  private final People people;
  private final DeviceCookies cookies;
  private final Forms forms;
  private final Set<String> refusedForms = ConcurrentHashMap.newKeySet();

  HomeGate(People people, RandomGenerator random, Seal seal) {
    this.people = people;
    cookies = new DeviceCookies(seal);
    forms = new Forms(people, random, cookies, Home.APPS);
  }

  /**
   * Returns the link by which one device opens a site in a session that it has at the dashboard.
   */
  String link(HomePlaces places, String id, String session, InetAddress device) {
    return places.origin()
        + opening(id, "/")
        + "&pass="
        + cookies.close(People.COOKIE, session, device);
  }

  private static String opening(String id, String path) {
    return Home.OPEN + "?site=" + Gate.encoded(id) + "&path=" + Gate.encoded(Gate.local(path));
  }

  Answer answer(Asked asked, HomePlaces places) {
    String id = asked.header(Guard.HOME);
    if (asked.path().equals(Guard.ASK)) {
      return places
          .site(id)
          .filter(site -> site.allowed().isPresent())
          .map(site -> judge(asked, id, site, places))
          .orElseGet(() -> Pages.of(asked).says(503, "later"));
    }
    return Pages.asset(asked.path())
        .orElseGet(() -> id.equals(Home.LOGIN) ? page(asked, places) : atSite(asked, id, places));
  }

  /** Returns the sites at which somebody who may use them sent a form that was refused. */
  Set<String> refusedForms() {
    return Set.copyOf(refusedForms);
  }

  private Answer atSite(Asked asked, String id, HomePlaces places) {
    if (asked.path().equals(Home.NO_ORIGIN) && asked.header("Origin").equals("null")) {
      places
          .site(id)
          .filter(site -> visitor(asked).filter(site::admits).isPresent())
          .ifPresent(site -> refusedForms.add(id));
      return Pages.of(asked).says(403, "origin");
    }
    return asked.path().equals("/.cloudy/logout")
        ? Answer.to(places.origin() + asked.path())
        : Pages.of(asked).says(404, "gone");
  }

  private Answer page(Asked asked, HomePlaces places) {
    return switch (asked.path()) {
      case Home.APPS -> apps(asked, places);
      case Home.OPEN -> open(asked, places);
      default -> forms.answer(asked);
    };
  }

  private Optional<Visitor> visitor(Asked asked) {
    return cookies.get(asked, People.COOKIE).flatMap(people::visitor);
  }

  private Answer judge(Asked asked, String id, Place site, HomePlaces places) {
    String login =
        places.origin()
            + "/.cloudy/login?to="
            + Gate.encoded(opening(id, asked.header("X-Forwarded-Uri")));
    return visitor(asked)
        .map(who -> Gate.verdict(people, asked, who, site, () -> login + "&again=yes"))
        .or(() -> Gate.device(people, asked, site))
        .orElseGet(
            () ->
                asked.isForPage()
                    ? Answer.to(login)
                    : Gate.challenging(
                        asked, Pages.of(asked).leads(401, login, "login.first", site.title())));
  }

  private Answer open(Asked asked, HomePlaces places) {
    Optional<Place> site = places.site(asked.field("site"));
    if (site.isEmpty()) {
      return Pages.of(asked).leads(404, Home.APPS, "absent");
    }
    Optional<String> handed =
        cookies
            .open(asked, People.COOKIE, asked.field("pass"))
            .filter(session -> people.visitor(session).isPresent());
    if (site.get().allowed().isEmpty()) {
      // Nobody is asked about a public site.
      handed.flatMap(people::visitor).or(() -> visitor(asked)).ifPresent(people::openedApp);
    }
    Answer on = Answer.to(site.get().host() + Gate.local(asked.field("path")));
    return handed.map(session -> cookies.set(asked, on, People.COOKIE, session)).orElse(on);
  }

  private Answer apps(Asked asked, HomePlaces places) {
    Optional<Visitor> who = visitor(asked);
    Map<String, String> links = new LinkedHashMap<>();
    places
        .sites()
        .forEach(
            (id, site) -> {
              if (site.allowed().isEmpty() || who.filter(site::admits).isPresent()) {
                links.put(opening(id, "/"), site.title());
              }
            });
    return Pages.of(asked).apps(links, who.map(Visitor::login));
  }
}
