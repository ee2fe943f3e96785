package community.cloudy.services.web;

import community.cloudy.containers.activation.ContainerService;
import community.cloudy.gossip.discovery.Announcement.Offer;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.services.spi.Entrance;
import community.cloudy.services.spi.Labels;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.web.caddy.Guard;
import community.cloudy.services.web.caddy.Site;
import community.cloudy.settings.Identifiers;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The web sites of this node: what runs in containers, whoever reaches its port, and what the node
 * announces besides. Names are those that the module bind gives the same services, and before them
 * what people call an app or a service here.
 *
 * @param byId by the id under which the community is told of them
 * @param closed those of containers whose port no other node reaches
 * @param listed those that people see who have no account here
 */
record Sites(Map<String, Site> byId, Map<ServiceSpec, Site> closed, List<Site> listed) {
  private static final Set<String> SCHEMES = Set.of("http", "https");

  /** Types that say it where nobody wrote a scheme. */
  private static final Set<String> TYPES = Set.of("web", "website");

  /** Copies all. */
  Sites {
    byId = Collections.unmodifiableMap(new LinkedHashMap<>(byId));
    closed = Collections.unmodifiableMap(new LinkedHashMap<>(closed));
    listed = List.copyOf(listed);
  }

  /** Who has taken which name. */
  private static final class Names {
    private final Set<String> taken = new LinkedHashSet<>();

    /** Returns those of {@code wanted} that are free, and takes them. */
    List<String> take(String... wanted) {
      List<String> names = new ArrayList<>();
      for (String text : wanted) {
        Labels.of(text).filter(taken::add).ifPresent(names::add);
      }
      return names;
    }
  }

  /** Finds them. */
  static Sites of(ModuleContext context) {
    Function<ServiceEndpoint, ServiceEndpoint> own = inside(context);
    Names names = new Names();
    Map<String, Site> sites = new LinkedHashMap<>();
    Map<ServiceSpec, Site> closed = new LinkedHashMap<>();
    for (ContainerService service : context.containerServices()) {
      Offer offer = service.spec().offer();
      String id = service.spec().id();
      site(offer, own, names.take(names(service.stack(), id)), service.host(), service.headers())
          .ifPresent(
              site -> {
                sites.put(id, site);
                if (!service.isOpen()) {
                  closed.put(service.spec(), site);
                }
              });
    }
    List<Service> announced =
        context.catalogue().of(context.node()).stream()
            .filter(service -> service.trust() == Service.Trust.OWN && !service.elsewhere())
            .filter(service -> !service.offer().type().equals(WebModule.TYPE))
            .toList();
    for (Service service : announced) {
      if (!sites.containsKey(service.id())) {
        site(
                service.offer(),
                own,
                names.take(called(service.offer()), service.id()),
                Optional.empty(),
                Guard.USUAL)
            .ifPresent(site -> sites.put(service.id(), site));
      }
    }
    withTypes(sites, context, announced, names);
    Set<String> unlisted =
        announced.stream()
            .filter(service -> !service.offer().isForGuests())
            .map(Service::id)
            .collect(Collectors.toSet());
    Map<String, Site> listed = new LinkedHashMap<>(sites);
    listed.keySet().removeAll(unlisted);
    return new Sites(sites, closed, List.copyOf(listed.values()));
  }

  /** Returns the names that a container's site asks for. */
  static String[] names(String stack, String id) {
    return new String[] {stack, id.replaceFirst("^container-", ""), id};
  }

  private static String called(Offer offer) {
    return Identifiers.of(offer.name(), 40);
  }

  /** Tells whether people open what is offered in a browser. */
  static boolean isWeb(Offer offer) {
    String scheme = offer.endpoints().get(0).scheme();
    return offer.hasPages()
        && (SCHEMES.contains(scheme) || (scheme.equals("tcp") && TYPES.contains(offer.type())));
  }

  private static Optional<Site> site(
      Offer offer,
      Function<ServiceEndpoint, ServiceEndpoint> own,
      List<String> labels,
      Optional<String> host,
      SortedMap<String, String> headers) {
    ServiceEndpoint at = offer.endpoints().get(0);
    if (!isWeb(offer) || labels.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(new Site(labels, offer.name(), own.apply(at), host, headers));
  }

  /** Whom others reach by a router's address is reached from inside at the box's own. */
  private static Function<ServiceEndpoint, ServiceEndpoint> inside(ModuleContext context) {
    String known = context.address().getHostAddress();
    InetAddress local = context.listenAddress();
    String inside =
        Entrance.of(local, List.of()).isTelling() ? local.getHostAddress() : "127.0.0.1";
    return at -> at.host().isEmpty() || at.host().equals(known) ? at.at(inside) : at;
  }

  /** The type of a service is a name, too: of the first that has it. */
  private static void withTypes(
      Map<String, Site> sites, ModuleContext context, List<Service> announced, Names names) {
    Map<String, String> types = new TreeMap<>();
    context.containerServices().forEach(s -> types.put(s.spec().id(), s.spec().offer().type()));
    announced.forEach(service -> types.putIfAbsent(service.id(), service.offer().type()));
    for (Map.Entry<String, Site> entry : sites.entrySet()) {
      Site site = entry.getValue();
      List<String> labels = new ArrayList<>(site.labels());
      labels.addAll(names.take(types.getOrDefault(entry.getKey(), "")));
      entry.setValue(new Site(labels, site.title(), site.at(), site.host(), site.headers()));
    }
  }

  /** Returns the dashboard as a site, told by the name that it knows of itself. */
  static Optional<Site> dashboard(ModuleContext context) {
    return context
        .dashboard()
        .map(
            at -> {
              String host = at.host().contains(":") ? "[" + at.host() + "]" : at.host();
              return new Site(
                  List.of("dashboard"),
                  "Cloudy",
                  at,
                  Optional.of(host + ":" + at.port()),
                  new TreeMap<>());
            });
  }
}
