package community.cloudy.containers.access;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import community.cloudy.base.Mappers;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * The access rules of one stack.
 *
 * @param id tells the stack from a later one of its name; it stays the same on another node
 * @param revision counts how often an admin has set a rule
 * @param sites by Compose service. A restriction stays here when its service is gone, until another
 *     service has inherited it
 * @param copyOf the stack that it may never be more open than, until it gets a rule of its own; or
 *     empty
 * @param removed whether the stack was removed with its data, and only backups remain
 * @param openings the exceptions that an admin has made
 */
public record StackAccess(
    String id,
    long revision,
    Map<String, Site> sites,
    String copyOf,
    boolean removed,
    Openings openings) {
  /** The key of a rule that is known before the stack's services are. */
  private static final String ALL = "*";

  private static final ObjectMapper JSON = Mappers.LENIENT;

  /** Where a site's port listens. */
  public enum Binding {
    /** On the network, around the reverse proxy. */
    NETWORK,
    /** On loopback, because its Compose file says so. */
    LOOPBACK,
    /** On loopback, although a restored Compose file may be older than that decision. */
    KEPT_ON_LOOPBACK
  }

  /**
   * One service's site.
   *
   * @param setting the key in the reverse proxy's settings whose changes it follows; or empty
   * @param inherited whether it was private before it had that key, so that removing the key does
   *     not open it
   * @param port where it was last published; 0 if unknown
   */
  public record Site(
      AccessRule rule, String setting, boolean inherited, int port, Binding binding) {
    /** Checks that nothing is missing. */
    public Site {
      Objects.requireNonNull(rule);
      Objects.requireNonNull(setting);
      Objects.requireNonNull(binding);
    }

    /** Makes one that is tied to nothing on this node yet. */
    public Site(AccessRule rule) {
      this(rule, "", false, 0, Binding.NETWORK);
    }

    /** Returns it with another rule. */
    public Site with(AccessRule other) {
      return with(other, setting);
    }

    /** Returns it with another rule that follows a key of the settings. */
    public Site with(AccessRule other, String key) {
      return new Site(
          other,
          key,
          other.restricts() && (key.equals(setting) ? inherited : rule.restricts()),
          port,
          other.restricts() || binding == Binding.NETWORK ? binding : Binding.LOOPBACK);
    }

    /** Returns it as it runs now; {@code open} if the network reaches its port. */
    public Site seenAt(int now, boolean open) {
      return new Site(
          rule,
          setting,
          inherited,
          now,
          open ? Binding.NETWORK : binding == Binding.NETWORK ? Binding.LOOPBACK : binding);
    }

    boolean proxyOnly() {
      return rule.restricts() && binding != Binding.NETWORK;
    }
  }

  /** Checks that nothing is missing. */
  public StackAccess {
    Objects.requireNonNull(id);
    sites = Collections.unmodifiableSortedMap(new TreeMap<>(Map.copyOf(sites)));
    Objects.requireNonNull(copyOf);
    // Earlier releases stored none.
    openings = Objects.requireNonNullElse(openings, Openings.UNDECIDED).within(restricted(sites));
  }

  private static Set<String> restricted(Map<String, Site> sites) {
    Set<String> services = new TreeSet<>(sites.keySet());
    services.removeIf(it -> !Objects.requireNonNull(sites.get(it)).rule().restricts());
    return services;
  }

  /** Makes one without exceptions. */
  public StackAccess(
      String id, long revision, Map<String, Site> sites, String copyOf, boolean removed) {
    this(id, revision, sites, copyOf, removed, Openings.NONE);
  }

  /** Returns it with other exceptions. */
  public StackAccess with(Openings other) {
    return new StackAccess(id, revision, sites, copyOf, removed, other);
  }

  /** Returns that of a new stack whose sites all get {@code rule}. */
  public static StackAccess of(AccessRule rule) {
    return new StackAccess(UUID.randomUUID().toString(), 0, Map.of(ALL, new Site(rule)), "", false);
  }

  /** Reads what {@link #json} wrote; what is damaged closes all sites. */
  public static StackAccess read(String json) {
    try {
      return Objects.requireNonNullElse(
          JSON.readValue(json, StackAccess.class), of(AccessRule.CLOSED));
    } catch (JsonProcessingException e) {
      return of(AccessRule.CLOSED);
    }
  }

  /** Returns it as it is stored. */
  public JsonNode json() {
    return JSON.valueToTree(this);
  }

  /** Returns the rule of a service; an unknown one gets all restrictions of the stack. */
  public AccessRule rule(String service) {
    AccessRule all = sitesFor(service).map(Site::rule).reduce(AccessRule.OPEN, AccessRule::and);
    return all.restricts() ? all : AccessRule.OPEN;
  }

  /** Returns it with a site for each of these services: a renamed one keeps its rule. */
  public StackAccess withServices(Set<String> services) {
    if (services.isEmpty()) {
      return this;
    }
    Map<String, Site> next = new TreeMap<>(sites);
    next.keySet().retainAll(services);
    Map<String, Site> gone = new TreeMap<>(sites);
    gone.keySet().removeAll(services);
    List<String> added = services.stream().filter(it -> !sites.containsKey(it)).toList();
    if (added.size() == 1 && gone.size() == 1) {
      next.put(added.get(0), gone.values().iterator().next());
    } else if (added.isEmpty()) {
      gone.remove(ALL);
      gone.values()
          .removeIf(
              site ->
                  !site.rule().restricts()
                      || next.values().stream().anyMatch(it -> it.rule().equals(site.rule())));
      next.putAll(gone);
    } else {
      for (String service : added) {
        Binding binding = keepsOnLoopback(service) ? Binding.KEPT_ON_LOOPBACK : Binding.NETWORK;
        next.put(service, new Site(rule(service), "", false, 0, binding));
      }
    }
    return withSites(next);
  }

  /** Returns it with other sites. */
  public StackAccess withSites(Map<String, Site> other) {
    return new StackAccess(id, revision, other, copyOf, removed, openings);
  }

  /** Returns it with each site changed, by service. */
  public StackAccess map(BiFunction<String, Site, Site> change) {
    Map<String, Site> next = new TreeMap<>(sites);
    next.replaceAll(change);
    return withSites(next);
  }

  /** Returns it with a rule that an admin has just set. */
  public StackAccess set(String service, AccessRule rule, String setting) {
    Map<String, Site> next = new TreeMap<>(sites);
    next.put(service, sites.getOrDefault(service, new Site(rule)).with(rule, setting));
    return new StackAccess(id, revision + 1, next, "", removed, openings);
  }

  /** Returns it no more open than {@code other}. */
  public StackAccess and(StackAccess other) {
    return map((service, site) -> site.with(other.rule(service).and(site.rule())));
  }

  /** Returns it as the copy of another stack, or of none. */
  public StackAccess copyOf(String original) {
    return new StackAccess(id, revision, sites, original, removed, openings);
  }

  /** Returns it with the ports kept on loopback that only the proxy reaches in {@code original}. */
  StackAccess confinedLike(StackAccess original) {
    return map(
        (service, site) ->
            original.sitesFor(service).anyMatch(Site::proxyOnly)
                ? new Site(
                    site.rule(),
                    site.setting(),
                    site.inherited(),
                    site.port(),
                    Binding.KEPT_ON_LOOPBACK)
                : site);
  }

  /** Tells whether any of its sites asks for a login. */
  public boolean isPrivate() {
    return !removed && sites.values().stream().anyMatch(it -> it.rule().restricts());
  }

  /**
   * Tells whether its ports must listen on loopback, apart from the exceptions. An app that waits
   * for its admin is closed by its own files.
   */
  public boolean closesPorts() {
    return !removed
        && !openings.undecided()
        && sites.values().stream()
            .anyMatch(it -> it.rule().restricts() && !it.rule().awaitsClaim());
  }

  /**
   * Tells whether one port must listen on loopback, whatever the stack's files say.
   *
   * @param labels the service's, which say whether it has a site and at which port
   * @param containerPort a number, or a range
   */
  public boolean closes(
      String service, Map<String, String> labels, String containerPort, String protocol) {
    boolean isSite =
        labels.containsKey("cloudy.service.type")
            && protocol.equals("tcp")
            && !containerPort.contains("-")
            && SiteLabels.matchPort(labels, containerPort);
    return (closesPorts() || (isSite && staysClosed(service)))
        && !openings.ports().contains(Openings.port(service, containerPort, protocol));
  }

  /** Tells whether a service's site must listen on loopback, whatever its file says. */
  public boolean keepsOnLoopback(String service) {
    return sitesFor(service).anyMatch(site -> site.binding() == Binding.KEPT_ON_LOOPBACK);
  }

  /** Tells the same, also of a private site's closed port, which no edit of its file may open. */
  public boolean staysClosed(String service) {
    return keepsOnLoopback(service)
        || sitesFor(service).anyMatch(site -> site.proxyOnly() && !site.rule().awaitsClaim());
  }

  private Stream<Site> sitesFor(String service) {
    return sites.containsKey(service) ? Stream.of(sites.get(service)) : sites.values().stream();
  }

  boolean decided() {
    return !sites.containsKey(ALL) || rule(ALL).restricts();
  }

  StackAccess removed(boolean now) {
    return new StackAccess(id, revision, sites, copyOf, now, openings);
  }

  /** Returns the same rules for a different stack. */
  StackAccess withNewId() {
    return new StackAccess(UUID.randomUUID().toString(), 0, sites, copyOf, false);
  }

  /** Returns the rules without their ties to a name and a node. */
  StackAccess detached() {
    return map((service, site) -> new Site(site.rule(), "", false, 0, site.binding())).copyOf("");
  }

  /**
   * Returns it with the restrictions of a backup of the same stack that is newer, as after the node
   * was restored from an older one. Another node's admin cannot replace a restriction.
   */
  StackAccess updatedBy(StackAccess saved) {
    Openings narrowed = openings.updatedBy(saved.openings);
    if (saved.revision <= revision) {
      return with(narrowed);
    }
    StackAccess next =
        map(
            (service, site) -> {
              AccessRule newer = saved.rule(service);
              boolean mayReplace =
                  !site.rule().restricts() || site.rule().node().equals(newer.node());
              return newer.restricts() && mayReplace ? site.with(newer) : site;
            });
    return new StackAccess(id, saved.revision, next.sites, copyOf, removed, narrowed);
  }
}
