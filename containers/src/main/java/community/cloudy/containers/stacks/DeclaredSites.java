package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.containers.access.AccessStore.Declared;
import community.cloudy.containers.policy.PolicyException;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.tenants.Tenant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Reads which services of each stack have a site, from what Compose was given last. Thread-safe.
 */
final class DeclaredSites implements Supplier<Map<String, Declared>> {
  static final String LABEL = "cloudy.service.type";

  private final StackStore store;
  private final Map<String, Parsed> cache = new HashMap<>();

  private record Parsed(long modified, Set<String> services, Optional<Message> obstacle) {}

  DeclaredSites(StackStore store) {
    this.store = store;
  }

  @Override
  public synchronized Map<String, Declared> get() {
    Map<String, Declared> all = new TreeMap<>();
    for (String name : store.names()) {
      try {
        Journal journal = store.journal(name);
        if (!journal.trial()) {
          Parsed parsed = parsed(name, journal);
          Optional<Message> obstacle =
              parsed.modified() == 0
                  ? Optional.of(Message.of("not-private-foreign"))
                  : parsed.obstacle();
          all.put(
              name,
              new Declared(
                  parsed.services(),
                  journal.copy(),
                  store.tenancy().owner(name).map(Tenant::login),
                  obstacle));
        }
      } catch (StackException | PolicyException e) {
        // It is damaged or being removed; its containers still tell what runs.
        all.put(name, new Declared(Set.of(), false));
      }
    }
    cache.keySet().retainAll(all.keySet());
    return all;
  }

  private Parsed parsed(String name, Journal journal) {
    long modified = store.run(name).toFile().lastModified();
    Parsed parsed = cache.get(name);
    if (parsed == null || parsed.modified() != modified) {
      Yaml.Fields run = store.lastRun(name);
      parsed =
          new Parsed(
              modified, PrivateSites.services(run), PrivateSites.obstacle(run, journal.swarm()));
      cache.put(name, parsed);
    }
    return parsed;
  }
}
