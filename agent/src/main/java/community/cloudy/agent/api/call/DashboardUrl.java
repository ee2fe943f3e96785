package community.cloudy.agent.api.call;

import community.cloudy.agent.config.ApiConfig;
import community.cloudy.settings.HostPort;
import java.net.URI;
import java.util.Optional;

/** Where people open a node's dashboard. Each URL ends with a slash. */
public final class DashboardUrl {
  private DashboardUrl() {}

  /** Returns the URL of the API's own port, if that is open. */
  public static Optional<String> direct(Node node) {
    ApiConfig api = node.config().api();
    return api.listen()
        .filter(any -> api.mayListen())
        .map(
            at ->
                at.host().matches("[0.:]+")
                    ? new HostPort(node.community().listenAddress().getHostAddress(), at.port())
                    : at)
        .map(at -> (api.tls().isPresent() ? "https://" : "http://") + at + "/");
  }

  /** Returns the URL of the reverse proxy, once it serves the dashboard by HTTPS. */
  public static Optional<URI> proxied(Node node) {
    return node.containers()
        .map(host -> host.apps().door())
        .filter(door -> door.isOpen() && node.modules().dashboard().isServed())
        .flatMap(door -> door.login("cloudy"))
        .map(it -> URI.create(it.issuer()).resolve("/"));
  }

  /**
   * Prefers the own port if other machines reach it, because it works when the proxy or DNS fails.
   */
  public static Optional<String> forOwner(Node node) {
    return node.config()
        .api()
        .listen()
        .filter(HostPort::isLoopback)
        .flatMap(any -> proxied(node))
        .map(URI::toString)
        .or(() -> direct(node));
  }
}
