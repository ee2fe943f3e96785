package community.cloudy.services.web.caddy;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.discovery.store.Sha256;
import community.cloudy.services.spi.carry.Doorway;
import community.cloudy.services.web.caddy.Door.Base;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Writes Caddy's configuration: in JSON, so that a text stays a text whatever it holds. */
public final class CaddyConf {
  /** The file. */
  public static final String FILE = "caddy.json";

  /** Where the door says which configuration it has. */
  public static final String MARK = "/.cloudy/door";

  /** The socket by which Caddy is controlled, below the door's folder. */
  public static final String SOCKET = "caddy.sock";

  /** How the files begin that stand before a site, for who may lack the community's root. */
  public static final String VISIT = "visit.";

  private static final String STATUS = "{http.error.status_code}";
  private static final String UNKNOWN = "@mark@";

  /** The door's cookies at the names of sites, which no site sees. */
  private static final String COOKIES = "__Host-cloudy-[a-z]+=[^;]*(?:; *|$)";

  private static final String NO_HTTPS =
      """
      Només s'hi entra per HTTPS. Un administrador de la comunitat ha d'avalar abans aquest node.
      Solo se entra por HTTPS. Un administrador de la comunidad debe avalar antes este nodo.
      This opens by HTTPS alone. An admin of the community must vouch for this node first.
      """;
  private static final List<String> LANGUAGES = List.of("ca", "es", "en");
  private static final String NO_ANSWER =
      """
      No respon. Torna-ho a provar d'aquí a una estona.
      No responde. Vuelve a probar dentro de un rato.
      It does not answer. Try again in a while.
      """;

  /**
   * Headers by which proxies tell apps who somebody is. A browser that sends one lies; and in one
   * with _ in its name many apps read the same as in one with -. Few have a *, for each of these is
   * compared with every header of a request.
   */
  private static final List<String> MANY_CLAIMS =
      List.of("*_*", "Remote-*", "X-Forwarded-*", "X-Authentik-*");

  /** The others of them. */
  private static final List<String> CLAIMS =
      List.of(
          "Forwarded",
          "Auth-User",
          "X-Auth-User",
          "X-Auth-Request-User",
          "X-Auth-Request-Email",
          "X-Auth-Request-Groups",
          "X-Auth-Request-Preferred-Username",
          "X-Auth-Username",
          "X-Remote-User",
          "X-Remote-Group",
          "X-Remote-Groups",
          "X-Proxy-User",
          "X-Vouch-User",
          "X-Webauth-User",
          "X-Webauth-Email",
          "X-Webauth-Name",
          "X-Webauth-Groups",
          "X-Token-User-Name",
          "X-Token-User-Email",
          "X-Client-Cert",
          "X-Ssl-Client-Cert",
          "X-Ssl-Client-Verify",
          "X-Ssl-Client-S-Dn",
          "Ssl-Client-Cert",
          "X-Original-Url",
          "X-Rewrite-Url",
          "Cf-Access-Authenticated-User-Email",
          "Tailscale-User-Login",
          "Tailscale-User-Name");

  private final Door door;
  private final Path page;

  private CaddyConf(Door door, Path page) {
    this.door = door;
    this.page = page;
  }

  /**
   * Returns the text of the file.
   *
   * @param page the folder with the page that everybody sees, and the root
   */
  public static String of(Door door, Path page) {
    String text = new CaddyConf(door, page).whole().toPrettyString() + "\n";
    String hash = Sha256.of(text.getBytes(StandardCharsets.UTF_8));
    return text.replace(UNKNOWN, hash.substring(0, 16));
  }

  private ObjectNode whole() {
    ObjectNode json = Json.object();
    ObjectNode admin = json.putObject("admin");
    // Else only who runs Caddy may call there: in a container not the agent. Its folder is closed.
    String rights = door.isRecent() ? "|0222" : "";
    admin.put("listen", "unix/" + door.folder().resolve(SOCKET) + rights);
    admin.putObject("config").put("persist", false);
    ObjectNode log = json.putObject("logging").putObject("logs").putObject("default");
    // What went wrong with a request would come with who made it. And Caddy writes down each one
    // for a logger that is on, whether it has something to say or not: 15 % of its work.
    log.put("level", "ERROR").putArray("exclude").add("http");
    ObjectNode apps = json.putObject("apps");
    ObjectNode servers = apps.putObject("http").putObject("servers");
    servers.set("plain", server(door.httpPort(), plain()));
    if (!door.certificates().isEmpty()) {
      ObjectNode secure = server(door.httpsPort(), secure());
      secure.putArray("tls_connection_policies").addObject();
      servers.set("secure", secure);
      ArrayNode files = apps.putObject("tls").putObject("certificates").putArray("load_files");
      door.certificates()
          .forEach(
              file ->
                  files
                      .addObject()
                      .put("certificate", file.toString())
                      .put("key", file.toString()));
    }
    if (!door.outside().sites().isEmpty()) {
      ObjectNode outside = server(door.outside().port(), outside());
      Json.texts(
          outside.putArray("tls_connection_policies").addObject().putObject("match"),
          "sni",
          door.outside().names());
      servers.set("outside", outside);
      door.outside().automate(apps.withObjectProperty("tls"));
    }
    door.home()
        .ifPresent(
            home ->
                home.ports()
                    .forEach(
                        (id, port) ->
                            servers.set("home-" + port, server(port, home(home, id, port)))));
    return json;
  }

  private List<ObjectNode> home(Home home, String id, int port) {
    Guard guard = door.guard().orElseThrow();
    List<ObjectNode> routes = new ArrayList<>(home.entrance(guard, id, port));
    Site site = home.byId().get(id);
    if (site == null) {
      routes.add(Json.route(List.of(), Json.text("503", NO_ANSWER)));
    } else {
      List<Base> secure = door.bases().stream().filter(Base::isSecure).toList();
      Optional<Guard> login =
          login(site).filter(any -> !home.ownLogin().contains(id)).map(it -> it.atHome(id));
      ObjectNode proxy = proxy(site, login);
      home.keepHost(
          proxy,
          port,
          origins(hosts(site, secure)),
          origins(secure.stream().map(Base::name).toList()));
      routes.addAll(
          site(site, path("/*"), login, home.isolated(proxy, id, port, login.isPresent())));
    }
    return routes;
  }

  private List<String> origins(Collection<String> hosts) {
    return hosts.stream()
        .map(it -> "https://" + it + (door.httpsPort() == 443 ? "" : ":" + door.httpsPort()))
        .toList();
  }

  private List<ObjectNode> outside() {
    Outside outside = door.outside();
    List<ObjectNode> routes = new ArrayList<>(List.of(Guard.deviceInPath()));
    door.guard()
        .ifPresent(
            guard ->
                routes.add(
                    Json.route(
                        List.of(
                            Json.texts(host(outside.names()), "path", List.of(Guard.OWN + "*"))),
                        guard.proxy())));
    outside
        .sites()
        .forEach(
            (name, id) ->
                routes.addAll(
                    secured(Objects.requireNonNull(outside.byId().get(id)), Set.of(name), 443)));
    outside
        .login()
        .ifPresent(
            name -> routes.add(Json.route(List.of(host(Set.of(name))), Json.to(Guard.APPS))));
    routes.add(Json.route(List.of(), Json.handler("static_response").put("status_code", 421)));
    return routes;
  }

  private ObjectNode server(int port, List<ObjectNode> routes) {
    ObjectNode server = Json.object();
    List<String> listen =
        door.listen().isEmpty()
            ? List.of(":" + port)
            : door.listen().stream()
                .map(each -> (each.contains(":") ? "[" + each + "]" : each) + ":" + port)
                .toList();
    Json.texts(server, "listen", listen);
    // With HTTP/2 the older one cuts off who comes just while it reads another configuration.
    Json.texts(server, "protocols", door.isRecent() ? List.of("h1", "h2") : List.of("h1"));
    server.put("read_header_timeout", "1m").put("idle_timeout", "5m");
    server.putObject("automatic_https").put("disable", true);
    routes.forEach(server.putArray("routes")::add);
    ObjectNode unreachable = Json.object();
    Json.texts(unreachable.putObject("vars"), STATUS, List.of("502"));
    server
        .putObject("errors")
        .putArray("routes")
        .add(Json.route(List.of(unreachable), Json.text("503", NO_ANSWER)))
        .add(Json.route(List.of(), Json.text(STATUS, NO_ANSWER)));
    return server;
  }

  /** A redirect to the node's page would have a client repeat its POST there, without TLS. */
  private Optional<ObjectNode> down() {
    Set<String> hosts = new TreeSet<>();
    door.bases()
        .forEach(base -> door.down().forEach(label -> hosts.add(label + "." + base.name())));
    return hosts.isEmpty()
        ? Optional.empty()
        : Optional.of(Json.route(List.of(host(hosts)), Json.text("503", NO_ANSWER)));
  }

  /** Names without a certificate lead to their sites, others to where they have one. */
  private List<ObjectNode> plain() {
    List<ObjectNode> routes = new ArrayList<>();
    routes.add(mark());
    door.home().ifPresent(home -> routes.addAll(home.login(door.guard().orElseThrow())));
    List<Base> open = door.bases().stream().filter(base -> !base.isSecure()).toList();
    List<Base> secure = door.bases().stream().filter(Base::isSecure).toList();
    if (!open.isEmpty()) {
      door.sites().forEach(site -> routes.addAll(open(site, hosts(site, open))));
    }
    if (door.own().isSecure()) {
      routes.add(visit());
    }
    if (!secure.isEmpty()) {
      Set<String> hosts = new TreeSet<>();
      door.sites().forEach(site -> hosts.addAll(hosts(site, secure)));
      door.carried().forEach(one -> hosts.addAll(one.hosts()));
      String port = door.httpsPort() == 443 ? "" : ":" + door.httpsPort();
      if (!hosts.isEmpty()) {
        String url = "https://{http.request.host}" + port + "{http.request.uri}";
        routes.add(Json.route(List.of(host(hosts)), Json.to(url)));
      }
    }
    door.carried().stream().map(Carried::frontPage).distinct().forEach(routes::add);
    down().ifPresent(routes::add);
    routes.addAll(page());
    return routes;
  }

  /**
   * Who opens a site in a browser gets a page that leads on to HTTPS if the browser trusts that,
   * and else says what to do. Programs are led on at once.
   */
  private ObjectNode visit() {
    Set<String> hosts = new TreeSet<>();
    door.sites().forEach(site -> hosts.addAll(hosts(site, List.of(door.own()))));
    List<ObjectNode> matches = new ArrayList<>();
    matches.add(Json.texts(host(Set.of(door.own().name())), "path", List.of(Guard.OWN + "visit")));
    if (!hosts.isEmpty()) {
      ObjectNode browser = Json.texts(host(hosts), "method", List.of("GET"));
      Json.texts(browser.putObject("header"), "Accept", List.of("text/html*"));
      matches.add(browser);
    }
    ObjectNode fresh = Json.handler("headers");
    fresh.putObject("response").putObject("set").putArray("Cache-Control").add("no-store");
    return Json.route(matches, fresh, Json.all(inTheirLanguage(VISIT).toArray(ObjectNode[]::new)));
  }

  private List<ObjectNode> secure() {
    List<ObjectNode> routes = new ArrayList<>();
    routes.add(mark());
    routes.add(Guard.deviceInPath());
    door.carried().forEach(one -> routes.addAll(one.routes()));
    door.guard().ifPresent(guard -> routes.addAll(guard.standbyRoutes()));
    door.guard()
        .ifPresent(guard -> routes.add(Json.route(List.of(path(Guard.OWN + "*")), guard.proxy())));
    List<Base> secure = door.bases().stream().filter(Base::isSecure).toList();
    door.sites()
        .forEach(site -> routes.addAll(secured(site, hosts(site, secure), door.httpsPort())));
    door.carried().stream()
        .filter(one -> one.entry() != Doorway.Entry.PAGE)
        .forEach(one -> routes.addAll(secured(one.site(), one.hosts(), door.httpsPort())));
    Set<String> own = new TreeSet<>(secure.stream().map(Base::name).toList());
    door.dashboard()
        .filter(site -> !own.isEmpty())
        .ifPresent(site -> routes.addAll(site(site, own)));
    if (door.guard().filter(it -> !it.sites().isEmpty()).isPresent() && !own.isEmpty()) {
      routes.add(
          Json.route(List.of(Json.texts(host(own), "path", List.of("/"))), Json.to(Guard.APPS)));
    }
    down().ifPresent(routes::add);
    String port = door.httpPort() == 80 ? "" : ":" + door.httpPort();
    routes.add(Json.route(List.of(), Json.to("http://" + door.first().name() + port + "/")));
    return routes;
  }

  private static Set<String> hosts(Site site, List<Base> bases) {
    Set<String> hosts = new TreeSet<>();
    bases.forEach(base -> site.labels().forEach(label -> hosts.add(label + "." + base.name())));
    return hosts;
  }

  private static ObjectNode host(Set<String> hosts) {
    return Json.texts(Json.object(), "host", hosts);
  }

  private static ObjectNode path(String path) {
    return Json.texts(Json.object(), "path", List.of(path));
  }

  private static ObjectNode mark() {
    ObjectNode answer = Json.handler("static_response").put("body", UNKNOWN);
    return Json.route(List.of(path(MARK)), answer);
  }

  private Optional<Guard> login(Site site) {
    return door.guard().filter(guard -> guard.sites().contains(site));
  }

  /** Returns a site without HTTPS, which those do not have where people log in. */
  private List<ObjectNode> open(Site site, Set<String> hosts) {
    if (login(site).isEmpty()) {
      return site(site, hosts);
    }
    return List.of(Json.route(List.of(host(hosts)), Json.text(403, NO_HTTPS)));
  }

  /**
   * Returns a site with HTTPS at {@code port}. An app that hears plain HTTP redirects to that, and
   * some clients do not follow. Other ports of its names are not the door's, or are home ports.
   */
  private List<ObjectNode> secured(Site site, Set<String> hosts, int port) {
    String names = Json.anyOf(hosts);
    String ports = "80|" + door.httpPort() + "|" + port;
    ObjectNode proxy = proxy(site, login(site));
    proxy
        .withObject("/headers/response/replace")
        .putArray("Location")
        .addObject()
        .put("search_regexp", "(?i)^http://(" + names + ")(?::(?:" + ports + "))?([/?#]|$)")
        .put("replace", "https://$1" + (port == 443 ? "" : ":" + port) + "$2");
    if (login(site).isPresent()) {
      AppCookies.byAccount(proxy);
    }
    return site(site, host(hosts), login(site), proxy);
  }

  private List<ObjectNode> site(Site site, Set<String> hosts) {
    return site(site, host(hosts), login(site), proxy(site, login(site)));
  }

  private List<ObjectNode> site(
      Site site, ObjectNode match, Optional<Guard> login, ObjectNode proxy) {
    List<ObjectNode> routes = new ArrayList<>();
    Optional<ObjectNode> maintenance = door.maintenance().handler(site, page);
    if (login.isEmpty()) {
      maintenance.ifPresent(it -> routes.add(Json.passing(match, it)));
    }
    String path = site.at().path();
    if (path.length() > 1) {
      ObjectNode top = Json.texts(match.deepCopy(), "path", List.of("/"));
      routes.add(Json.route(List.of(top), Json.to(Json.plain(path))));
    }
    List<ObjectNode> handlers = new ArrayList<>(List.of(without(MANY_CLAIMS), withoutClaims()));
    login
        .map(guard -> guard.handler(site))
        .or(() -> door.guard().map(Guard::stripper))
        .ifPresent(handlers::add);
    // After the login, so that strangers learn nothing about a private site.
    maintenance.filter(any -> login.isPresent()).ifPresent(handlers::add);
    handlers.add(proxy);
    routes.add(Json.route(List.of(match), handlers.toArray(ObjectNode[]::new)));
    return routes;
  }

  private static ObjectNode without(List<String> names) {
    ObjectNode headers = Json.handler("headers");
    Json.texts(headers.putObject("request"), "delete", names);
    return headers;
  }

  /** Takes out {@link #CLAIMS}; to look for all first takes Caddy a third of the time. */
  private static ObjectNode withoutClaims() {
    ObjectNode none = Json.object();
    ObjectNode names = none.putObject("header");
    CLAIMS.forEach(names::putNull);
    return Json.all(Json.passing(Json.not(none), without(CLAIMS)));
  }

  private ObjectNode proxy(Site site, Optional<Guard> login) {
    ServiceEndpoint at = site.at();
    // Streams are flushed at once without a word; with flush_interval, 2.6 cuts off who comes just
    // while it reads another configuration.
    ObjectNode proxy = Json.pass(at);
    ObjectNode transport = proxy.putObject("transport").put("protocol", "http");
    transport.put("compression", false);
    if (at.scheme().equals("https")) {
      // It is on this node, and shows what it has made for itself.
      transport.putObject("tls").put("insecure_skip_verify", true);
    }
    if (door.isRecent()) {
      proxy.put("stream_close_delay", "1h");
    }
    ObjectNode request = proxy.putObject("headers").putObject("request");
    request.putArray("delete").add(Guard.DEVICE).add(MaintenancePage.PASS);
    ObjectNode set = request.putObject("set");
    set.putArray("X-Real-IP").add("{http.request.remote.host}");
    // What speaks TLS itself would else be told its address by newer ones.
    boolean isTold = site.host().isPresent() || at.scheme().equals("https");
    if (isTold) {
      set.putArray("Host").add(site.host().orElse("{http.request.hostport}"));
    }
    // Here, for a header that is set before is taken out again by who names it in Connection.
    site.headers()
        .forEach(
            (name, value) -> {
              Optional<String> who = Guard.told(value);
              if (who.isPresent() && login.isEmpty()) {
                // Nobody knows who calls, and who calls must not say it.
                request.withArrayProperty("delete").add(name);
              } else {
                set.putArray(name).add(who.orElse(value));
              }
            });
    ObjectNode cookies = request.putObject("replace").putArray("Cookie").addObject();
    cookies.put("search_regexp", COOKIES).put("replace", "");
    if (door.dashboard().equals(Optional.of(site))) {
      replaceOrigin(request, at);
    }
    return proxy;
  }

  /** The dashboard takes changes from pages of its own alone, by the name it knows of itself. */
  private void replaceOrigin(ObjectNode request, ServiceEndpoint at) {
    String names =
        String.join(
            "|",
            door.bases().stream()
                .map(base -> base.url("", door.httpPort(), door.httpsPort()))
                .map(url -> Pattern.quote(url.substring(0, url.length() - 1)))
                .toList());
    request
        .withObjectProperty("replace")
        .putArray("Origin")
        .addObject()
        .put("search_regexp", "^(?:" + names + ")$")
        .put("replace", at.scheme() + "://" + at.host() + ":" + at.port());
  }

  /** What everybody sees who does not come by the name of a site. */
  private List<ObjectNode> page() {
    List<ObjectNode> routes = new ArrayList<>();
    ObjectNode type = Json.handler("headers");
    type.putObject("response")
        .putObject("set")
        .putArray("Content-Type")
        .add("application/x-x509-ca-cert");
    routes.add(Json.route(List.of(path("/root*.crt")), type, files(page)));
    for (String language : LANGUAGES) {
      routes.add(Json.route(List.of(path("/" + language)), rewrite(language), files(page)));
    }
    door.publicPage()
        .ifPresent(
            at -> routes.add(Json.route(List.of(Json.not(host(ownHosts()))), Json.pass(at))));
    routes.addAll(inTheirLanguage(""));
    return routes;
  }

  private List<ObjectNode> inTheirLanguage(String prefix) {
    List<ObjectNode> routes = new ArrayList<>();
    for (String language : LANGUAGES) {
      routes.add(
          Json.route(List.of(Json.language(language)), rewrite(prefix + language), files(page)));
    }
    routes.add(Json.route(List.of(), rewrite(prefix + "en"), files(page)));
    return routes;
  }

  private Set<String> ownHosts() {
    Set<String> hosts = new TreeSet<>();
    door.bases().forEach(base -> hosts.addAll(List.of(base.name(), "*." + base.name())));
    return hosts;
  }

  private static ObjectNode rewrite(String name) {
    return Json.handler("rewrite").put("uri", "/" + name + ".html");
  }

  private static ObjectNode files(Path folder) {
    return Json.handler("file_server").put("root", folder.toString()).put("canonical_uris", false);
  }
}
