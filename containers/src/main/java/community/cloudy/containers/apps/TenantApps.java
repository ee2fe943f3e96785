package community.cloudy.containers.apps;

import community.cloudy.containers.policy.PolicyException;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.policy.YamlReader;
import community.cloudy.containers.tenants.Quota;
import community.cloudy.containers.tenants.TenantPolicy;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Which apps a tenant can run, and what each takes of a quota. Thread-safe. */
public final class TenantApps {
  private final AppShelf shelf;
  private final long defaultMemory;

  /** A store has hundreds of apps, which are opened only once. */
  private final Map<AppCard, Optional<AppCard>> known = new ConcurrentHashMap<>();

  /** Counts {@code defaultMemory} bytes for a container without a limit. */
  public TenantApps(AppShelf shelf, long defaultMemory) {
    this.shelf = shelf;
    this.defaultMemory = defaultMemory;
  }

  /** Returns the web apps for this machine that need no grant, each with its {@link #memory}. */
  public List<AppCard> all() {
    List<AppCard> cards = shelf.list();
    known.keySet().retainAll(new HashSet<>(cards));
    return cards.stream()
        .filter(
            it -> it.asks().isEmpty() && it.architectures().contains(AppInstaller.architecture()))
        .flatMap(it -> known.computeIfAbsent(it, this::hosted).stream())
        .toList();
  }

  /** Returns those of them that fit. */
  public List<AppCard> within(Quota quota) {
    return all().stream().filter(it -> fits(it, quota)).toList();
  }

  /** Tells whether one of {@link #all} fits, alone. */
  public static boolean fits(AppCard app, Quota quota) {
    return app.memory() <= quota.memory() && app.disk() <= quota.disk();
  }

  private Optional<AppCard> hosted(AppCard card) {
    try {
      return shelf
          .find(card.catalogue(), card.id())
          .filter(it -> it.app().announces().stream().anyMatch(App.Announced::isSite))
          .map(it -> card.withMemory(memory(it)));
    } catch (PolicyException | AppException e) {
      // Its Compose file cannot be read, so it cannot be installed either.
      return Optional.empty();
    }
  }

  /** Returns the sum of its containers' limits with the default answers, as a quota counts it. */
  public long memory(AppShelf.Offer offer) {
    Yaml.Fields services =
        YamlReader.read(AppFolder.COMPOSE, offer.folder().text(AppFolder.COMPOSE))
            .object("services");
    return services.fields().keySet().stream()
        .map(services::object)
        .mapToLong(it -> memory(it, offer.app()))
        .sum();
  }

  private long memory(Yaml.Fields service, App app) {
    String limit =
        service
            .text("mem_limit")
            .or(() -> service.object("deploy").object("resources").object("limits").text("memory"))
            .orElse(Long.toString(defaultMemory));
    for (Field field : app.fields()) {
      limit = limit.replace("${" + field.name() + "}", field.fallback().orElse(""));
    }
    return TenantPolicy.memoryOf(limit.replaceAll("\\$\\{\\w+:?-([^}]*)}", "$1"));
  }
}
