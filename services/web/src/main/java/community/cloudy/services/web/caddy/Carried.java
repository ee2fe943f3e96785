package community.cloudy.services.web.caddy;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.containers.access.ReadRules;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.services.spi.carry.Doorway;
import community.cloudy.services.spi.carry.Doorway.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A site of another node that this one answers for.
 *
 * @param base the name of that node
 * @param site with the labels below that
 * @param page the port of loopback that says whose copy it is
 */
public record Carried(String base, Site site, Entry entry, int page, ReadRules rules) {
  /** What asks and changes nothing, in HTTP, WebDAV and its calendars. */
  private static final List<String> READING =
      List.of("GET", "HEAD", "OPTIONS", "PROPFIND", "REPORT", "SEARCH");

  /** Where apps commonly have people log in, which takes a POST. */
  private static final String LOGIN =
      "(?i)/((pre|wp-)?(log|sign)[-_]?(in|out)(\\.php)?|(auth|connect)/token|authenticatebyname)/?$";

  /** Returns its names. */
  public Set<String> hosts() {
    return site.labels().stream()
        .map(label -> label + "." + base)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns what leads to the page what must not reach the app; before all else of these names. */
  List<ObjectNode> routes() {
    List<ObjectNode> routes = new ArrayList<>();
    routes.add(toPage("visit", Json.texts(here(), "path", List.of(Doorway.PAGE))));
    if (entry == Entry.PAGE) {
      routes.add(toPage("change", unless(here())));
    } else if (entry != Entry.OPEN) {
      ObjectNode change = unless(here());
      change.withArrayProperty("not").add(Json.texts(Json.object(), "method", READING));
      ObjectNode login =
          Json.texts(change.withArrayProperty("not").addObject(), "method", List.of("POST"));
      login.putObject("path_regexp").put("pattern", LOGIN);
      rules.reads().forEach(it -> change.withArrayProperty("not").add(matching(Json.object(), it)));
      rules.writes().forEach(it -> routes.add(toPage("change", matching(unless(here()), it))));
      // Over a WebSocket anything may be changed.
      ObjectNode socket = unless(here());
      Json.texts(socket.putObject("header"), "Upgrade", List.of("*"));
      routes.add(toPage("change", change, socket));
    }
    if (entry == Entry.THROW_AWAY) {
      ObjectNode browser = unless(here());
      Json.texts(browser.putObject("header"), "Accept", List.of("text/html*"));
      routes.add(toPage("visit", browser));
    } else if (entry == Entry.READ) {
      // No list of requests is complete, so people are told first that nothing is kept.
      ObjectNode browser = Json.texts(unless(here()), "method", List.of("GET"));
      Json.texts(browser.putObject("header"), "Sec-Fetch-Dest", List.of("document"));
      browser.withArrayProperty("not").add(told());
      routes.add(toPage("visit", browser));
    }
    return routes;
  }

  private static ObjectNode told() {
    ObjectNode match = Json.object();
    Json.texts(match.putObject("header"), "Cookie", List.of("*" + Doorway.SEEN + "=*"));
    return match;
  }

  private static ObjectNode matching(ObjectNode match, String rule) {
    ReadRules.Request request = ReadRules.Request.parse(rule);
    Json.texts(match, "method", List.of(request.method()));
    match.putObject("path_regexp").put("pattern", "(?i)^" + pattern(request.path()) + "$");
    if (!request.query().isEmpty()) {
      match
          .putObject("vars_regexp")
          .putObject("{http.request.uri.query}")
          .put("pattern", parameter(request.query()));
    }
    if (!request.referrer().isEmpty()) {
      match
          .putObject("header_regexp")
          .putObject("Referer")
          .put("pattern", parameter(request.referrer()));
    }
    return match;
  }

  private static String parameter(String pair) {
    return "(^|[?&])" + pattern(pair) + "(&|$)";
  }

  private static String pattern(String glob) {
    return glob.replace(".", "\\.").replace("*", ".*");
  }

  /** Returns the list of what is served here, at the other node's own name. */
  ObjectNode frontPage() {
    return toPage("visit", Json.texts(Json.object(), "host", List.of(base)));
  }

  private ObjectNode here() {
    return Json.texts(Json.object(), "host", hosts());
  }

  /** Leaves out the door's own paths, and browsers that know of a copy that is thrown away. */
  private ObjectNode unless(ObjectNode match) {
    ArrayNode not = match.putArray("not");
    not.add(Json.texts(Json.object(), "path", List.of(Guard.OWN + "*")));
    if (entry == Entry.THROW_AWAY) {
      not.add(told());
    }
    return match;
  }

  private ObjectNode toPage(String why, ObjectNode... matches) {
    return toPage(page, why, matches);
  }

  static ObjectNode toPage(int page, String why, ObjectNode... matches) {
    ObjectNode proxy = Json.pass(new ServiceEndpoint("http", "127.0.0.1", page, ""));
    ObjectNode request = proxy.putObject("headers").putObject("request");
    request.putObject("set").putArray(Doorway.WHY).add(why);
    request.withObjectProperty("set").putArray(Doorway.TARGET).add("{http.request.orig_uri}");
    request.putArray("delete").add("Upgrade").add("Cookie").add("Authorization");
    // What was to be stored is not sent on.
    if (why.equals("change")) {
      proxy.putObject("rewrite").put("method", "GET").put("uri", Doorway.PAGE + "?");
    } else {
      proxy.putObject("rewrite").put("uri", Doorway.PAGE + "?");
    }
    return Json.route(List.of(matches), proxy);
  }
}
