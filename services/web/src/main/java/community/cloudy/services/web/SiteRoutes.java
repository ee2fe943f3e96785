package community.cloudy.services.web;

import community.cloudy.containers.access.AccessStore;
import community.cloudy.containers.apps.FrontDoor;
import community.cloudy.services.spi.Labels;
import community.cloudy.services.spi.carry.Doorway;
import community.cloudy.services.web.caddy.Door;
import community.cloudy.services.web.caddy.HomeNetwork;
import community.cloudy.services.web.settings.WebSettings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Tells apps the names of their sites, also before they run. */
record SiteRoutes(
    Plan.Made made,
    WebSettings settings,
    List<Doorway.Lodger> lodgers,
    Map<String, String> pass,
    HomePorts ports) {
  FrontDoor.Route of(String stack, String service, String type) {
    Door door = made.door();
    String id = AccessStore.siteId(stack, service);
    Optional<Doorway.Lodger> lodger =
        lodgers.stream().filter(it -> it.stack().equals(stack)).findFirst();
    Set<String> urls = new LinkedHashSet<>();
    lodger
        .filter(it -> !it.certificate().isEmpty())
        .ifPresent(
            it -> {
              Door.Base home = new Door.Base(Lodgers.base(it, settings.zone().text()), true);
              it.sites().stream()
                  .filter(site -> site.service().equals(service))
                  .flatMap(site -> site.labels().stream())
                  .forEach(label -> urls.add(origin(home, label)));
            });
    List<String> labels =
        Stream.of(stack, id.replaceFirst("^container-", ""), id, type)
            .flatMap(text -> Labels.of(text).stream())
            .filter(label -> !isAnothers(label, id, stack))
            .toList();
    Stream.concat(Stream.of(door.first()), door.bases().stream())
        .forEach(base -> labels.forEach(label -> urls.add(origin(base, label))));
    door.outside()
        .sites()
        .forEach(
            (name, site) -> {
              if (site.equals(id)) {
                urls.add("https://" + name);
              }
            });
    InetAddress address = proxyAddress(settings);
    return new FrontDoor.Route(
        List.copyOf(urls),
        Optional.of(new InetSocketAddress(address, door.httpsPort()))
            .filter(any -> !door.certificates().isEmpty()),
        pass,
        lodger.isPresent(),
        door.home()
            .filter(any -> lodger.isEmpty())
            .flatMap(
                home ->
                    ports
                        .of(id)
                        .map(
                            port ->
                                new FrontDoor.HomePort(
                                    home.network().origin(port),
                                    new InetSocketAddress(address, port),
                                    home.network().lastingHosts().stream()
                                        .map(host -> HomeNetwork.origin(host, port))
                                        .toList()))));
  }

  /**
   * A stack gets its own name from a site that has it only as its type, which is the last label.
   */
  private boolean isAnothers(String label, String id, String stack) {
    return made.sites().byId().entrySet().stream()
        .filter(it -> !it.getKey().equals(id))
        .map(it -> it.getValue().labels())
        .anyMatch(
            labels ->
                (label.equals(stack) ? labels.subList(0, labels.size() - 1) : labels)
                    .contains(label));
  }

  private String origin(Door.Base base, String label) {
    return base.url(label, made.door().httpPort(), made.door().httpsPort()).replaceFirst("/$", "");
  }

  /** Returns where this node reaches its reverse proxy. */
  static InetAddress proxyAddress(WebSettings settings) {
    return settings.listen().stream()
        .filter(it -> !it.isAnyLocalAddress())
        .findFirst()
        .orElse(InetAddress.getLoopbackAddress());
  }
}
