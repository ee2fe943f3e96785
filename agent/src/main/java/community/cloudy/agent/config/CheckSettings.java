package community.cloudy.agent.config;

import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.gossip.discovery.health.Check;
import community.cloudy.gossip.discovery.health.CheckPlan;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * How an announced service is checked, as the API or a file says; what is absent has its default.
 */
public record CheckSettings(
    Optional<Kind> kind,
    Optional<String> path,
    Optional<String> name,
    Optional<Duration> interval,
    Optional<Duration> timeout,
    Optional<Integer> down,
    Optional<Integer> up) {
  /** The kinds of check. */
  public enum Kind {
    HTTP,
    HTTPS,
    TCP,
    UDP,
    DNS,
    PUSHED,
    NONE
  }

  /** Returns the plan, empty for no check, of a service with {@code endpoints}. */
  public Optional<CheckPlan> plan(List<ServiceEndpoint> endpoints) {
    if (kind.equals(Optional.of(Kind.NONE))) {
      return Optional.empty();
    }
    ServiceEndpoint first = endpoints.get(0);
    ServiceEndpoint probed =
        new ServiceEndpoint(
            first.scheme(),
            first.host(),
            first.port(),
            kind.isEmpty() ? path.orElse(first.path()) : "");
    Check check = kind.map(this::check).orElseGet(() -> ServiceSpec.usualCheck(probed));
    CheckPlan usual = CheckPlan.of(check);
    Duration every = interval.orElse(usual.interval());
    Duration within =
        timeout.orElse(every.compareTo(usual.timeout()) < 0 ? every : usual.timeout());
    return Optional.of(new CheckPlan(check, every, within, down.orElse(3), up.orElse(2)));
  }

  private Check check(Kind wanted) {
    return switch (wanted) {
      case HTTP, HTTPS -> new Check.Http(wanted == Kind.HTTPS, path.orElse("/"));
      case TCP -> new Check.Tcp();
      case UDP -> new Check.Udp();
      case DNS -> new Check.Dns(name.orElse(""));
      case PUSHED -> new Check.Pushed();
      case NONE -> throw new IllegalArgumentException("no kind of check");
    };
  }
}
