package community.cloudy.services.web.caddy;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.settings.Network;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
 */
public record Home(
    HomeNetwork network,
    SortedMap<String, Integer> ports,
    Map<String, Site> byId,
    List<String> nullOrigin,
    String pass) {
  /** The page with somebody's apps, at the HTTP port. */
  public static final String APPS = Guard.OWN + "apps";

  /** Leads from there to a site. */
  public static final String OPEN = Guard.OWN + "open";

  /** Answers, at a site's port, a request whose origin is hidden. */
  public static final String NO_ORIGIN = Guard.OWN + "no-origin";

  /** The value of {@link Guard#HOME} for the HTTP port, where people log in; no site's id. */
  public static final String LOGIN = "*";

  private static final List<String> PAGES =
      List.of("apps", "open", "login", "welcome", "logout", "style.css", "show.js");
  private static final String AWAY =
      """
      Només s'obre des de la xarxa de casa d'aquest equip.
      Solo se abre desde la red de casa de este equipo.
      This opens only on this box's home network.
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
      match.setAll(Json.not(from(network.except().stream().map(InetAddress::getHostAddress))));
    }
    return match;
  }

  /** Caddy compares a host without its brackets. */
  private ObjectNode atAddress(ObjectNode match) {
    return Json.texts(match, "host", List.of(network.host().replaceAll("[\\[\\]]", "")));
  }

  /** Returns the routes of the HTTP port: the login, which no app shares an origin with. */
  List<ObjectNode> login(Guard guard, int port) {
    List<String> paths = PAGES.stream().map(it -> Guard.OWN + it).toList();
    ObjectNode proxy = guard.atHome(LOGIN).proxy();
    // With the login's usual policy, its own forms would hide their origin.
    response(proxy).putObject("set").putArray("Referrer-Policy").add("same-origin");
    ObjectNode top = Json.texts(atAddress(inside()), "path", List.of("/"));
    Json.texts(top.putObject("vars"), "{http.request.uri}", List.of("/"));
    return List.of(
        Json.route(
            List.of(Json.texts(atAddress(inside()), "path", paths)),
            Json.all(
                foreign(port),
                Json.route(List.of(withoutOrigin()), Json.text(403, FOREIGN)),
                Json.route(List.of(), proxy))),
        Json.route(List.of(top), Json.to(APPS)));
  }

  /** Returns the routes that come before a site's own at its port. */
  List<ObjectNode> entrance(Guard guard, String id, int port) {
    ObjectNode check = from(Stream.of("127.0.0.0/8", "::1", network.address().getHostAddress()));
    Json.texts(check.putObject("header"), MaintenancePage.PASS, List.of(pass));
    ObjectNode away = Json.not(inside());
    away.withArrayProperty("not").add(check);
    List<ObjectNode> routes = new ArrayList<>();
    routes.add(Json.route(List.of(away), Json.text(403, AWAY)));
    routes.add(
        Json.route(
            List.of(Json.not(atAddress(Json.object()))),
            Json.to(network.origin(port) + "{http.request.uri}")));
    routes.add(foreign(port));
    if (!nullOrigin.contains(id)) {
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
  private ObjectNode foreign(int port) {
    ObjectNode own = Json.object();
    Json.texts(own.putObject("header"), "Origin", List.of(network.origin(port)));
    ObjectNode match = Json.not(own);
    match
        .putObject("header_regexp")
        .putObject("Origin")
        .put("pattern", "^https?://" + Pattern.quote(network.host()) + "(?::[0-9]+)?$");
    return Json.route(List.of(match), Json.text(403, FOREIGN));
  }

  /** Any page can hide its origin, and some apps' own pages do. */
  private static ObjectNode withoutOrigin() {
    ObjectNode match = Json.object();
    Json.texts(match.putObject("header"), "Origin", List.of("null"));
    return match;
  }

  /**
   * Changes a site's proxy so that it gets no session but its own. The value of each cookie that
   * scripts cannot read is marked with the port and, at a private site, the account. It is dropped
   * for any other. Its name stays, because apps delete cookies without saying HttpOnly.
   */
  static ObjectNode isolated(ObjectNode proxy, int port, boolean isPrivate) {
    String owner = isPrivate ? "-{http.vars." + Guard.COOKIE_OWNER + "}" : "";
    String mark = "=cloudy." + port + owner + ".";
    ArrayNode sent = (ArrayNode) proxy.at("/headers/request/replace/Cookie");
    // Caddy 2.6 fills in no placeholder in a regular expression.
    sent.addObject().put("search", mark).put("replace", "=");
    replace(sent, "(?:^|;)(?:\\s*cloudy[-_]|[^=;]*=cloudy\\.[0-9]+[-.])[^;]*", "");
    replace(sent, "^;\\s*", "");
    ObjectNode response = response(proxy);
    ObjectNode replaced = response.putObject("replace");
    ArrayNode set = replaced.putArray("Set-Cookie");
    // PHP's sessions lack HttpOnly by default.
    replace(set, "(?i)^([^=;]*(?:sess[^=;]*|sid)=.*)$", "$1; HttpOnly");
    replace(set, "(?i)^([^=;]*)=(.*;\\s*httponly\\s*(?:;.*)?)$", "$1" + mark + "$2");
    replace(replaced.putArray("Referrer-Policy"), "no-referrer\\s*$", "same-origin");
    response.putObject("set").putArray("Cross-Origin-Resource-Policy").add("same-origin");
    response.putObject("add").putArray("Content-Security-Policy").add("frame-ancestors 'self'");
    return Json.all(Json.route(List.of(), revalidated(), proxy));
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

  private static void replace(ArrayNode list, String pattern, String by) {
    list.addObject().put("search_regexp", pattern).put("replace", by);
  }
}
