package community.cloudy.services.web.login;

import community.cloudy.services.web.caddy.Door;
import community.cloudy.services.web.caddy.Home;
import community.cloudy.services.web.caddy.Site;
import community.cloudy.services.web.settings.Allowed;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What is served on the home network.
 *
 * @param origin where people log in
 * @param sites by id; the host of each is its origin
 */
public record HomePlaces(String origin, SortedMap<String, Place> sites) {
  /** Nothing is. */
  public static final HomePlaces NONE = new HomePlaces("", new TreeMap<>());

  /** Finds them, from who may open which site and whose it is, by id. */
  public static HomePlaces of(
      Door door, Map<String, Allowed> allowed, Map<String, String> tenants) {
    if (door.home().isEmpty()) {
      return NONE;
    }
    Home home = door.home().get();
    SortedMap<String, Place> sites = new TreeMap<>();
    for (Map.Entry<String, Site> site : home.byId().entrySet()) {
      String id = site.getKey();
      sites.put(
          id,
          new Place(
              title(site.getValue(), home),
              home.origin(id).orElseThrow(),
              door.first().name(),
              Optional.empty(),
              Optional.ofNullable(allowed.get(id)),
              Optional.ofNullable(tenants.get(id))));
    }
    return new HomePlaces(home.network().origin(door.httpPort()), sites);
  }

  /** A clone has the title of its original. */
  private static String title(Site site, Home home) {
    long alike =
        home.byId().values().stream().filter(it -> it.title().equals(site.title())).count();
    return alike > 1 ? site.title() + " (" + site.labels().get(0) + ")" : site.title();
  }

  Optional<Place> site(String id) {
    return Optional.ofNullable(sites.get(id));
  }
}
