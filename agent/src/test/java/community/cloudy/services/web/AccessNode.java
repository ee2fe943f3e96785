package community.cloudy.services.web;

import community.cloudy.agent.config.AuthConfig;
import community.cloudy.agent.modules.LentPeople;
import community.cloudy.agent.people.QuickPeople;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.access.AccessStore;
import community.cloudy.containers.access.StackAccess;
import community.cloudy.containers.activation.ContainerService;
import community.cloudy.containers.backup.Manifest;
import community.cloudy.containers.backup.Ownership;
import community.cloudy.containers.tenants.Tenancy;
import community.cloudy.containers.tenants.Tenant;
import community.cloudy.gossip.discovery.Announcement.Offer;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.services.spi.People;
import community.cloudy.services.spi.carry.Doorway;
import community.cloudy.services.spi.carry.PortableAccounts;
import community.cloudy.services.spi.settings.PersonName;
import community.cloudy.services.web.settings.Allowed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A node with real accounts and access rules on disk, but with neither containers nor Caddy. */
final class AccessNode implements AutoCloseable {
  private static final String TENANTS =
      """
      {"offer": {"open": true, "total": %1$s, "each": %1$s, "compose": true},
       "tenants": [{"number": 1, "login": "pau", "prefix": "pau-", "quota": %1$s,
                    "state": "ACTIVE", "until": "", "note": "", "stacks": {}}]}
      """
          .formatted("{\"memory\": 1, \"millicpus\": 1, \"disk\": 1}");

  record Backup(String stack, String service, Optional<StackAccess> access, String tenant) {}

  final Map<String, String> services = new TreeMap<>();

  /** The service in the Compose file, while the container of its old name still runs. */
  final Map<String, String> renaming = new TreeMap<>();

  final Map<String, Integer> announced = new TreeMap<>();
  final Map<String, Doorway.Lodger> lodgers = new TreeMap<>();
  final community.cloudy.agent.people.People accounts;
  final People people;
  final Tenancy tenancy;
  AccessStore store;
  private final List<String> ports = new ArrayList<>();
  private final Path folder;
  private Map<String, Allowed> settings = Map.of();
  private SiteAccess access;

  AccessNode(Path folder, AuthConfig config) throws IOException {
    accounts = QuickPeople.open(config, folder.resolve("auth"), InstantSource.system());
    people = LentPeople.of(accounts, config.ldap());
    this.folder = folder;
    tenancy = new Tenancy(Files.writeString(folder.resolve("tenants.json"), TENANTS));
    restart();
  }

  void restart() {
    store =
        new AccessStore(
            folder.resolve("rules"),
            () ->
                services.entrySet().stream()
                    .collect(
                        Collectors.toMap(
                            Map.Entry::getKey,
                            it ->
                                new AccessStore.Declared(
                                    Set.of(renaming.getOrDefault(it.getKey(), it.getValue())),
                                    it.getKey().contains("clone"),
                                    tenant(it.getKey()),
                                    Optional.empty()))));
    access = new SiteAccess(store, people, this::containers, folder);
  }

  /** Leaves what an earlier release would have: the settings alone. */
  void upgrade() throws IOException {
    SafeFile.deleteTree(folder.resolve("rules"));
    Files.deleteIfExists(folder.resolve("access.json"));
    restart();
  }

  private Optional<String> tenant(String stack) {
    return tenancy.owner(stack).map(Tenant::login);
  }

  PortableAccounts portable() {
    return (PortableAccounts) people;
  }

  Backup backup(String stack) {
    return new Backup(
        stack,
        services.get(stack),
        store.forBackup(stack).map(it -> StackAccess.read(it.json().toString())),
        tenant(stack).orElse(""));
  }

  void restore(Backup backup, String target, boolean takeOver) throws IOException {
    checkOwner(backup, target, takeOver);
    store.restoring(target, backup.stack(), backup.access());
    rules();
    services.put(target, backup.service());
  }

  private void checkOwner(Backup backup, String target, boolean takeOver) {
    var manifest =
        new Manifest(
            backup.stack(),
            Instant.EPOCH,
            "asked",
            List.of(new Manifest.Part("files/compose.yaml", "", 1)),
            List.of(),
            List.of(),
            "compose.yaml",
            List.of(),
            false,
            List.of(),
            backup.access(),
            Optional.of(backup.tenant()));
    new Ownership(tenancy, services::containsKey)
        .check(Manifest.read(manifest.write()), target, takeOver);
  }

  /** Returns the local accounts that a site names, as a standby node gets them. */
  String export(Doorway.Site site) {
    return portable()
        .export(
            portable().localAccounts().stream()
                .filter(who -> site.logins().stream().anyMatch(who::isNamedBy))
                .map(who -> who.account().id())
                .collect(Collectors.toSet()));
  }

  boolean hasSetting(String stack) {
    return settings.containsKey(id(stack));
  }

  void removeRulesWithoutSite() {
    settings =
        services.keySet().stream()
            .filter(this::hasSetting)
            .map(this::id)
            .collect(Collectors.toMap(it -> it, settings::get));
  }

  String id(String stack) {
    return AccessStore.siteId(stack, services.get(stack));
  }

  int port(String stack) {
    if (!ports.contains(stack)) {
      ports.add(stack);
    }
    return 8000 + ports.indexOf(stack);
  }

  private List<ContainerService> containers() {
    return services.keySet().stream().map(this::container).toList();
  }

  private ContainerService container(String stack) {
    var at = List.of(new ServiceEndpoint("http", "127.0.0.1", port(stack), "/"));
    var attributes = new TreeMap<>(Map.of("container", stack + "-" + services.get(stack)));
    var spec =
        new ServiceSpec(
            id(stack),
            new Offer("app", stack, "", at, attributes, Health.unchecked()),
            Optional.empty());
    return new ContainerService(
        stack, spec, false, Optional.empty(), new TreeMap<>(), Optional.empty());
  }

  SiteAccess.Rules rules() {
    Map<String, Integer> sites = new TreeMap<>(announced);
    services.keySet().forEach(stack -> sites.put(id(stack), port(stack)));
    return access.resolve(sites, settings, List.copyOf(lodgers.values()));
  }

  /** Applies a rule and takes the settings back, as when they cannot be written to the disk. */
  void failToAllow(String stack) {
    Map<String, Allowed> before = settings;
    Optional<Allowed> same = Optional.ofNullable(rules().allowed().get(id(stack)));
    settings = access.settingsWith(settings, id(stack), same);
    rules();
    settings = before;
  }

  /** Does what {@code cloudy web allow} does. */
  void allow(String stack, Optional<Allowed> rule) {
    settings = access.settingsWith(settings, id(stack), rule);
    rules();
    access.set(id(stack), port(stack), rule);
  }

  /** Returns a stack's site as its standby node is told of it. */
  Doorway.Site sent(String stack) {
    Optional<Allowed> who =
        Optional.ofNullable(rules().allowed().get(id(stack)))
            .map(rule -> access.translator().sent(rule, portable().localAccounts(), List.of()));
    return new Doorway.Site(
        services.get(stack),
        List.of(stack),
        stack,
        new ServiceEndpoint("http", "", 80, ""),
        "",
        Map.of(),
        who.isPresent(),
        who.stream().flatMap(it -> it.logins().stream()).map(PersonName::text).toList(),
        List.of());
  }

  @Override
  public void close() {
    accounts.close();
  }
}
