package community.cloudy.services.web;

import community.cloudy.base.Message;
import community.cloudy.base.TaskQueue;
import community.cloudy.base.http.AnyIssuer;
import community.cloudy.base.http.HttpConnection;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ProbeResults;
import community.cloudy.services.spi.Subject;
import community.cloudy.services.spi.SubjectStatus;
import community.cloudy.services.web.caddy.Door;
import community.cloudy.services.web.caddy.Site;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Visits the announced sites through the reverse proxy. The node itself visits those of stacks.
 * Thread-safe.
 */
final class SiteProbes implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final ModuleContext context;
  private final WebInstance web;
  private final Map<String, String> pass;
  private final ProbeResults results;

  /** A site that hangs must not hold the thread that the modules share. */
  private final TaskQueue worker = TaskQueue.serial("site-probes").discarding();

  SiteProbes(ModuleContext context, WebInstance web, Map<String, String> pass) {
    this.context = context;
    this.web = web;
    this.pass = pass;
    results = context.probeResults(Subject.Kind.SITE, Duration.ofMinutes(1), 2);
  }

  ProbeResults results() {
    return results;
  }

  /** Visits in the background: all sites, or only the new ones. */
  void checkSoon(boolean all) {
    if (worker.backlog() < 2) {
      worker.execute(() -> check(all));
    }
  }

  synchronized void check(boolean all) {
    Plan.Made made = web.made();
    Map<String, Site> sites = new TreeMap<>(made.sites().byId());
    context.containerServices().forEach(it -> sites.remove(it.spec().id()));
    sites.values().removeIf(it -> made.door().maintenance().stacks().containsKey(it.at()));
    results.expect(sites.keySet());
    for (Service service :
        sites.isEmpty() ? List.<Service>of() : context.catalogue().of(context.node())) {
      Site site = sites.get(service.id());
      if (site != null
          && !worker.isShutdown()
          && (all || results.status(service.id()).flatMap(SubjectStatus::observed).isEmpty())) {
        check(service.id(), site, service.offer().health(), made);
      }
    }
  }

  private void check(String id, Site site, Health upstream, Plan.Made made) {
    Door door = made.door();
    Optional<String> home = door.home().flatMap(it -> it.origin(id));
    if (upstream.state() == Health.State.FAILING) {
      // The service has its own check, and its own issue.
      results.unknown(id, upstream.message());
    } else if (door.first().isSecure() || !made.isPrivate(id)) {
      visit(id, site, URI.create(door.url(site)), door.first().isSecure() ? pass : Map.of());
    } else if (home.isPresent()) {
      visit(id, site, URI.create(home.get()), pass);
    } else {
      fail(id, Message.of("site-unreachable"));
    }
  }

  private void visit(String id, Site site, URI url, Map<String, String> headers) {
    boolean isSecure = url.getScheme().equals("https");
    int port = url.getPort() >= 0 ? url.getPort() : isSecure ? 443 : 80;
    Map<String, String> fields = new TreeMap<>(headers);
    fields.putAll(Map.of("Host", url.getRawAuthority(), "User-Agent", "cloudy-health"));
    try (Socket plain = new Socket()) {
      plain.connect(
          new InetSocketAddress(SiteRoutes.proxyAddress(web.settings()), port),
          (int) TIMEOUT.toMillis());
      plain.setSoTimeout((int) TIMEOUT.toMillis());
      // The proxy's readiness check covers its certificate.
      Socket socket = isSecure ? AnyIssuer.connect(plain, url.getHost()) : plain;
      int status =
          HttpConnection.over(socket)
              .get(site.at().path().isEmpty() ? "/" : site.at().path(), fields)
              .status();
      // With 400 and 421 a server refuses the site's host name.
      if (status == 400 || status == 421 || status >= 500) {
        fail(id, Message.of("site-status", url.toString(), status));
      } else {
        results.ok(id, Message.of("site-status", url.toString(), status));
      }
    } catch (IOException | IllegalArgumentException e) {
      Message why = Message.of("site-silent", url.toString(), e);
      if (web.works()) {
        fail(id, why);
      } else {
        results.unknown(id, why);
      }
    }
  }

  private void fail(String id, Message why) {
    results.failed(
        id, Issue.failing(Subject.Kind.SITE.of(id).toString(), why, context.clock().instant()));
  }

  @Override
  public void close() {
    worker.close();
  }
}
