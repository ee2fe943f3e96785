package community.cloudy.agent.containers;

import community.cloudy.agent.community.ServiceIds;
import community.cloudy.agent.community.Services;
import community.cloudy.base.Message;
import community.cloudy.base.state.ClosedFiles;
import community.cloudy.containers.activation.Board;
import community.cloudy.gossip.discovery.Announcement.Offer;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.discovery.ServiceSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Announces containers whose labels ask for it, except those that a person keeps from the
 * community. Their ids are kept in a file, for an update makes the containers anew. May be used
 * from any thread.
 */
public final class SharedContainers implements Board {
  private static final String CONTAINER = "container";

  private final Services services;
  private final ServiceIds file;
  private final Predicate<String> isBehindNat;
  private final Predicate<String> isPrivate;
  private final Function<String, Optional<Message>> siteFailure;
  private final Set<String> kept;
  private final Map<String, ServiceSpec> unshared = new TreeMap<>();

  SharedContainers(
      Services services,
      Path file,
      Predicate<String> isBehindNat,
      Predicate<String> isPrivate,
      Function<String, Optional<Message>> siteFailure) {
    this.siteFailure = siteFailure;
    this.isPrivate = isPrivate;
    this.isBehindNat = isBehindNat;
    this.services = services;
    this.file = new ServiceIds(file);
    kept = new TreeSet<>(this.file.read());
  }

  /** Returns what containers offer and a person keeps from the community. */
  public synchronized List<ServiceSpec> unshared() {
    return List.copyOf(unshared.values());
  }

  /** Withdraws the service of a container until it is shared again; false if it is of none. */
  public synchronized boolean unshare(String id) {
    for (ServiceSpec spec : services.own()) {
      String container = spec.offer().attributes().getOrDefault(CONTAINER, "");
      if (spec.id().equals(id)
          && !container.isEmpty()
          && id.equals(ServiceSpec.idOf(CONTAINER, container))) {
        kept.add(id);
        file.write(kept);
        unshared.put(id, spec);
        services.withdraw(id);
        return true;
      }
    }
    return false;
  }

  /** Announces what {@link #unshare} withdrew; false if there is no such service. */
  public synchronized boolean share(String id) {
    ServiceSpec spec = unshared.get(id);
    if (spec == null) {
      return false;
    }
    services.announce(spec, true);
    unshared.remove(id);
    kept.remove(id);
    file.write(kept);
    return true;
  }

  @Override
  public synchronized List<ServiceSpec> own() {
    return Stream.concat(services.own().stream(), unshared.values().stream()).toList();
  }

  @Override
  public ServiceSpec advertised(ServiceSpec local) {
    Offer offer = local.offer();
    List<ServiceEndpoint> endpoints =
        offer.endpoints().stream().map(at -> isBehindNat.test(at.host()) ? at.at("") : at).toList();
    TreeMap<String, String> attributes = new TreeMap<>(offer.attributes());
    if (isPrivate.test(local.id())) {
      // Its port is open, but no public page may list it.
      attributes.put("guests", "no");
    }
    return new ServiceSpec(
        local.id(),
        new Offer(
            offer.type(), offer.name(), offer.description(), endpoints, attributes, offer.health()),
        local.plan());
  }

  @Override
  public synchronized void announce(ServiceSpec spec) {
    if (kept.contains(spec.id()) || ClosedFiles.has(file.file())) {
      unshared.put(spec.id(), spec);
    } else {
      services.announce(spec, true);
    }
  }

  @Override
  public synchronized void withdraw(String id) {
    if (unshared.remove(id) == null) {
      services.withdraw(id);
    }
  }

  @Override
  public synchronized void push(String id, Health health) {
    if (!unshared.containsKey(id)) {
      // An open port says less than a visit of the site.
      services.push(
          id,
          siteFailure
              .apply(id)
              .filter(any -> health.state() == Health.State.OK)
              .map(why -> new Health(Health.State.FAILING, why))
              .orElse(health));
    }
  }
}
