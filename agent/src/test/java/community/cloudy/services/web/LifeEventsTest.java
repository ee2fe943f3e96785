package community.cloudy.services.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.auth.Account;
import community.cloudy.auth.AccountService;
import community.cloudy.auth.LoginResult;
import community.cloudy.auth.Role;
import community.cloudy.auth.Secret;
import community.cloudy.containers.access.ReadRules;
import community.cloudy.containers.access.StackAccess;
import community.cloudy.services.spi.People;
import community.cloudy.services.spi.carry.Doorway;
import community.cloudy.services.web.AccessNode.Backup;
import community.cloudy.services.web.settings.Allowed;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random life events on two nodes that share an LDAP directory, against a model of who may open
 * what. {@code -Dseeds=100} runs more.
 */
final class LifeEventsTest {
  private static final String PASSWORD = "bread and honey";
  private static final List<String> NAMES = List.of("maria", "joan");
  private static final int STEPS = 150;

  /** In the model a rule is a set of people's numbers, or one of these. */
  private static final Set<Integer> EVERYBODY = Set.of(-1);

  private static final Set<Integer> ANY_ACCOUNT = Set.of(-2);

  /** The one person of the directory. */
  private static final int ANA = 0;

  /** The tenant whose stacks begin with {@code pau-}. */
  private static final int PAU = 1;

  private static final List<Role> ROLES = List.of(Role.GUEST, Role.TENANT, Role.VIEWER);

  private record Human(int number, String name, String device) {}

  @TempDir private Path folder;
  private final List<Human> humans = new ArrayList<>();
  private final List<Human> neighbours = new ArrayList<>();
  private final Set<Human> removed = new HashSet<>();
  private final Set<Human> hosted = new HashSet<>();
  private final Set<Human> friends = new HashSet<>();
  private final Map<Human, Role> roles = new HashMap<>();
  private final Set<Human> locked = new HashSet<>();
  private final Map<String, Set<Integer>> model = new TreeMap<>();
  private final Map<String, String> originals = new LinkedHashMap<>();
  private final List<Backup> backups = new ArrayList<>();
  private final List<String> story = new ArrayList<>();
  private Random random;
  private AccessNode attic;
  private AccessNode cellar;

  static IntStream seeds() {
    return IntStream.range(0, Integer.getInteger("seeds", 4));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theRightPeopleGetInAndNobodyElse(int seed) throws Exception {
    random = new Random(new SplittableRandom(seed).nextLong());
    try (InMemoryDirectoryServer ldap = directory();
        AccessNode home = node("attic", ldap);
        AccessNode standby = node("cellar", ldap)) {
      attic = home;
      cellar = standby;
      humans.add(logIn(attic, ANA, "ana"));
      neighbours.add(logIn(cellar, ANA, "ana"));
      roles.put(humans.get(ANA), Role.VIEWER);
      comeOrGo("pau", Role.TENANT);
      attic.tenancy.claim("pau", "pau-wiki", Set.of());
      cellar.accounts.accounts().add("maria", Role.ADMIN, Secret.of(PASSWORD));
      neighbours.add(logIn(cellar, 1000, "maria"));
      for (String stack : List.of("photos", "diary", "pau-wiki")) {
        attic.services.put(stack, "web");
        attic.announced.put("website-" + stack, attic.port(stack));
        model.put(stack, EVERYBODY);
      }
      int upgrade = 5 + random.nextInt(25);
      for (int step = 0; step < STEPS; step++) {
        check();
        if (step == upgrade) {
          upgrade();
        } else {
          happen(pick(model.keySet()), step > upgrade);
        }
      }
    }
  }

  @Test
  void settingsThatAreRolledBackOpenNeitherACloneNorARenamedService() throws Exception {
    try (InMemoryDirectoryServer ldap = directory();
        AccessNode node = node("attic", ldap)) {
      node.services.put("photos", "web");
      node.allow("photos", Optional.of(RuleTranslator.allowed(List.of("ana"), List.of())));
      restore(node, node.backup("photos"), "clone");
      node.services.put("photos", "app");

      for (String stack : List.of("clone", "photos")) {
        node.failToAllow(stack);
        assertThat(node.rules().allowed()).containsKey(node.id(stack));
      }
    }
  }

  private static InMemoryDirectoryServer directory() throws Exception {
    var config = new InMemoryDirectoryServerConfig("o=valley");
    config.setListenerConfigs(
        new InMemoryListenerConfig("ldap", InetAddress.getLoopbackAddress(), 0, null, null, null));
    var server = new InMemoryDirectoryServer(config);
    server.add("dn: o=valley", "objectClass: organization", "o: valley");
    server.add(
        "dn: uid=ana,o=valley",
        "objectClass: inetOrgPerson",
        "uid: ana",
        "cn: Ana",
        "sn: A",
        "userPassword: " + PASSWORD);
    server.startListening();
    return server;
  }

  private AccessNode node(String name, InMemoryDirectoryServer ldap) throws IOException {
    String yaml =
        "auth: {ldap: {servers: ['ldap://127.0.0.1:%d'], base: o=valley, allow_plain: true}, roles: {viewer: ['*']}}";
    Path file =
        Files.writeString(folder.resolve("cloudy.yaml"), yaml.formatted(ldap.getListenPort()));
    return new AccessNode(
        folder.resolve(name), new ConfigFiles(Optional.of(file), List.of()).load().auth());
  }

  private static Human logIn(AccessNode node, int number, String name) {
    var accepted =
        (LoginResult.Accepted)
            node.accounts.login().attempt(name, Secret.of(PASSWORD), Optional.empty());
    return new Human(
        number, name, node.accounts.devices().create(accepted.person(), "phone", "").revealText());
  }

  private <T> T pick(Collection<T> all) {
    return List.copyOf(all).get(random.nextInt(all.size()));
  }

  private List<Human> present() {
    return humans.stream().filter(it -> !removed.contains(it)).toList();
  }

  /** Restores and failover begin after the upgrade. */
  private void happen(String stack, boolean upgraded) throws IOException {
    switch (random.nextInt(upgraded ? 14 : 8)) {
      case 0 -> comeOrGo(pick(NAMES), pick(ROLES));
      case 1 -> lockOrUnlock(pick(present()));
      case 2, 3 -> allow(stack);
      case 4 -> {
        attic.renaming.put(stack, pick(List.of("web", "app", "front")));
        check();
        attic.services.put(stack, attic.renaming.remove(stack));
        story.add("rename to " + attic.id(stack));
      }
      case 5 -> backups.add(attic.backup(stack));
      case 6, 7 -> changeRights(pick(present().stream().skip(1).toList()));
      case 8, 9, 10 -> restore(backups.isEmpty() ? attic.backup(stack) : pick(backups));
      case 11, 12 -> {
        if (isPaus(stack)) {
          moveToTheNeighbour(stack);
        } else {
          runAtTheNeighbour(stack);
        }
      }
      default -> attic.restart();
    }
  }

  private void comeOrGo(String name, Role role) {
    AccountService accounts = attic.accounts.accounts();
    Optional<Human> holder = present().stream().filter(it -> it.name().equals(name)).findFirst();
    story.add((holder.isPresent() ? "remove " : "add ") + name);
    if (holder.isPresent()) {
      accounts.remove(name);
      removed.add(holder.get());
      return;
    }
    Secret code = attic.accounts.invites().create(role, Optional.empty(), "").code();
    if (humans.stream().anyMatch(it -> it.name().equals(name))) {
      assertThatThrownBy(() -> accounts.welcome(code, name, Secret.of(PASSWORD)))
          .hasMessageContaining("somebody else's");
      accounts.add(name, role, Secret.of(PASSWORD));
    } else {
      accounts.welcome(code, name, Secret.of(PASSWORD));
    }
    Human human = logIn(attic, humans.size(), name);
    humans.add(human);
    noteRole(human, role);
  }

  private void noteRole(Human human, Role role) {
    story.add(human.name() + " is " + role.word());
    roles.put(human, role);
    if (role == Role.TENANT) {
      hosted.add(human);
    }
  }

  private void changeRights(Human human) {
    AccountService accounts = attic.accounts.accounts();
    if (roles.get(human) == Role.GUEST && random.nextBoolean()) {
      story.add("friend or household: " + human.name());
      accounts.setFriend(human.name(), !friends.remove(human) && friends.add(human));
    } else if (roles.get(human) == Role.TENANT || random.nextInt(3) > 0) {
      noteRole(human, pick(ROLES));
      accounts.setRole(human.name(), roles.get(human));
    } else {
      story.add("host or stop hosting " + human.name());
      accounts.setTenant(human.name(), !hosted.remove(human) && hosted.add(human));
    }
  }

  private static boolean isPaus(String stack) {
    return stack.startsWith("pau-");
  }

  private void lockOrUnlock(Human human) {
    story.add("lock or unlock " + human.name());
    if (locked.remove(human)) {
      attic.accounts.accounts().unlock(human.name());
    } else {
      attic.accounts.accounts().lock(human.name());
      locked.add(human);
    }
  }

  private void allow(String stack) {
    List<Human> named = present().stream().filter(any -> random.nextBoolean()).toList();
    boolean everybody = random.nextInt(5) == 0;
    List<String> logins = named.stream().map(it -> attic.people.reference(it.name())).toList();
    attic.allow(
        stack,
        everybody ? Optional.empty() : Optional.of(RuleTranslator.allowed(logins, List.of())));
    model.put(
        stack,
        everybody
            ? EVERYBODY
            : named.isEmpty()
                ? ANY_ACCOUNT
                : named.stream().map(Human::number).collect(Collectors.toSet()));
    story.add("allow " + stack + " " + model.get(stack));
    originals.remove(stack);
    originals.forEach(
        (clone, original) -> model.merge(clone, model.get(original), LifeEventsTest::both));
  }

  private static Set<Integer> both(Set<Integer> a, Set<Integer> b) {
    for (Set<Integer> wide : List.of(EVERYBODY, ANY_ACCOUNT)) {
      if (a.equals(wide) || b.equals(wide)) {
        return a.equals(wide) ? b : a;
      }
    }
    return a.stream().filter(b::contains).collect(Collectors.toSet());
  }

  private void restore(Backup backup) throws IOException {
    String target = backup.stack();
    if (random.nextBoolean() && model.size() < 8) {
      target = "clone" + (9 - model.size());
      if (isPaus(backup.stack())) {
        assertRefused(attic, backup, target);
        if (random.nextBoolean()) {
          target = "pau-" + target;
          attic.tenancy.claim("pau", target, Set.of());
        }
      } else {
        assertRefused(attic, backup, "pau-wiki");
      }
      originals.put(target, backup.stack());
      model.put(target, model.get(backup.stack()));
    } else if (random.nextBoolean()) {
      attic.services.remove(target);
      attic.store.removed(target);
    }
    restore(attic, backup, target);
  }

  private void restore(AccessNode node, Backup backup, String target) throws IOException {
    story.add("restore %s/%s as %s".formatted(backup.stack(), backup.service(), target));
    node.restore(backup, target, isPaus(backup.stack()) && !isPaus(target));
  }

  private void assertRefused(AccessNode node, Backup backup, String target) {
    assertThatThrownBy(
            () -> node.restore(backup, target, false),
            "%s as %s after %s",
            backup.stack(),
            target,
            story)
        .hasMessageContaining("tenant");
  }

  /** The neighbour's admin has to take a tenant's app over, and that opens it to nobody new. */
  private void moveToTheNeighbour(String stack) throws IOException {
    String there = "moved" + story.size();
    Backup saved = attic.backup(stack);
    // An import gives the rules a new id.
    Backup imported =
        new Backup(
            stack,
            saved.service(),
            saved
                .access()
                .map(it -> new StackAccess(UUID.randomUUID().toString(), 0, it.sites(), "", false)),
            saved.tenant());
    assertRefused(cellar, imported, there);
    restore(cellar, imported, there);
    SiteAccess.Rules rules = cellar.rules();
    for (Human human : neighbours) {
      assertThat(opens(cellar.people, rules, cellar.id(there), human))
          .as("%s at cellar after %s", human.name(), story)
          .isEqualTo(
              model.get(stack).equals(EVERYBODY) || model.get(stack).contains(human.number()));
    }
    cellar.services.remove(there);
    cellar.store.removed(there);
  }

  /** Exactly the local accounts that may open a private app are sent along, and open it there. */
  private void checkStandbyAccounts(String stack, String there) throws IOException {
    try (var imported = cellar.portable().imported(folder.resolve("imported"))) {
      imported.replace(attic.export(attic.sent(stack)));
      SiteAccess.Rules rules = cellar.rules();
      for (Human human : humans.subList(PAU, humans.size())) {
        assertThat(imported.people().device(human.device()).isPresent())
            .as("%d is sent after %s", human.number(), story)
            .isEqualTo(may(human, stack) && !model.get(stack).equals(EVERYBODY));
        assertThat(opens(imported.people(), rules, cellar.id(there), human))
            .as("%d at cellar after %s", human.number(), story)
            .isEqualTo(may(human, stack));
      }
    }
  }

  /** A failover, or a move whose agreement is ended; then the app comes home. */
  private void runAtTheNeighbour(String stack) throws IOException {
    String there = stack + "-attic";
    cellar.lodgers.put(
        there,
        new Doorway.Lodger(
            "attic",
            there,
            List.of(attic.sent(stack)),
            "",
            Doorway.Entry.OPEN,
            0,
            Doorway.Logins.NONE,
            ReadRules.NONE));
    restore(cellar, attic.backup(stack), there);
    checkStandbyAccounts(stack, there);
    if (random.nextBoolean()) {
      cellar.rules();
      cellar.lodgers.clear();
    }
    Allowed rule = cellar.rules().allowed().get(cellar.id(there));
    for (Human human : neighbours) {
      boolean expected =
          human.number() == ANA ? may(humans.get(ANA), stack) : model.get(stack).equals(EVERYBODY);
      assertThat(opens(cellar, rule, human))
          .as("%s at cellar after %s", human.name(), story)
          .isEqualTo(expected);
    }
    restore(attic, cellar.backup(there), stack);
    cellar.services.remove(there);
    cellar.store.removed(there);
  }

  /** A rule that an earlier release had lost closes its site, and the owner is told. */
  private void upgrade() throws IOException {
    story.add("upgrade");
    List<String> lost =
        model.keySet().stream()
            .filter(it -> !model.get(it).equals(EVERYBODY) && !attic.hasSetting(it))
            .toList();
    attic.upgrade();
    backups.replaceAll(it -> new Backup(it.stack(), it.service(), Optional.empty(), it.tenant()));
    for (String stack : lost) {
      model.put(stack, Set.of());
      assertThat(attic.rules().alerts().values())
          .map(Object::toString)
          .anyMatch(it -> it.startsWith(attic.id(stack) + " is closed"))
          .anyMatch(it -> it.contains(stack) && it.contains("has no site"));
    }
    attic.removeRulesWithoutSite();
  }

  private boolean isActive(Human human) {
    return !locked.contains(human) && !removed.contains(human);
  }

  private boolean isOfHousehold(Human human) {
    return roles.get(human) == Role.GUEST
        ? !friends.contains(human)
        : roles.get(human) != Role.TENANT;
  }

  private boolean may(Human human, String stack) {
    Set<Integer> rule = model.get(stack);
    boolean isAtHome = isOfHousehold(human) || (human.number() == PAU && isPaus(stack));
    return rule.equals(EVERYBODY)
        || (isActive(human)
            && (rule.equals(ANY_ACCOUNT) ? isAtHome : rule.contains(human.number())));
  }

  private static boolean opens(People people, SiteAccess.Rules rules, String site, Human human) {
    Allowed rule = rules.allowed().get(site);
    Optional<String> tenant = Optional.ofNullable(rules.tenants().get(site));
    return rule == null
        || people.device(human.device()).filter(who -> rule.admits(who, tenant)).isPresent();
  }

  private void checkRights(Human human) {
    AccountService accounts = attic.accounts.accounts();
    Account account = accounts.names().known(human.name()).orElseThrow();
    assertThat(accounts.isTenant(account))
        .as("%s is hosted after %s", human.name(), story)
        .isEqualTo(hosted.contains(human));
    Role role = roles.get(human);
    Map.of(
            "guest",
            isOfHousehold(human),
            "tenant",
            role != Role.GUEST || hosted.contains(human),
            "viewer",
            role == Role.VIEWER)
        .forEach(
            (group, isIn) ->
                assertThat(opens(attic, RuleTranslator.allowed(List.of(), List.of(group)), human))
                    .as("%s in %s after %s", human.name(), group, story)
                    .isEqualTo(isIn && isActive(human)));
  }

  private static boolean opens(AccessNode node, Allowed rule, Human human) {
    return rule == null || node.people.device(human.device()).filter(rule::admits).isPresent();
  }

  private void check() {
    present().forEach(this::checkRights);
    SiteAccess.Rules rules = attic.rules();
    for (String stack : model.keySet()) {
      String second =
          stack.contains("clone") || isPaus(stack) ? attic.id(stack) : "website-" + stack;
      for (String site : List.of(attic.id(stack), second)) {
        assertThat(rules.allowed().containsKey(site))
            .as("%s is private after %s", site, story)
            .isEqualTo(!model.get(stack).equals(EVERYBODY));
        for (Human human : humans) {
          assertThat(opens(attic.people, rules, site, human))
              .as("%d at %s after %s", human.number(), site, story)
              .isEqualTo(may(human, stack));
        }
      }
    }
  }
}
