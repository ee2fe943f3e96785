package community.cloudy.services.bind.live;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** The services by type and by DNS-SD type, nearest first. Used by one thread. */
final class PlaceIndex {
  /** named takes no more records of one name and type (max-records-per-type). */
  static final int MAX_LIST = 100;

  private final Map<String, List<Place>> byHost = new HashMap<>();
  private final Map<String, NavigableSet<Place>> byKind = new HashMap<>();
  private final Map<String, NavigableSet<Place>> byType = new HashMap<>();

  private final Map<String, NavigableSet<Place>> offered = new TreeMap<>();
  private final Map<String, Place> nearestOfType = new HashMap<>();
  private final Nearest nearest = new Nearest();
  private final Set<String> changedKinds = new HashSet<>();
  private final Set<String> changedTypes = new HashSet<>();

  private static NavigableSet<Place> none() {
    return new TreeSet<>(Place.NEAREST_FIRST);
  }

  /** Replaces the services of a host. */
  void put(String host, List<Place> places) {
    List<Place> before = byHost.getOrDefault(host, List.of());
    // The indexes keep the old instance of an unchanged place.
    List<Place> now =
        places.stream()
            .map(it -> before.contains(it) ? before.get(before.indexOf(it)) : it)
            .toList();
    before.stream().filter(it -> !now.contains(it)).forEach(it -> change(it, Set::remove));
    now.stream().filter(it -> !before.contains(it)).forEach(it -> change(it, Set::add));
    if (now.isEmpty()) {
      byHost.remove(host);
    } else {
      byHost.put(host, now);
    }
  }

  private void change(Place place, BiConsumer<Set<Place>, Place> how) {
    how.accept(byType.computeIfAbsent(place.type(), any -> none()), place);
    changedTypes.add(place.type());
    for (String kind : place.kinds()) {
      how.accept(byKind.computeIfAbsent(kind, any -> none()), place);

      NavigableSet<Place> listed = offered.getOrDefault(kind, none());
      // A live one displaces all last resorts, however far it is.
      if (listed.size() < MAX_LIST
          || !listed.first().availability().isLive()
          || Place.NEAREST_FIRST.compare(place, listed.last()) <= 0) {
        changedKinds.add(kind);
      }
    }
  }

  /** Chooses anew where something changed; returns the hosts that entered or left a list. */
  Set<String> choose() {
    Set<String> hosts = new HashSet<>();
    for (String kind : changedKinds) {
      relist(kind, hosts);
      byKind.remove(kind, none());
    }
    for (String type : changedTypes) {
      nearestOfType.remove(type);
      nearest
          .of(type, List.copyOf(byType.getOrDefault(type, none())))
          .ifPresent(place -> nearestOfType.put(type, place));
      byType.remove(type, none());
    }
    changedKinds.clear();
    changedTypes.clear();
    return hosts;
  }

  private void relist(String kind, Set<String> hosts) {
    NavigableSet<Place> before = offered.getOrDefault(kind, none());
    NavigableSet<Place> now = none();
    Place.offered(byKind.getOrDefault(kind, none())).limit(MAX_LIST).forEach(now::add);
    Stream.concat(
            before.stream().filter(it -> !now.contains(it)),
            now.stream().filter(it -> !before.contains(it)))
        .forEach(it -> hosts.add(it.host()));
    offered.put(kind, now);
    offered.remove(kind, none());
  }

  List<Place> of(String host) {
    return byHost.getOrDefault(host, List.of());
  }

  /** Tells whether the service is among the SRV records of a DNS-SD type, and is browsed. */
  boolean isOffered(String kind, Place place) {
    return offered.getOrDefault(kind, none()).contains(place);
  }

  Set<String> hosts() {
    return byHost.keySet();
  }

  Set<String> kinds() {
    return offered.keySet();
  }

  Map<String, Place> nearestOfType() {
    return nearestOfType;
  }
}
