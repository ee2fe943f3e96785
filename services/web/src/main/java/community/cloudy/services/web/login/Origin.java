package community.cloudy.services.web.login;

import community.cloudy.services.spi.People.Visitor;
import community.cloudy.services.web.caddy.Guard;
import community.cloudy.services.web.caddy.Home;
import community.cloudy.services.web.caddy.HomeNetwork;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The host by which a visitor has come, and where the node's sites are for them.
 *
 * @param homePort the value of {@link Guard#HOME}; empty under HTTPS
 */
record Origin(Places places, String host, String homePort) {
  static Origin of(Asked asked, Places places) {
    return new Origin(places, asked.host(), asked.header(Guard.HOME));
  }

  boolean isHome() {
    return !homePort.isEmpty();
  }

  /** Tells whether the visitor comes from the Internet. */
  boolean isOutside() {
    return !isHome() && places.outside().contains(host);
  }

  /** Returns the site that is served here. */
  Optional<Place> site() {
    return isHome() ? places.app(homePort).map(Places.App::place) : places.at(host);
  }

  /** Tells whether people log in here: never at an origin that an app can script. */
  boolean isLogin() {
    return isHome()
        ? homePort.equals(Home.LOGIN)
        : site().isEmpty() && (places.bases().contains(host) || isOutside());
  }

  /** Returns the origin at which this visitor logs in; from the Internet there may be none. */
  Optional<String> login() {
    return isHome()
        ? Optional.of(HomeNetwork.origin(host, places.httpPort()))
        : site().map(Place::login).orElse(Optional.of(host)).map(places::url);
  }

  /** Returns this origin. */
  String url() {
    return isHome() ? homeUrl(homePort).or(this::login).orElseThrow() : places.url(host);
  }

  /** Returns, at a login, the origin of a site; empty if this visitor has no way to it. */
  Optional<String> urlOf(Places.App app) {
    String id = app.place().id();
    if (isDirect(app)) {
      return Optional.of(
          app.site().at().scheme().replace("tcp", "http")
              + "://"
              + host
              + ":"
              + app.site().at().port());
    } else if (isHome()) {
      return homeUrl(id);
    }
    Stream<String> names =
        isOutside()
            ? places.outside().stream().sorted()
            : Stream.of(app.site().labels().get(0) + "." + host);
    return names
        .filter(it -> places.at(it).filter(site -> site.id().equals(id)).isPresent())
        .findFirst()
        .map(places::url);
  }

  /** Tells whether a public site's own port is open at this host. */
  boolean isDirect(Places.App app) {
    return isHome()
        && app.site().at().host().equals(host)
        && places.home().filter(it -> it.direct().contains(app.place().id())).isPresent();
  }

  /** Tells whether the node's login stands before a site, for this visitor. */
  boolean asksLogin(Place site) {
    return site.allowed().isPresent()
        && !(isHome() && places.home().filter(it -> it.ownLogin().contains(site.id())).isPresent());
  }

  /** Returns, at a login, the sites that are shown to somebody, by title. */
  List<Places.App> appsOf(Optional<Visitor> who) {
    return places.apps().values().stream()
        .filter(app -> urlOf(app).isPresent())
        .filter(
            app -> app.place().allowed().isEmpty() || who.filter(app.place()::admits).isPresent())
        .sorted(Comparator.comparing(app -> app.place().title(), String.CASE_INSENSITIVE_ORDER))
        .toList();
  }

  private Optional<String> homeUrl(String id) {
    return places.home().map(it -> it.ports().get(id)).map(port -> HomeNetwork.origin(host, port));
  }
}
