package community.cloudy.services.web.caddy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.services.spi.carry.Doorway;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Who is asked before some sites get a request, unless there is a {@link Note} of who sends it.
 * What answers with 2xx lets it pass, and tells the site who it is; any other answer goes to the
 * browser, such as the way to a login. All that is below {@link #OWN} is answered there, too, at
 * every name with a certificate.
 *
 * @param dial host and port that answer
 * @param notes the folder of the notes
 * @param sites that ask; by name only with HTTPS, for passwords and cookies go that way
 * @param standbyHosts where people log in to other nodes' apps, each with the port of its page
 * @param home the value of {@link #HOME}
 */
public record Guard(
    String dial, Path notes, Set<Site> sites, Map<String, Integer> standbyHosts, String home) {
  /** The header that names a site on the home network by its id; empty under HTTPS. */
  public static final String HOME = "X-Cloudy-Home";

  /** What is asked by {@code GET}, with {@code X-Forwarded-Method} and {@code -Uri}. */
  public static final String ASK = "/ask";

  /** What is asked instead before a public site gets what may be a device password. */
  public static final String STRIP = "/strip";

  /** The header with the client's address and port, if it asks for a WebSocket or for events. */
  public static final String STREAM = "X-Cloudy-Stream";

  /** Paths of the door's own, at each name. */
  public static final String OWN = "/.cloudy/";

  /** The page with somebody's apps, at each origin where people log in. */
  public static final String APPS = OWN + "apps";

  /** Where apps ask who somebody is, at the node's own name. */
  public static final String OPENID = OWN + "openid/";

  /** The header by which Caddy proves that it is the door. */
  public static final String PROOF = "X-Cloudy-Door";

  /** The variable of Caddy's environment with what that holds: people see its configuration. */
  public static final String SECRET = "CLOUDY_DOOR";

  /** The header with a device's password; no site sees it. */
  public static final String DEVICE = "X-Cloudy-Device";

  /** The status by which a device passes with its header {@code Authorization} as it is. */
  public static final int AS_IT_IS = 200;

  /** The same without that header, which held the device's password. */
  public static final int WITHOUT_LOGIN = 202;

  /** The same with {@link #FOR_APP} in its place. */
  public static final int WITH_LOGIN = 203;

  /** The header of the answer with the app's own login. */
  public static final String FOR_APP = "X-Cloudy-For-App";

  /** The header of the answer that says whose cookies a site on the home network gets. */
  public static final String COOKIE_OWNER = "X-Cloudy-Cookie-Owner";

  private static final String DEVICE_PATH = "^/\\.cloudy/device/([A-Za-z0-9-]+)/?";
  private static final String KNOWN = "known";

  /** Three hyphens, five bytes apart, at each of the three alignments of Base64. */
  private static final String BASIC_DEVICE =
      "(L[Q-Za-f].{6}){2}L[Q-Za-f]|([CSiy][0-3].{6}){2}[CSiy][0-3]|(t.{7}){2}t";

  /** The login, in the answer and to the site. */
  public static final String USER = "Remote-User";

  /** The full name. */
  public static final String NAME = "Remote-Name";

  /** An address for mail. */
  public static final String EMAIL = "Remote-Email";

  /** The groups, with commas between them. */
  public static final String GROUPS = "Remote-Groups";

  /** What sites are told of who calls, by the names of the agent's answer. */
  public static final List<String> WHO = List.of(USER, NAME, EMAIL, GROUPS);

  /**
   * What a site hears that cannot say what it wants to, by the words that stand for {@link #WHO}.
   */
  public static final SortedMap<String, String> USUAL =
      Collections.unmodifiableSortedMap(
          new TreeMap<>(Map.of(USER, "@login", NAME, "@name", EMAIL, "@email", GROUPS, "@groups")));

  /** Copies the set. */
  public Guard {
    sites = Set.copyOf(sites);
    standbyHosts = Collections.unmodifiableMap(new TreeMap<>(standbyHosts));
  }

  /** Returns it for a port on the home network. */
  Guard atHome(String id) {
    return new Guard(dial, notes, sites, standbyHosts, id);
  }

  /** Returns the routes that leave those names to the login and the page, so no site gets them. */
  List<ObjectNode> standbyRoutes() {
    List<ObjectNode> routes = new ArrayList<>();
    standbyHosts.forEach(
        (host, port) -> {
          ObjectNode page = Json.texts(Json.object(), "path", List.of(Doorway.PAGE));
          ObjectNode rest = Json.not(Json.texts(Json.object(), "path", List.of(OWN + "*")));
          routes.add(
              Carried.toPage(
                  port,
                  "visit",
                  Json.texts(page, "host", List.of(host)),
                  Json.texts(rest, "host", List.of(host))));
        });
    return routes;
  }

  /** Passes on what is asked. */
  ObjectNode proxy() {
    ObjectNode proxy = Json.handler("reverse_proxy");
    proxy.putArray("upstreams").addObject().put("dial", dial);
    // It lets go of idle connections after 30 s.
    ObjectNode transport = proxy.putObject("transport").put("protocol", "http");
    transport
        .putObject("keep_alive")
        .put("idle_timeout", "20s")
        .put("max_idle_conns_per_host", 100);
    ObjectNode set = proxy.putObject("headers").putObject("request").putObject("set");
    set.putArray(PROOF).add("{env." + SECRET + "}");
    set.putArray(HOME).add(Json.plain(home));
    return proxy;
  }

  /** Returns what finds out who calls a site: by a note, or else by asking. */
  ObjectNode handler(Site site) {
    ObjectNode noted =
        Json.passing(streams(), Json.handler("vars").put(STREAM, "{http.request.remote}"));
    if (!home.isEmpty()) {
      // A note does not say which device its cookie is for.
      return Json.all(noted, Json.passing(List.of(), question(ASK)));
    } else if (!isTold(site)) {
      return Json.all(noted, Note.period(), askUnless(Note.left(notes)));
    }
    ObjectNode known = Json.object();
    Json.texts(known.putObject("vars"), KNOWN, List.of("yes"));
    return Json.all(noted, Note.period(), Note.reader(notes), askUnless(known));
  }

  /** Matches the requests that stay open, of which the agent must know. */
  private static List<ObjectNode> streams() {
    return List.of(
        header("Upgrade", "*"),
        header("Sec-Websocket-Version", "*"),
        header("Accept", "*text/event-stream*"));
  }

  private static ObjectNode header(String name, String value) {
    ObjectNode match = Json.object();
    Json.texts(match.putObject("header"), name, List.of(value));
    return match;
  }

  private ObjectNode askUnless(ObjectNode known) {
    List<ObjectNode> any = new ArrayList<>(streams());
    any.add(Json.not(known));
    return Json.passing(any, question(ASK));
  }

  /**
   * Keeps device passwords from a site that asks for none. Other requests do not need the agent.
   */
  ObjectNode stripper() {
    ObjectNode match = Json.object();
    match
        .putObject("header_regexp")
        .putObject("Authorization")
        .put("pattern", "^(?i:Basic) .*(?:" + BASIC_DEVICE + ")");
    return Json.all(Json.passing(match, question(STRIP)));
  }

  private ObjectNode question(String path) {
    ObjectNode ask = proxy();
    // A visitor waits for an agent that restarts. A reload ends the retries, so one must reach the
    // new agent before it has checked its first configuration.
    ask.putObject("load_balancing").put("try_duration", "30s").put("try_interval", "20ms");
    ask.putObject("rewrite").put("method", "GET").put("uri", path);
    ObjectNode more = (ObjectNode) ask.at("/headers/request/set");
    more.putArray("X-Forwarded-Method").add("{http.request.method}");
    more.putArray("X-Forwarded-Uri").add("{http.request.uri}");
    more.putArray(STREAM).add("{http.vars." + STREAM + "}");
    ObjectNode without = Json.handler("headers");
    without.putObject("request").putArray("delete").add("Authorization");
    ObjectNode with = Json.handler("headers");
    with.putObject("request")
        .putObject("set")
        .putArray("Authorization")
        .add("{http.reverse_proxy.header." + FOR_APP + "}");
    ask.putArray("handle_response")
        .add(passing(WITHOUT_LOGIN, without))
        .add(passing(WITH_LOGIN, with))
        .add(passing(2));
    return ask;
  }

  private static ObjectNode passing(int status, ObjectNode... more) {
    ObjectNode well = Json.object();
    well.putObject("match").putArray("status_code").add(status);
    // It must do something, or the answer goes to the browser.
    ObjectNode known = known();
    WHO.forEach(who -> known.put(who, "{http.reverse_proxy.header." + who + "}"));
    known.put(COOKIE_OWNER, "{http.reverse_proxy.header." + COOKIE_OWNER + "}");
    well.putArray("routes").addObject().putArray("handle").add(known).addAll(List.of(more));
    return well;
  }

  /**
   * Makes {@link #DEVICE} of the beginning of a path, for programs that take an address and no
   * more.
   */
  static ObjectNode deviceInPath() {
    ObjectNode match = Json.object();
    match.putObject("path_regexp").put("name", "device").put("pattern", DEVICE_PATH);
    ObjectNode header = Json.handler("headers");
    header.putObject("request").putObject("set").putArray(DEVICE).add("{http.regexp.device.1}");
    ObjectNode rest = Json.handler("rewrite");
    rest.putArray("path_regexp").addObject().put("find", DEVICE_PATH).put("replace", "/");
    // A WebDAV client would find no path of its own in the answer, and take the folder for empty.
    ObjectNode webDav =
        Json.route(
            List.of(Json.texts(Json.object(), "method", List.of("PROPFIND"))),
            Json.text(
                400,
                "For WebDAV, enter the device password as the password, not in the address.\n"));
    return Json.passing(match, Json.all(webDav), header, rest);
  }

  /** Notes that it is known who calls; each part of {@link #WHO} may be added. */
  static ObjectNode known() {
    return Json.handler("vars").put(KNOWN, "yes");
  }

  /** Tells whether a site wants to hear who calls. */
  private static boolean isTold(Site site) {
    return site.headers().values().stream().anyMatch(value -> told(value).isPresent());
  }

  /** Returns where Caddy has what a header of a site asks for; empty if that is a text alone. */
  static Optional<String> told(String value) {
    return WHO.stream()
        .filter(who -> value.equalsIgnoreCase(USUAL.get(who)))
        .findFirst()
        .map(who -> "{http.vars." + who + "}");
  }
}
