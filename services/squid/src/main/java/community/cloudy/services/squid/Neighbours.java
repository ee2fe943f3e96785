package community.cloudy.services.squid;

import community.cloudy.gossip.discovery.Availability;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.Service.Trust;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.services.spi.Catalogue;
import community.cloudy.services.squid.conf.Surroundings.Parent;
import community.cloudy.services.squid.settings.Parents;
import community.cloudy.services.squid.settings.SquidSettings;
import community.cloudy.settings.Hosts;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Chooses which proxies of the community this one asks. What others announce is only taken where
 * their key is known or a person has named the node, and never leads to this machine.
 */
final class Neighbours {
  /** What a proxy is announced as. */
  static final String TYPE = "proxy3";

  /** The attribute of a proxy that takes everybody who can log in to the community. */
  static final String FEDERATED = "Federated";

  private static final int MUCH_FASTER = 2;
  private static final Duration NOTICED = Duration.ofMillis(5);
  private static final int MOST_MEASURED = 8;
  private static final int MOST_FOR_BROWSERS = 3;

  private final Catalogue catalogue;
  private final Set<String> ownAddresses;
  private final Paces paces;

  Neighbours(Catalogue catalogue, Set<String> ownAddresses, Paces paces) {
    this.catalogue = catalogue;
    this.ownAddresses = ownAddresses;
    this.paces = paces;
  }

  /**
   * Returns the proxies to ask, the fastest first. Each change costs a reload: those that are asked
   * already stay while they can, and in their order, unless another is much faster.
   */
  List<Parent> choose(Parents wanted, List<Parent> current) {
    List<Parent> fastest = wanted.count() == 0 ? List.of() : parents(wanted);
    List<Parent> chosen =
        new ArrayList<>(current.stream().filter(fastest::contains).limit(wanted.count()).toList());
    for (Parent candidate : fastest) {
      if (chosen.contains(candidate)) {
        continue;
      } else if (chosen.size() == wanted.count()) {
        Optional<Parent> slow =
            chosen.stream().filter(c -> isMuchFaster(candidate, c)).max(this::compare);
        slow.ifPresent(chosen::remove);
      }
      if (chosen.size() < wanted.count()) {
        chosen.add(candidate);
      }
    }
    List<Parent> inOrder = fastest.stream().filter(chosen::contains).toList();
    boolean stays =
        chosen.equals(current)
            && (chosen.isEmpty() || !isMuchFaster(inOrder.get(0), chosen.get(0)));
    return stays ? current : inOrder;
  }

  /** Asks one of the proxies how fast it is, if there is anything to choose. */
  void measure(SquidSettings settings) {
    List<Parent> all =
        Stream.of(
                settings.parents().count() > 0 ? parents(settings.parents()) : List.<Parent>of(),
                settings.pac().port() > 0 ? others(settings) : List.<Parent>of())
            .flatMap(List::stream)
            .distinct()
            .limit(MOST_MEASURED)
            .toList();
    if (all.size() > 1) {
      paces.look(all);
    }
  }

  /** Returns the proxies for browsers that do not reach this one, the fastest first. */
  List<Parent> forBrowsers(SquidSettings settings) {
    return others(settings).stream().limit(MOST_FOR_BROWSERS).toList();
  }

  /** Whoever logs in here can do so at a federated one; who need not, may have no login. */
  private List<Parent> others(SquidSettings settings) {
    // The own proxy is in the PAC file too, so it counts as a live instance.
    return sorted(
        Availability.offered(catalogue.ofTypes(TYPE)),
        settings.parents().nodes(),
        service -> isFederated(service) == settings.needsLogin());
  }

  private List<Parent> parents(Parents wanted) {
    return sorted(
        catalogue.ofTypes(TYPE),
        wanted.nodes(),
        service -> !isFederated(service) || wanted.passLogins());
  }

  private List<Parent> sorted(
      List<Service> proxies, List<String> nodes, Predicate<Service> filter) {
    return Availability.offered(
            proxies.stream().filter(it -> fits(it, nodes) && filter.test(it)).toList())
        .stream()
        .flatMap(service -> parent(service).stream())
        .sorted(this::compare)
        .toList();
  }

  private int compare(Parent one, Parent other) {
    return delay(one).orElse(Paces.SILENCE).compareTo(delay(other).orElse(Paces.SILENCE));
  }

  private boolean isMuchFaster(Parent candidate, Parent than) {
    Optional<Duration> fast = delay(candidate);
    Optional<Duration> slow = delay(than);
    return fast.isPresent()
        && slow.isPresent()
        && fast.get().multipliedBy(MUCH_FASTER).plus(NOTICED).compareTo(slow.get()) < 0;
  }

  /** As measured; until then by the distance, which is gone twice before the first word. */
  private Optional<Duration> delay(Parent proxy) {
    return paces
        .of(proxy)
        .or(() -> catalogue.distance(proxy.node()).map(distance -> distance.multipliedBy(2)));
  }

  private static boolean isFederated(Service service) {
    return "Yes".equals(service.offer().attributes().get(FEDERATED));
  }

  private static boolean fits(Service service, List<String> nodes) {
    boolean named = nodes.contains(service.node());
    boolean known = service.trust() == Trust.VERIFIED || service.trust() == Trust.PINNED;
    return service.offer().type().equals(TYPE)
        && service.trust() != Trust.OWN
        && (nodes.isEmpty() ? known : named)
        && !service.elsewhere();
  }

  private Optional<Parent> parent(Service service) {
    ServiceEndpoint endpoint = service.offer().endpoints().get(0);
    try {
      InetAddress address = Hosts.address(endpoint.host());
      boolean here =
          address.isLoopbackAddress()
              || address.isLinkLocalAddress()
              || address.isAnyLocalAddress()
              || address.isMulticastAddress()
              || ownAddresses.contains(address.getHostAddress());
      return here
          ? Optional.empty()
          : Optional.of(new Parent(service.node(), endpoint.host(), endpoint.port()));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
