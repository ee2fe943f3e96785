package community.cloudy.services.web;

import community.cloudy.base.Message;
import community.cloudy.containers.access.AccessRule;
import community.cloudy.containers.access.AccessStore;
import community.cloudy.containers.access.StackAccess;
import community.cloudy.containers.activation.ContainerService;
import community.cloudy.services.spi.People;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.carry.Doorway.Lodger;
import community.cloudy.services.spi.json.StateFile;
import community.cloudy.services.web.settings.Allowed;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which rule guards each site of this node. Thread-safe. */
final class SiteAccess {
  private final Supplier<List<ContainerService>> services;
  private final AccessStore store;
  private final StateFile<State> file;
  private final RuleTranslator translator;
  private State state;

  /**
   * What is remembered beside the stacks' own rules.
   *
   * @param node identifies this node in rules; unlike its name and key, it is never reused or
   *     replaced
   * @param settings the rules under {@code allow} as they were last applied
   * @param ports where the sites with such a rule were last seen, by id
   * @param chosen the same for announcements whose rule an admin chose over their port's
   */
  record State(
      String node,
      Map<String, Allowed> settings,
      Map<String, Integer> ports,
      Map<String, Integer> chosen) {}

  /**
   * What is to be enforced.
   *
   * @param allowed who may open the sites that are not for everybody, by id
   * @param tenants the logins of the tenants whose sites they are, by id
   * @param alerts what the owner should know, by name
   * @param ownLogin the ids of the private sites that the home networks open without our login
   */
  record Rules(
      Map<String, Allowed> allowed,
      Map<String, String> tenants,
      SortedMap<String, Message> alerts,
      Set<String> ownLogin) {}

  /** The service of a stack that has a site, be it served now or not. */
  record StackSite(String stack, String service) {}

  SiteAccess(
      AccessStore store, People people, Supplier<List<ContainerService>> services, Path folder) {
    this.store = store;
    this.services = services;
    file =
        new StateFile<>(
            folder.resolve("access.json"),
            State.class,
            new State("", Map.of(), Map.of(), Map.of()));
    state =
        file.get().node().isEmpty()
            ? new State(UUID.randomUUID().toString(), Map.of(), Map.of(), Map.of())
            : file.get();
    translator = new RuleTranslator(people, state.node());
  }

  AccessStore store() {
    return store;
  }

  RuleTranslator translator() {
    return translator;
  }

  /**
   * Updates the stacks' rules and returns those of the sites.
   *
   * @param ports where each site is reached, by id
   */
  synchronized Rules resolve(
      Map<String, Integer> ports, Map<String, Allowed> settings, List<Lodger> lodgers) {
    Map<String, AccessRule> written = new TreeMap<>();
    settings.forEach((id, rule) -> written.put(id, translator.stored(Optional.of(rule))));
    List<ContainerService> containers = services.get();
    Map<String, AccessStore.Declared> declared = store.declared();
    boolean isSaved =
        store.change(
            new StackRules(
                    declared,
                    running(containers),
                    written,
                    changed(settings),
                    file.get().node().isEmpty(),
                    lodgers,
                    translator)
                ::update);
    Map<String, Integer> seen = new TreeMap<>(state.ports());
    seen.putAll(ports);
    seen.keySet().retainAll(settings.keySet());
    state = new State(state.node(), settings, seen, state.chosen());
    if (isSaved) {
      saveIfPossible();
    }
    Map<String, AccessRule> ofStacks = ofStacks(containers);
    Map<String, Allowed> allowed = new TreeMap<>();
    ports.forEach(
        (id, port) -> {
          AccessRule own = ofStacks.getOrDefault(id, AccessRule.OPEN);
          Optional<Allowed> who =
              ofStacks.containsKey(id)
                  ? translator.enforced(own)
                  : Optional.ofNullable(settings.get(id));
          boolean isContainer = containers.stream().anyMatch(it -> it.spec().id().equals(id));
          if (!isContainer && !state.chosen().getOrDefault(id, 0).equals(port)) {
            // Any operator can announce any port under any id, so a rule of that id is not enough.
            AccessRule ofPort = ofPort(port, written, who.isPresent());
            who =
                ofPort.restricts() ? translator.enforced(ofPort.and(translator.stored(who))) : who;
          }
          who.ifPresent(rule -> allowed.put(id, rule));
        });
    return new Rules(allowed, tenants(containers, declared), alerts(allowed), ownLogin(containers));
  }

  private Set<String> ownLogin(List<ContainerService> containers) {
    return containers.stream()
        .filter(one -> isAlone(one, containers))
        .filter(
            one ->
                store
                    .get(one.stack())
                    .orElseThrow()
                    .openings()
                    .ownLogin()
                    .contains(StackRules.service(one)))
        .map(one -> one.spec().id())
        .collect(Collectors.toUnmodifiableSet());
  }

  /** A site whose id or port another stack has too may lead there. */
  private static boolean isAlone(ContainerService one, List<ContainerService> containers) {
    return containers.stream()
        .filter(
            it ->
                it.spec().id().equals(one.spec().id())
                    || StackRules.port(it) == StackRules.port(one))
        .allMatch(it -> it.stack().equals(one.stack()));
  }

  private static Map<String, String> tenants(
      List<ContainerService> containers, Map<String, AccessStore.Declared> declared) {
    Map<String, String> tenants = new TreeMap<>();
    for (ContainerService one : containers) {
      String id = one.spec().id();
      Optional.ofNullable(declared.get(one.stack()))
          .flatMap(AccessStore.Declared::tenant)
          .filter(any -> isAlone(one, containers))
          .ifPresent(login -> tenants.put(id, login));
    }
    return tenants;
  }

  private static Map<String, Map<String, ContainerService>> running(
      List<ContainerService> containers) {
    Map<String, Map<String, ContainerService>> running = new TreeMap<>();
    containers.forEach(
        it ->
            running
                .computeIfAbsent(it.stack(), any -> new TreeMap<>())
                .put(StackRules.service(it), it));
    return running;
  }

  private Set<String> changed(Map<String, Allowed> settings) {
    return Stream.concat(settings.keySet().stream(), state.settings().keySet().stream())
        .filter(key -> !Objects.equals(settings.get(key), state.settings().get(key)))
        .collect(Collectors.toSet());
  }

  private void saveIfPossible() {
    try {
      file.change(before -> state);
    } catch (ServiceException e) {
      // A full disk must not stop the proxy; the next call tries again.
      return;
    }
  }

  /** Ids are cut short, so two stacks may share one: then the one that is served counts. */
  private Map<String, AccessRule> ofStacks(List<ContainerService> containers) {
    Map<String, AccessRule> rules = new HashMap<>();
    store
        .all()
        .forEach(
            (stack, access) ->
                access
                    .sites()
                    .forEach(
                        (service, site) ->
                            rules.merge(
                                AccessStore.siteId(stack, service), site.rule(), AccessRule::and)));
    for (ContainerService one : containers) {
      // The name of a stopped container leads to whoever has its port now.
      rules.put(
          one.spec().id(),
          containers.stream()
              .filter(it -> StackRules.port(it) == StackRules.port(one))
              .map(it -> store.get(it.stack()).orElseThrow().rule(StackRules.service(it)))
              .reduce(AccessRule.OPEN, AccessRule::and));
    }
    return rules;
  }

  /**
   * Returns the rules of the stacks at a port, and for a site without a rule those of
   * announcements.
   */
  private AccessRule ofPort(int port, Map<String, AccessRule> written, boolean hasOwn) {
    Stream<AccessRule> ofStacks =
        store.all().values().stream()
            .filter(it -> !it.removed())
            .flatMap(it -> it.sites().values().stream())
            .filter(site -> site.port() == port)
            .map(StackAccess.Site::rule);
    Stream<AccessRule> announced =
        written.entrySet().stream()
            .filter(
                it ->
                    !hasOwn
                        && !it.getKey().startsWith("container-")
                        && state.ports().getOrDefault(it.getKey(), 0) == port)
            .map(Map.Entry::getValue);
    return Stream.concat(ofStacks, announced).reduce(AccessRule.OPEN, AccessRule::and);
  }

  private SortedMap<String, Message> alerts(Map<String, Allowed> allowed) {
    SortedMap<String, Message> alerts = new TreeMap<>();
    Set<String> lost = new TreeSet<>(state.settings().keySet());
    lost.removeAll(state.ports().keySet());
    store
        .all()
        .values()
        .forEach(it -> it.sites().values().forEach(site -> lost.remove(site.setting())));
    for (String id : lost) {
      alerts.put("access to " + id, Message.of("rule-without-site", id, id));
    }
    allowed.forEach(
        (id, rule) -> {
          if (rule.equals(RuleTranslator.NOBODY)) {
            alerts.put("access to " + id, Message.of("site-closed", id, id));
          }
        });
    return alerts;
  }

  /** Returns the settings with another rule for a site, where empty means everybody. */
  Map<String, Allowed> settingsWith(
      Map<String, Allowed> settings, String id, Optional<Allowed> rule) {
    Map<String, Allowed> next = new TreeMap<>(settings);
    // After a rename, the key of the old name goes.
    stackSite(id)
        .flatMap(site -> store.get(site.stack()).map(it -> it.sites().get(site.service())))
        .ifPresent(site -> next.remove(site.setting()));
    next.remove(id);
    rule.ifPresent(it -> next.put(id, it));
    return next;
  }

  /** Returns the sites that the node's own stacks have or can have, by id. */
  Map<String, StackSite> declared() {
    Map<String, StackSite> all = new TreeMap<>();
    store
        .declared()
        .forEach(
            (stack, it) ->
                it.services()
                    .forEach(
                        service ->
                            all.put(
                                AccessStore.siteId(stack, service),
                                new StackSite(stack, service))));
    return all;
  }

  Optional<StackSite> stackSite(String id) {
    return container(id)
        .map(it -> new StackSite(it.stack(), StackRules.service(it)))
        .or(() -> Optional.ofNullable(declared().get(id)));
  }

  /** Returns the rule that such a site has or will have; empty if it needs no login. */
  Optional<Allowed> rule(StackSite site) {
    return store.get(site.stack()).flatMap(it -> translator.enforced(it.rule(site.service())));
  }

  /** Says why a site's own port would stay open if it were private. */
  Optional<Message> obstacle(String id) {
    Optional<AccessStore.Declared> stack =
        stackSite(id).map(it -> store.declared().get(it.stack()));
    return stack.isPresent()
        ? stack.get().obstacle().filter(any -> container(id).filter(it -> !it.isOpen()).isEmpty())
        : container(id)
            .filter(ContainerService::isOpen)
            .map(any -> Message.of("not-private-foreign"));
  }

  private Optional<ContainerService> container(String id) {
    return services.get().stream().filter(it -> it.spec().id().equals(id)).findFirst();
  }

  /**
   * Stores whether the home networks open a private site without the node's login.
   *
   * @throws ServiceException if the site is no stack's, or the choice holds but is not saved
   */
  void setOwnLogin(String id, boolean enabled) {
    ContainerService site =
        container(id)
            .orElseThrow(
                () ->
                    new ServiceException(
                        ServiceException.Code.CONFLICT, Message.of("own-login-needs-stack")));
    if (!store.changeOpenings(
        site.stack(), it -> it.withOwnLogin(StackRules.service(site), enabled))) {
      throw new ServiceException(
          ServiceException.Code.FAILED, Message.of("access-not-saved", site.stack()));
    }
  }

  /** Has an admin's rule, which is in the settings now, replace whatever the site has inherited. */
  synchronized void set(String id, int port, Optional<Allowed> rule) {
    AccessRule stored = translator.stored(rule);
    Optional<StackSite> site = stackSite(id);
    Map<String, Integer> chosen = new TreeMap<>(state.chosen());
    if (site.isPresent()) {
      store.change(
          all ->
              all.computeIfPresent(
                  site.get().stack(),
                  (stack, it) -> it.set(site.get().service(), stored, rule.isPresent() ? id : "")));
      chosen.values().removeIf(it -> it == port && rule.isPresent());
    } else {
      chosen.put(id, port);
    }
    state = new State(state.node(), state.settings(), state.ports(), chosen);
  }
}
