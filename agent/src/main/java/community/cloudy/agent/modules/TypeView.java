package community.cloudy.agent.modules;

import community.cloudy.agent.community.Services;
import community.cloudy.gossip.discovery.Availability;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.services.spi.ChangedNodes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The services of some types, as an immutable list that modules may poll. A long list is kept, and
 * only the nodes that changed are decoded again. Thread-safe.
 */
final class TypeView {
  /** With fewer services of its types, it is read anew each time. */
  private static final int LONG = 32;

  /** Nodes: twice what is promised, so that most losses need no new search. */
  private static final int NEAREST = 32;

  /**
   * Ages, order and witnesses' silence drift without a signal; so this bounds the cost of
   * following.
   */
  private static final long FRESH_PER_SERVICE = TimeUnit.MILLISECONDS.toNanos(500);

  private final ChangedNodes changed = new ChangedNodes(1000);
  private final Selection selection;
  private List<Service> list = List.of();
  private Comparator<Service> order = Comparator.comparing(Service::node);
  private long freshUntil;
  private int scanned;
  private boolean isCut;

  /**
   * Which services a view holds; with {@code nearest}, those of the first few nodes, unless they
   * are failing.
   */
  record Selection(Set<String> types, Optional<String> attribute, boolean nearest) {
    boolean includes(Service service) {
      return HostCatalogue.isListed(service)
          && attribute.map(it -> service.offer().attributes().containsKey(it)).orElse(true)
          && !(nearest && service.availability() == Availability.UNAVAILABLE);
    }
  }

  TypeView(Selection selection) {
    this.selection = selection;
  }

  void changed(Optional<String> node) {
    changed.accept(node);
  }

  synchronized List<Service> read(Services services, Supplier<Comparator<Service>> nearestFirst) {
    if (scanned < LONG || System.nanoTime() - freshUntil >= 0) {
      changed(Optional.empty());
    }
    Runnable scan = () -> scan(services, nearestFirst.get());
    changed.drain(nodes -> replace(nodes, services), scan);
    if (isCut && nodes(list) < NEAREST / 2) {
      scan.run();
    }
    return list;
  }

  private void scan(Services services, Comparator<Service> nearestFirst) {
    // Failed nodes must not take the room of live ones.
    order =
        selection.nearest()
            ? Comparator.comparing((Service it) -> !it.availability().isLive())
                .thenComparing(nearestFirst)
            : nearestFirst;
    scanned = 0;
    isCut = false;
    List<Service> next = new ArrayList<>();
    services
        .ofTypes(selection.types())
        .forEach(
            service -> {
              scanned++;
              insert(service, next);
            });
    list = Collections.unmodifiableList(next);
    freshUntil = System.nanoTime() + FRESH_PER_SERVICE * scanned;
  }

  private void replace(Set<String> nodes, Services services) {
    if (nodes.isEmpty()) {
      return;
    }
    List<Service> next = new ArrayList<>(list);
    next.removeIf(service -> nodes.contains(service.node()));
    services.stored(nodes, selection.types()).forEach(service -> insert(service, next));
    list = Collections.unmodifiableList(next);
  }

  private void insert(Service service, List<Service> sorted) {
    if (!selection.includes(service)) {
      return;
    }
    int found = Collections.binarySearch(sorted, service, order);
    int at = found < 0 ? -found - 1 : found;
    // Behind the last node of a cut list, those that were left out may be nearer.
    if (isCut && at == sorted.size() && (at == 0 || !lastNode(sorted).equals(service.node()))) {
      return;
    }
    sorted.add(at, service);
    // By nodes, so that one with many services cannot displace all others.
    if (selection.nearest() && nodes(sorted) > NEAREST) {
      String farthest = lastNode(sorted);
      sorted.removeIf(it -> it.node().equals(farthest));
      isCut = true;
    }
  }

  private static String lastNode(List<Service> services) {
    return services.get(services.size() - 1).node();
  }

  private static long nodes(List<Service> services) {
    return services.stream().map(Service::node).distinct().count();
  }
}
