package community.cloudy.services.bind.live;

import static java.util.stream.Collectors.groupingBy;

import community.cloudy.gossip.discovery.Announcement.Offer;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.discovery.mdns.DnsNames;
import community.cloudy.services.bind.zone.Records;
import community.cloudy.services.spi.Labels;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.SRVRecord;

/**
 * Makes the records of what the community announces: {@code NODE}, {@code SERVICE.NODE} and {@code
 * TYPE.NODE}; {@code TYPE.nearest} for the nearest healthy node that offers a type; and for those
 * who browse, SRV and DNS-SD (RFC 2782, RFC 6763). Where a node has a front door, all other names
 * below {@code NODE} lead there, too. What is said to be at a third party's address has no name
 * here. Used by one thread.
 */
public final class CommunityNames {
  /** Stands for the records that belong to no node. */
  static final String SHARED = "";

  /** What lets people in to all web sites of its node, by names that it gives them. */
  private static final String DOOR = "door";

  private static final int MOST_DECODED = 64;

  /** HAProxy sends nothing to a server whose SRV record has the weight 0. */
  private static final int WEIGHT = 1;

  private final Name zone;
  private final long ttl;
  private final PlaceIndex index = new PlaceIndex();

  /**
   * What names are made of.
   *
   * @param node this node's name
   * @param self its address
   * @param server the address at which its DNS server is asked
   * @param services of the nodes that have a label
   */
  record Source(
      String node,
      InetAddress self,
      InetAddress server,
      Function<String, List<Service>> services,
      Function<String, Optional<Duration>> distance) {}

  /** Makes names in {@code zone}. */
  public CommunityNames(Name zone, Duration ttl) {
    this.zone = zone;
    this.ttl = ttl.toSeconds();
  }

  /**
   * Returns all records but those of the zone itself.
   *
   * @param node this node's name
   * @param self its address
   * @param server the address at which its DNS server is asked
   * @param services of the community, the nearest first
   * @param distance to a node
   */
  public Set<Record> of(
      String node,
      InetAddress self,
      InetAddress server,
      List<Service> services,
      Function<String, Optional<Duration>> distance) {
    Map<String, List<Service>> byLabel =
        services.stream().collect(groupingBy(it -> Labels.ofNode(it.node()).orElse(SHARED)));
    Set<String> labels = new HashSet<>(byLabel.keySet());
    labels.addAll(index.hosts());
    Labels.ofNode(node).ifPresent(labels::add);
    Source source =
        new Source(node, self, server, label -> byLabel.getOrDefault(label, List.of()), distance);
    return update(labels, source).values().stream()
        .flatMap(Set::stream)
        .collect(Collectors.toSet());
  }

  /**
   * Returns the records of these labels, of those whose place in a list they change, and the
   * shared.
   */
  Map<String, Set<Record>> update(Set<String> labels, Source source) {
    // Decoding is most of the work, but a whole community's services would fill the heap.
    Map<String, List<Service>> decoded = new HashMap<>();
    Function<String, List<Service>> servicesOf =
        labels.size() > MOST_DECODED
            ? source.services()
            : label -> decoded.computeIfAbsent(label, source.services());
    labels.forEach(label -> index.put(label, places(label, servicesOf.apply(label), source)));
    Set<String> changed = index.choose();
    changed.addAll(labels);
    Map<String, Set<Record>> parts = new HashMap<>();
    changed.forEach(label -> parts.put(label, records(label, servicesOf.apply(label), source)));
    Set<Record> shared = new HashSet<>();
    addresses(shared, Records.below("ns1", zone), List.of(source.server()));
    Name below = Records.below(Labels.NEAREST, zone);
    index
        .nearestOfType()
        .forEach((type, place) -> addresses(shared, Records.below(type, below), place.addresses()));
    Name services = services();
    index.kinds().stream()
        .limit(PlaceIndex.MAX_LIST)
        .forEach(kind -> shared.add(pointer(services, browsed(kind))));
    parts.put(SHARED, shared);
    return parts;
  }

  /** Returns the labels of the nodes that have services. */
  Set<String> labels() {
    return index.hosts();
  }

  /**
   * Returns the records of a node whose services are not stored: all its names lead to its address.
   */
  Set<Record> ofDistant(String label, InetAddress address) {
    Name host = Records.below(label, zone);
    return Set.of(
        Records.address(host, ttl, address),
        Records.address(Records.below("*", host), ttl, address));
  }

  private static List<Place> places(String label, List<Service> services, Source source) {
    Hosts hosts = new Hosts(source.node(), source.self(), services);
    List<Place> places = new ArrayList<>();
    for (Service service : named(services, hosts).values()) {
      Optional<Duration> far =
          service.trust() == Service.Trust.OWN
              ? Optional.of(Duration.ZERO)
              : source.distance().apply(service.node());
      Labels.of(service.offer().type())
          .ifPresent(
              type ->
                  places.add(
                      new Place(
                          label,
                          service.id(),
                          type.intern(),
                          kinds(service),
                          service.availability(),
                          hosts.addresses(label),
                          far.map(Duration::toNanos).orElse(Place.FAR))));
    }
    return places;
  }

  private static Map<String, Service> named(List<Service> services, Hosts hosts) {
    Map<String, Service> byId = new TreeMap<>();
    services.stream()
        .filter(it -> !it.elsewhere() && hosts.of(it).isPresent() && Labels.of(it.id()).isPresent())
        .forEach(it -> byId.putIfAbsent(it.id(), it));
    return byId;
  }

  private static List<String> kinds(Service service) {
    String type = service.offer().type();
    Set<String> kinds = new LinkedHashSet<>();
    kinds.add(DnsNames.serviceType(type, service.offer().endpoints().get(0).scheme()));
    kinds.add(DnsNames.serviceType(type, ""));
    if (type.indexOf('_') >= 0) {
      // RFC 6335 has no such names, but programs ask for some that are older, as for _apt_proxy.
      String protocol = kinds.iterator().next().replaceFirst("^[^.]*", "");
      kinds.add("_" + type.toLowerCase(Locale.ROOT).replace('.', '-') + protocol);
    }
    return List.copyOf(kinds.stream().map(String::intern).toList());
  }

  private Set<Record> records(String label, List<Service> services, Source source) {
    Hosts hosts = new Hosts(source.node(), source.self(), services);
    Set<Record> records = new HashSet<>();
    if (hosts.labels().contains(label)) {
      addresses(records, Records.below(label, zone), hosts.addresses(label));
    }
    Map<String, Service> byId = named(services, hosts);
    for (Place place : index.of(label)) {
      Optional.ofNullable(byId.get(place.id())).ifPresent(it -> names(records, place, it.offer()));
    }
    return Set.copyOf(records);
  }

  private void names(Set<Record> records, Place place, Offer offer) {
    Name host = Records.below(place.host(), zone);
    Name target = Records.below(Labels.of(place.id()).orElseThrow(), host);
    addresses(records, target, place.addresses());
    addresses(records, Records.below(place.type(), host), place.addresses());
    if (place.type().equals(DOOR)) {
      addresses(records, Records.below("*", host), place.addresses());
    }
    ServiceEndpoint endpoint = offer.endpoints().get(0);
    for (String kind : place.kinds()) {
      if (index.isOffered(kind, place)) {
        Name instance = Records.below(instance(place, offer), browsed(kind));
        records.add(pointer(browsed(kind), instance));
        records.add(new SRVRecord(instance, DClass.IN, ttl, 0, 0, endpoint.port(), target));
        records.add(Records.text(instance, ttl, texts(offer, endpoint)));
        records.add(
            new SRVRecord(
                browsed(kind), DClass.IN, ttl, place.priority(), WEIGHT, endpoint.port(), target));
      }
    }
  }

  private Name browsed(String kind) {
    int dot = kind.indexOf('.');
    return Records.below(kind.substring(0, dot), Records.below(kind.substring(dot + 1), zone));
  }

  /** The node is part of the name for people, so that two of one name differ. */
  private static String instance(Place place, Offer offer) {
    String name =
        offer.name() + " (" + Labels.of(place.id()).orElseThrow() + ") on " + place.host();
    String whole = Labels.instance(name, 63);
    // What was cut off may have been all that told two apart.
    return whole.equals(name)
        ? name
        : Labels.instance(name, 54) + "~%08x".formatted(name.hashCode());
  }

  private static List<String> texts(Offer offer, ServiceEndpoint endpoint) {
    List<String> texts = new ArrayList<>();
    if (!endpoint.path().isEmpty()) {
      texts.add("path=" + endpoint.path());
    }
    offer.attributes().forEach((key, value) -> texts.add(key + "=" + value));
    return texts.isEmpty() ? List.of("") : texts;
  }

  private Name services() {
    return Records.below("_services", Records.below("_dns-sd", Records.below("_udp", zone)));
  }

  private PTRRecord pointer(Name from, Name to) {
    return new PTRRecord(from, DClass.IN, ttl, to);
  }

  private void addresses(Set<Record> records, Name name, List<InetAddress> addresses) {
    addresses.forEach(address -> records.add(Records.address(name, ttl, address)));
  }
}
