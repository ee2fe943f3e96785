package community.cloudy.containers.stacks;

import community.cloudy.containers.access.AccessStore.Declared;
import community.cloudy.containers.policy.PolicyException;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.stacks.deploy.SwarmFile;
import community.cloudy.containers.tenants.Tenant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Reads which services of each stack are announced, from what Compose was given last. Thread-safe.
 */
final class DeclaredSites implements Supplier<Map<String, Declared>> {
  static final String LABEL = "cloudy.service.type";

  private final StackStore store;
  private final Map<String, Parsed> cache = new HashMap<>();

  private record Parsed(long modified, Set<String> services) {}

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
          all.put(
              name,
              new Declared(
                  services(name), journal.copy(), store.tenancy().owner(name).map(Tenant::login)));
        }
      } catch (StackException | PolicyException e) {
        // It is damaged or being removed; its containers still tell what runs.
        all.put(name, new Declared(Set.of(), false));
      }
    }
    cache.keySet().retainAll(all.keySet());
    return all;
  }

  private Set<String> services(String name) {
    long modified = store.run(name).toFile().lastModified();
    Parsed parsed = cache.get(name);
    if (parsed == null || parsed.modified() != modified) {
      Yaml.Fields services = store.lastRun(name).object("services");
      parsed =
          new Parsed(
              modified,
              services.fields().keySet().stream()
                  .filter(
                      it -> SwarmFile.texts(services.object(it).get("labels")).containsKey(LABEL))
                  .collect(Collectors.toUnmodifiableSet()));
      cache.put(name, parsed);
    }
    return parsed.services();
  }
}
