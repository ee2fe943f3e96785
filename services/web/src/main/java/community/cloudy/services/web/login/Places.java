package community.cloudy.services.web.login;

import community.cloudy.services.web.caddy.Carried;
import community.cloudy.services.web.caddy.Door;
import community.cloudy.services.web.caddy.Door.Base;
import community.cloudy.services.web.caddy.Home;
import community.cloudy.services.web.caddy.Outside;
import community.cloudy.services.web.caddy.Site;
import community.cloudy.services.web.settings.Allowed;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What the reverse proxy serves: people are led nowhere else.
 *
 * @param sites by their names with HTTPS
 * @param bases the node's own names
 * @param outside the names by which people come from outside, at the usual port; one of them may be
 *     for the login
 * @param port for HTTPS
 * @param apps this node's sites, by id
 * @param home what is served without HTTPS
 * @param dashboard its URL by name, if it has one
 */
public record Places(
    Map<String, Place> sites,
    Set<String> bases,
    Set<String> outside,
    int port,
    Map<String, App> apps,
    Optional<Home> home,
    int httpPort,
    Optional<String> dashboard) {
  /** A site of this node, and the place that people are told. */
  public record App(Site site, Place place) {}

  /** Makes those of a login that has only names. */
  public Places(Map<String, Place> sites, Set<String> bases, Set<String> outside, int port) {
    this(sites, bases, outside, port, Map.of(), Optional.empty(), 80, Optional.empty());
  }

  /** Copies the collections. */
  public Places {
    sites = Map.copyOf(sites);
    bases = Set.copyOf(bases);
    outside = Set.copyOf(outside);
  }

  /**
   * Finds them.
   *
   * @param sites by id
   * @param allowed who may open which, by id
   * @param tenants the logins of the tenants whose sites they are, by id
   */
  public static Places of(
      Door door,
      Map<String, Site> sites,
      Map<String, Allowed> allowed,
      Map<String, String> tenants) {
    Set<String> bases =
        door.bases().stream().filter(Base::isSecure).map(Base::name).collect(Collectors.toSet());
    String first = door.first().name();
    Map<String, Long> titles =
        sites.values().stream().collect(Collectors.groupingBy(Site::title, Collectors.counting()));
    Map<String, App> apps = new TreeMap<>();
    Map<String, Place> places = new HashMap<>();
    sites.forEach(
        (id, site) -> {
          String name = site.labels().get(0);
          // A clone has the title of its original.
          String title =
              site.title() + (titles.getOrDefault(site.title(), 0L) > 1 ? " (" + name + ")" : "");
          Place place =
              new Place(
                  title,
                  name + "." + first,
                  first,
                  Optional.of(first),
                  Optional.ofNullable(allowed.get(id)),
                  Optional.ofNullable(tenants.get(id)),
                  id);
          apps.put(id, new App(site, place));
          for (String base : bases) {
            for (String label : site.labels()) {
              places.put(label + "." + base, place.at(label + "." + base, base, Optional.of(base)));
            }
          }
        });
    Outside outside = door.outside();
    outside
        .sites()
        .forEach(
            (host, id) ->
                places.put(
                    host,
                    Objects.requireNonNull(apps.get(id)).place().at(host, first, outside.login())));
    return new Places(
        places,
        bases,
        outside.names(),
        door.httpsPort(),
        apps,
        door.home(),
        door.httpPort(),
        door.dashboard()
            .filter(any -> door.first().isSecure())
            .map(any -> door.first().url("", door.httpPort(), door.httpsPort())));
  }

  Optional<App> app(String id) {
    return Optional.ofNullable(apps.get(id));
  }

  /** Returns these and sites of other nodes, for which people log in at {@code login}. */
  public Places with(Map<Carried, Optional<Allowed>> carried, String login) {
    Map<String, Place> all = new HashMap<>(sites);
    carried.forEach(
        (one, who) ->
            one.hosts()
                .forEach(
                    host ->
                        all.put(
                            host,
                            new Place(
                                one.site().title(),
                                host,
                                one.base(),
                                Optional.of(login),
                                who,
                                Optional.empty()))));
    return new Places(all, bases, outside, port, apps, home, httpPort, dashboard);
  }

  /** Returns what stands at a name. */
  public Optional<Place> at(String host) {
    return Optional.ofNullable(sites.get(host));
  }

  /** Returns the address of a name, without a slash at its end. */
  public String url(String host) {
    return "https://" + host + (port == 443 || outside.contains(host) ? "" : ":" + port);
  }
}
