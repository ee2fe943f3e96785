package community.cloudy.services.watch;

import community.cloudy.gossip.discovery.Announcement;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.gossip.discovery.store.Sha256;
import community.cloudy.services.spi.peer.Agreement;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What watchers and those who ask them say to each other, in their signed announcements. */
final class Announced {
  /** The type of what each node with this module announces. */
  static final String WATCH = "watch";

  /** The type of a request to one watcher. */
  static final String REQUEST = "watch-request";

  /** Nodes that one can watch: their marks fill an attribute. */
  static final int MOST_WARDS = 50;

  /** Bytes of all addresses together: sealed, they fill two attributes. */
  static final int MOST_BYTES = 320;

  private static final int PART = Announcement.Offer.MAX_VALUE;

  /** An announcement must have one; nothing is asked there. */
  private static final ServiceEndpoint GOSSIP = new ServiceEndpoint("udp", "", 7946, "");

  private Announced() {}

  /**
   * A node's wish to be watched.
   *
   * @param key the fingerprint of its own
   * @param watchers all whom it asks, in the order in which they are to send
   * @param sealed its addresses, a line each
   * @param language of its alerts; empty in what older releases stored
   */
  record Request(String node, String key, List<String> watchers, String sealed, String language) {
    Agreement agreement() {
      return Agreement.incoming(WATCH, node, key, "");
    }
  }

  /** What a node says as a watcher. */
  record Watcher(String key, List<String> wards, List<String> told, String tests) {
    Delivery delivery(String node) {
      return Delivery.at(tests, wards.indexOf(mark(node)));
    }

    boolean watches(String node) {
      return wards.contains(mark(node));
    }

    boolean hasToldOf(String node) {
      return told.contains(mark(node));
    }
  }

  static ServiceSpec watcher(
      String key, List<String> wards, List<String> told, Function<String, Delivery> delivery) {
    String tests = wards.stream().map(delivery).map(Delivery::letter).collect(Collectors.joining());
    return spec(
        WATCH,
        WATCH,
        "Outage monitoring",
        Map.of("key", key, "wards", marks(wards), "told", marks(told), "tests", tests));
  }

  /** Returns what that node says as a watcher; empty if it is not there or has no watch. */
  static Optional<Watcher> watcher(List<Service> services, String node) {
    return signed(services, WATCH)
        .filter(it -> it.node().equals(node))
        .findFirst()
        .map(
            it ->
                new Watcher(
                    value(it, "key"), list(it, "wards"), list(it, "told"), value(it, "tests")));
  }

  static ServiceSpec request(int rank, String watcher, String sealed, String language) {
    int cut = Math.min(PART, sealed.length());
    return spec(
        "watch-" + (rank + 1),
        REQUEST,
        "Asks a neighbour to keep watch",
        Map.of(
            "watcher",
            watcher,
            "to",
            sealed.substring(0, cut),
            "to2",
            sealed.substring(cut),
            "language",
            language));
  }

  /** Returns what others ask of {@code watcher}, one for each node. */
  static List<Request> requests(List<Service> services, String watcher) {
    Map<String, List<Service>> byNode =
        signed(services, REQUEST)
            .filter(it -> !it.node().equals(watcher) && it.id().matches("watch-[1-3]"))
            .sorted(Comparator.comparing(Service::id))
            .collect(Collectors.groupingBy(Service::node, TreeMap::new, Collectors.toList()));
    return byNode.values().stream().flatMap(all -> request(all, watcher).stream()).toList();
  }

  private static Optional<Request> request(List<Service> ofNode, String watcher) {
    List<String> watchers = ofNode.stream().map(it -> value(it, "watcher")).toList();
    return Optional.of(watchers.indexOf(watcher))
        .filter(rank -> rank >= 0)
        .map(ofNode::get)
        .map(
            it ->
                new Request(
                    it.node(),
                    it.key().orElseThrow().fingerprint(),
                    watchers,
                    value(it, "to") + value(it, "to2"),
                    value(it, "language")));
  }

  private static ServiceSpec spec(String id, String type, String name, Map<String, String> said) {
    SortedMap<String, String> attributes = new TreeMap<>(said);
    attributes.put("guests", "no");
    return new ServiceSpec(
        id,
        new Announcement.Offer(type, name, "", List.of(GOSSIP), attributes, Health.unchecked()),
        Optional.empty());
  }

  private static Stream<Service> signed(List<Service> services, String type) {
    return services.stream().filter(it -> it.offer().type().equals(type) && it.key().isPresent());
  }

  private static String value(Service service, String attribute) {
    return service.offer().attributes().getOrDefault(attribute, "");
  }

  private static List<String> list(Service service, String attribute) {
    return List.of(value(service, attribute).split(",", -1));
  }

  private static String marks(List<String> nodes) {
    return nodes.stream().map(Announced::mark).collect(Collectors.joining(","));
  }

  /** Returns four characters that stand for a name. */
  private static String mark(String node) {
    byte[] hash = HexFormat.of().parseHex(Sha256.of(node.getBytes(StandardCharsets.UTF_8)), 0, 6);
    return Base64.getEncoder().encodeToString(hash);
  }
}
