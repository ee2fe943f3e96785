package community.cloudy.services.web.login;

import community.cloudy.services.web.caddy.Carried;
import community.cloudy.services.web.caddy.Door;
import community.cloudy.services.web.caddy.Door.Base;
import community.cloudy.services.web.caddy.Outside;
import community.cloudy.services.web.caddy.Site;
import community.cloudy.services.web.settings.Allowed;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The names that the door serves by HTTPS: people are led to no others.
 *
 * @param sites by name
 * @param bases the node's own names
 * @param outside the names by which people come from outside, at the usual port; one of them may be
 *     for the login
 * @param port for HTTPS
 */
public record Places(Map<String, Place> sites, Set<String> bases, Set<String> outside, int port) {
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
    Map<String, Place> places = new HashMap<>();
    Set<String> bases = new HashSet<>();
    for (Base base : door.bases()) {
      if (base.isSecure()) {
        bases.add(base.name());
        sites.forEach(
            (id, site) -> {
              for (String label : site.labels()) {
                String host = label + "." + base.name();
                Optional<Allowed> who = Optional.ofNullable(allowed.get(id));
                places.put(
                    host,
                    new Place(
                        site.title(),
                        host,
                        base.name(),
                        Optional.of(base.name()),
                        who,
                        Optional.ofNullable(tenants.get(id))));
              }
            });
      }
    }
    Outside outside = door.outside();
    outside
        .sites()
        .forEach(
            (host, id) ->
                places.put(
                    host,
                    new Place(
                        Objects.requireNonNull(sites.get(id)).title(),
                        host,
                        door.first().name(),
                        outside.login(),
                        Optional.ofNullable(allowed.get(id)),
                        Optional.ofNullable(tenants.get(id)))));
    return new Places(places, bases, outside.names(), door.httpsPort());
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
    return new Places(all, bases, outside, port);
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
