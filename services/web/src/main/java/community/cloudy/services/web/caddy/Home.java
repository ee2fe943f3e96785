package community.cloudy.services.web.caddy;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.settings.Network;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Sites that open at the node's address on the home network, each at a port of its own. Browsers
 * keep pages of different ports apart, but not their cookies, so the proxy does that.
 *
 * @param ports by site id, also of sites that have no container now
 * @param byId the sites that have one
 * @param nullOrigin the ids of sites that get requests whose origin is hidden
 * @param pass the value of {@link MaintenancePage#PASS} with which the node checks them itself
 * @param direct the ids of public sites whose own port is open at one address of the node
 * @param ownLogin the ids of private sites that open here without the node's login
 */
public record Home(
    HomeNetwork network,
    SortedMap<String, Integer> ports,
    Map<String, Site> byId,
    List<String> nullOrigin,
    String pass,
    Set<String> direct,
    Set<String> ownLogin) {
  /** Explains, at a site's port, that its single sign-on needs its name. */
  public static final String NO_SSO = Guard.OWN + "no-sso";

  /** Answers, at a site's port, a request whose origin is hidden. */
  public static final String NO_ORIGIN = Guard.OWN + "no-origin";

  /** The value of {@link Guard#HOME} for the HTTP port, where people log in; no site's id. */
  public static final String LOGIN = "*";

  private static final String AWAY =
      """
      Només s'obre des de la xarxa de casa d'aquest equip.
      Solo se abre desde la red de casa de este equipo.
      This opens only on this box's home network.

      La vostra adreça és / Su dirección es / Your address is {http.request.remote.host}

      Qui porta l'equip la pot afegir a «Més xarxes de casa».
      Quien lleva el equipo puede añadirla a «Más redes de casa».
      The box's owner can add it under "More home networks".
      (services.web.home.extra_networks)
      """;
  private static final String FOREIGN =
      """
      Això ve de la pàgina d'una altra aplicació.
      Esto viene de la página de otra aplicación.
      This came from another app's page.
      """;

  /** Returns the origin of a site. */
  public Optional<String> origin(String id) {
    return Optional.ofNullable(ports.get(id)).map(network::origin);
  }

  private static ObjectNode from(Stream<String> ranges) {
    ObjectNode match = Json.object();
    Json.texts(match.putObject("remote_ip"), "ranges", ranges.toList());
    return match;
  }

  private ObjectNode inside() {
    ObjectNode match = from(network.networks().stream().map(Network::cidr));
    if (!network.except().isEmpty()) {
      match.setAll(Json.not(from(network.except().stream().map(Network::cidr))));
    }
    return match;
  }

  /** Caddy compares a host without its brackets. */
  private ObjectNode atAddress(ObjectNode match) {
    return Json.texts(
        match, "host", network.hosts().stream().map(it -> it.replaceAll("[\\[\\]]", "")).toList());
  }

  /** Returns the routes of the HTTP port: the login, which no app shares an origin with. */
  List<ObjectNode> login(Guard guard) {
    ObjectNode others = Json.texts(Json.object(), "path", List.of(Guard.OWN + "visit"));
    ObjectNode pages = Json.texts(atAddress(Json.not(others)), "path", List.of(Guard.OWN + "*"));
    ObjectNode proxy = guard.atHome(LOGIN).proxy();
    // With the login's usual policy, its own forms would hide their origin.
    response(proxy).putObject("set").putArray("Referrer-Policy").add("same-origin");
    ObjectNode top = Json.texts(atAddress(inside()), "path", List.of("/"));
    Json.texts(top.putObject("vars"), "{http.request.uri}", List.of("/"));
    return List.of(
        Json.route(
            List.of(pages),
            Json.all(
                Json.route(List.of(Json.not(inside())), Json.text(403, AWAY)),
                foreign(),
                Json.route(List.of(withoutOrigin()), Json.text(403, FOREIGN)),
                Json.route(List.of(), proxy))),
        Json.route(List.of(top), Json.to(Guard.APPS)));
  }

  /** Returns the routes that come before a site's own at its port. */
  List<ObjectNode> entrance(Guard guard, String id, int port) {
    ObjectNode check = from(Stream.of("127.0.0.0/8", "::1", network.address().getHostAddress()));
    Json.texts(check.putObject("header"), MaintenancePage.PASS, List.of(pass));
    ObjectNode away = Json.not(inside());
    away.withArrayProperty("not").add(check);
    List<ObjectNode> routes = new ArrayList<>();
    routes.add(Json.route(List.of(away), Json.text(403, AWAY)));
    for (Network range : network.networks()) {
      ObjectNode unknownHost =
          from(Stream.of(range.cidr())).setAll(Json.not(atAddress(Json.object())));
      routes.add(
          Json.route(
              List.of(unknownHost),
              Json.to(HomeNetwork.origin(network.hostIn(range), port) + "{http.request.uri}")));
    }
    routes.add(foreign());
    if (!nullOrigin.contains(id) && !ownLogin.contains(id)) {
      ObjectNode refusal = guard.atHome(id).proxy();
      refusal.putObject("rewrite").put("method", "GET").put("uri", NO_ORIGIN);
      routes.add(Json.route(List.of(withoutOrigin()), refusal));
    }
    routes.add(Guard.deviceInPath());
    routes.add(
        Json.route(
            List.of(Json.texts(Json.object(), "path", List.of(Guard.OWN + "*"))),
            guard.atHome(id).proxy()));
    return routes;
  }

  /**
   * Refuses what a page at another port has the browser send: that has all cookies, whatever their
   * SameSite. Without HTTPS there is no Sec-Fetch-Site.
   */
  private ObjectNode foreign() {
    ObjectNode own = Json.object();
    Json.texts(own.putObject("header"), "Origin", List.of("http://{http.request.hostport}"));
    ObjectNode match = Json.not(own);
    match
        .putObject("header_regexp")
        .putObject("Origin")
        .put("pattern", "^https?://" + Json.anyOf(network.hosts()) + "(?::[0-9]+)?$");
    return Json.route(List.of(match), Json.text(403, FOREIGN));
  }

  /** Any page can hide its origin, and some apps' own pages do. */
  private static ObjectNode withoutOrigin() {
    ObjectNode match = Json.object();
    Json.texts(match.putObject("header"), "Origin", List.of("null"));
    return match;
  }

  /** Changes a site's proxy so that it gets no session but its own, and no other page reads it. */
  ObjectNode isolated(ObjectNode proxy, String id, int port, boolean hasLogin) {
    AppCookies.byPort(proxy, port, hasLogin);
    ObjectNode response = response(proxy);
    Json.replace(response.withArray("/replace/Referrer-Policy"), "no-referrer\\s*$", "same-origin");
    // A television's app is a page without an origin, which shows the site in a frame.
    if (!ownLogin.contains(id)) {
      response.putObject("set").putArray("Cross-Origin-Resource-Policy").add("same-origin");
      response.putObject("add").putArray("Content-Security-Policy").add("frame-ancestors 'self'");
    }
    return Json.all(Json.route(List.of(), revalidated(), proxy));
  }

  /**
   * Has an app's redirects to its other origins keep the visitor's. One to the very page that was
   * asked for stays, because it would loop. Caddy fills in placeholders only in plain searches, so
   * blanks delimit the path for that comparison.
   *
   * @param named the site's origins with HTTPS
   * @param logins those of the node
   */
  void keepHost(ObjectNode proxy, int port, List<String> named, List<String> logins) {
    ArrayNode steps = response(proxy).withArray("/replace/Location");
    List<String> origins = Stream.concat(named.stream(), Stream.of(network.origin(port))).toList();
    Json.replace(steps, "^(" + Json.anyOf(origins) + ")(/\\S*)$", "$1 {http.request.method}$2 ");
    steps.addObject().put("search", " GET{http.request.uri} ").put("replace", "{http.request.uri}");
    Json.replace(steps, "^\\S+ [^/ ]+(/\\S*) $", "http://{http.request.hostport}$1");
    Json.replace(
        steps, "^" + Json.anyOf(logins) + Pattern.quote(Guard.OPENID) + "authorize.*", NO_SSO);
  }

  /** A browser would otherwise guess how long to keep a page, and show it after the logout. */
  private static ObjectNode revalidated() {
    ObjectNode headers = Json.handler("headers");
    ObjectNode response = headers.putObject("response");
    response.putObject("require").putObject("headers").putNull("Cache-Control");
    response.putObject("set").putArray("Cache-Control").add("private, no-cache");
    return headers;
  }

  private static ObjectNode response(ObjectNode proxy) {
    return proxy.withObjectProperty("headers").withObjectProperty("response");
  }
}
