package community.cloudy.services.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.containers.access.AccessRule;
import community.cloudy.containers.access.AccessStore;
import community.cloudy.containers.access.ReadRules;
import community.cloudy.containers.activation.ContainerService;
import community.cloudy.containers.apps.Audience;
import community.cloudy.gossip.discovery.Announcement.Offer;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.services.spi.AccountReference;
import community.cloudy.services.spi.People;
import community.cloudy.services.spi.carry.Doorway;
import community.cloudy.services.spi.settings.GroupName;
import community.cloudy.services.spi.settings.PersonName;
import community.cloudy.services.web.settings.Allowed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which rule guards a site, case by case; LifeEventsTest runs random histories. */
final class SiteAccessTest {

  private static final String CHOIR = "cn=choir,o=valley";
  private static final Allowed MARIA = only("maria");
  private static final Allowed JOAN = only("joan");
  private static final Allowed BOTH = only("maria", "joan");
  private static final String WIKI = "container-wiki-web";

  private final Map<String, ContainerService> running = new TreeMap<>();
  private final Map<String, AccessStore.Declared> declared = new TreeMap<>();
  private final Map<String, Integer> announced = new TreeMap<>();
  private final List<Doorway.Lodger> lodgers = new ArrayList<>();
  private Map<String, Allowed> settings = Map.of();
  @TempDir private Path folder;
  private SiteAccess access;

  private record Neighbours(Optional<String> directoryId) implements People {
    @Override
    public Login login(String name, String password, String from) {
      return new Refused();
    }

    @Override
    public String portable(String stored) {
      return AccountReference.parse(stored).orElse(account(stored)).text();
    }
  }

  private static AccountReference account(String login) {
    return new AccountReference(login, "%024x".formatted(login.hashCode()));
  }

  private static Allowed only(String... logins) {
    return RuleTranslator.allowed(
        Stream.of(logins).map(it -> account(it).text()).toList(), List.of());
  }

  @BeforeEach
  void restart() {
    access =
        new SiteAccess(
            new AccessStore(folder.resolve("rules"), () -> declared),
            new Neighbours(Optional.of("valley")),
            () -> List.copyOf(running.values()),
            folder);
  }

  private void declare(String stack, String service) {
    declared.put(
        stack,
        new AccessStore.Declared(
            Set.of(service),
            stack.startsWith("copy"),
            Optional.of("pau").filter(stack::startsWith),
            Optional.empty()));
  }

  /** Runs a stack of one service, and returns the id of its site. */
  private String run(String stack, String service, int port) {
    declare(stack, service);
    var at = List.of(new ServiceEndpoint("http", "127.0.0.1", port, "/"));
    var attributes = new TreeMap<>(Map.of("container", stack + "-" + service));
    var offer = new Offer("app", stack, "", at, attributes, Health.unchecked());
    var spec = new ServiceSpec(AccessStore.siteId(stack, service), offer, Optional.empty());
    running.put(
        stack,
        new ContainerService(
            stack, spec, false, Optional.empty(), new TreeMap<>(), Optional.empty()));
    return spec.id();
  }

  private Map<String, Integer> ports() {
    Map<String, Integer> ports = new TreeMap<>(announced);
    running.values().forEach(it -> ports.put(it.spec().id(), StackRules.port(it)));
    return ports;
  }

  private SiteAccess.Rules rules() {
    return access.resolve(ports(), settings, lodgers);
  }

  private void allow(String id, Allowed who) {
    set(id, Optional.of(who));
  }

  private void set(String id, Optional<Allowed> who) {
    settings = access.settingsWith(settings, id, who);
    rules();
    access.set(id, ports().get(id), who);
  }

  @Test
  void aRuleFollowsItsSettingAcrossRestarts() {
    run("shop", "web", 81);
    allow(run("wiki", "web", 80), Allowed.HOUSEHOLD);
    restart();
    assertThat(rules().allowed()).isEqualTo(Map.of(WIKI, Allowed.HOUSEHOLD));
    settings = Map.of(WIKI, MARIA);
    assertThat(rules().allowed()).isEqualTo(settings);
    settings = Map.of(WIKI, BOTH);
    assertThat(rules().allowed()).isEqualTo(settings);
    restart();
    settings = Map.of();
    assertThat(rules().allowed()).isEmpty();
  }

  @Test
  void aRenamedServiceKeepsItsRuleAndItsSetting() {
    allow(run("wiki", "web", 80), MARIA);
    declare("wiki", "app");
    assertThat(rules().allowed()).isEqualTo(Map.of(WIKI, MARIA));
    String renamed = run("wiki", "app", 80);
    assertThat(rules().allowed()).isEqualTo(Map.of(renamed, MARIA));
    allow(renamed, JOAN);
    assertThat(settings).containsOnlyKeys(renamed);
    assertThat(rules().allowed()).isEqualTo(settings);
  }

  @Test
  void aStoppedStackKeepsItsRule() {
    declare("wiki", "web");
    settings = Map.of(WIKI, MARIA);
    assertThat(rules().alerts()).isEmpty();
    declare("wiki", "app");
    announced.put("container-wiki-app", 80);
    assertThat(rules().allowed()).isEqualTo(Map.of("container-wiki-app", MARIA));
  }

  @Test
  void anAnnouncementGetsTheRuleOfItsPortUntilAnAdminChooses() {
    allow(run("wiki", "web", 80), MARIA);
    announced.putAll(Map.of("alias", 80, "other", 81));
    assertThat(rules().allowed()).isEqualTo(Map.of(WIKI, MARIA, "alias", MARIA));
    allow("alias", BOTH);
    allow(run("shop", "web", 82), JOAN);
    assertThat(rules().allowed()).containsEntry("alias", BOTH);
    allow(WIKI, JOAN);
    assertThat(rules().allowed()).containsEntry("alias", JOAN);
  }

  @Test
  void aSecondAnnouncementOfAPrivatePortIsPrivate() {
    announced.putAll(Map.of("printer", 80, "alias", 80, "other", 81));
    allow("printer", MARIA);
    assertThat(rules().allowed()).isEqualTo(Map.of("printer", MARIA, "alias", MARIA));
  }

  @Test
  void aRemovedStackLeavesItsPortOpen() {
    allow(run("wiki", "web", 80), MARIA);
    running.clear();
    declared.clear();
    access.store().removed("wiki");
    announced.put("printer", 80);
    assertThat(rules().allowed()).isEmpty();
  }

  @Test
  void aSiteThatSharesItsPortIsNoTenantsAndGetsBothRules() {
    String paus = run("pau-blog", "web", 81);
    allow(run("wiki", "web", 80), MARIA);
    assertThat(rules().tenants()).isEqualTo(Map.of(paus, "pau"));
    run("pau-blog", "web", 80);
    assertThat(rules().tenants()).isEmpty();
    assertThat(rules().allowed()).containsEntry(paus, MARIA);
  }

  @Test
  void aCopyIsNoMoreOpenThanItsOriginalUntilAnAdminOpensIt() throws Exception {
    allow(run("wiki", "web", 80), BOTH);
    access.store().restoring("copy", "wiki", access.store().forBackup("wiki"));
    String copy = run("copy", "web", 81);
    assertThat(rules().allowed()).containsEntry(copy, BOTH);
    allow(WIKI, MARIA);
    assertThat(rules().allowed()).containsEntry(copy, MARIA);
    set(copy, Optional.empty());
    assertThat(rules().allowed()).containsOnlyKeys(WIKI);
  }

  @Test
  void anOldBackupOfALostStackGetsTheRuleLeftInTheSettings() throws Exception {
    settings = Map.of(WIKI, MARIA);
    access.store().restoring("copy", "wiki", Optional.empty());
    String copy = run("copy", "web", 81);
    assertThat(rules().allowed()).isEqualTo(Map.of(copy, MARIA));
  }

  @Test
  void sitesWhoseRuleAnEarlierReleaseLostAreClosedAndReported() {
    settings = Map.of(WIKI, MARIA);
    String renamed = run("wiki", "app", 80);
    String copy = run("copy", "web", 81);
    run("shop", "web", 82);
    run("copy2", "front", 83);
    assertThat(rules().allowed())
        .isEqualTo(Map.of(renamed, RuleTranslator.NOBODY, copy, RuleTranslator.NOBODY));
    assertThat(rules().alerts())
        .containsOnlyKeys("access to " + WIKI, "access to " + renamed, "access to " + copy);
  }

  private void lodge(String directory) {
    var home = new RuleTranslator(new Neighbours(Optional.of(directory)), "cellar");
    var id = new People.AccountId(account("maria").id(), true, Set.of(), Set.of());
    var maria = new People.Visitor("maria", "", Set.of("operator"), Instant.EPOCH, id);
    lodge(
        home.sent(
            RuleTranslator.allowed(List.of(), List.of("operator", CHOIR)),
            List.of(maria),
            List.of()));
  }

  @Test
  void aStandbyGetsAnAdminOnlyIfTheOwnerNamesThem() {
    var home = new RuleTranslator(new Neighbours(Optional.empty()), "cellar");
    var id = new People.AccountId(account("maria").id(), true, Set.of(), Set.of());
    var admin = new People.Visitor("maria", "", Set.of("admin"), Instant.EPOCH, id);
    List<PersonName> named = List.of(new PersonName("maria"));

    assertThat(RuleTranslator.mayBeCopied(admin, List.of())).isFalse();
    assertThat(home.sent(Allowed.HOUSEHOLD, List.of(admin), List.of()).logins().toString())
        .doesNotContain(id.id());
    assertThat(home.sent(Allowed.HOUSEHOLD, List.of(admin), named).logins().toString())
        .contains(id.id());
  }

  @Test
  void aStandbyGetsNoGroupThatHasALockedMember() {
    var id = new People.AccountId("", false, Set.of(), Set.of());
    People people =
        new People() {
          @Override
          public Login login(String name, String password, String from) {
            return new Refused();
          }

          @Override
          public List<Visitor> restrictedAccounts() {
            return List.of(new Visitor("pere", "", Set.of(CHOIR), Instant.EPOCH, id));
          }
        };
    Allowed rule = RuleTranslator.allowed(List.of(), List.of(CHOIR, "cn=band"));

    assertThat(new RuleTranslator(people, "cellar").sent(rule, List.of(), List.of()).groups())
        .extracting(GroupName::text)
        .containsExactly("cn=band");
  }

  @Test
  void aStandbyAdmitsNoLdapUserWhoHasASecondFactorHere() {
    String own = account("maria").id();
    var id = new People.AccountId(own, false, Set.of(own), Set.of());
    var maria = new People.Visitor("maria", "", Set.of("guest"), Instant.EPOCH, id);
    People people =
        new People() {
          @Override
          public Login login(String name, String password, String from) {
            return new Refused();
          }

          @Override
          public List<Visitor> directoryAccounts() {
            return List.of(maria);
          }

          @Override
          public List<Visitor> restrictedAccounts() {
            return List.of(maria);
          }
        };
    var home = new RuleTranslator(people, "cellar");
    Allowed named = RuleTranslator.allowed(List.of(account("maria").text()), List.of());

    assertThat(home.sent(Allowed.HOUSEHOLD, List.of(), List.of()).admits(maria)).isFalse();
    Allowed sent = home.sent(named, List.of(), List.of());
    assertThat(sent.admits(maria)).isFalse();
    assertThat(sent.logins().toString()).contains("maria");
  }

  private void lodge(Allowed sent) {
    var site =
        new Doorway.Site(
            "web",
            List.of("wiki"),
            "Wiki",
            new ServiceEndpoint("http", "", 80, ""),
            "",
            Map.of(),
            true,
            sent.logins().stream().map(PersonName::text).toList(),
            sent.groups().stream().map(GroupName::text).toList());
    lodgers.clear();
    lodgers.add(
        new Doorway.Lodger(
            "cellar",
            "wiki",
            List.of(site),
            "",
            Doorway.Entry.OPEN,
            0,
            Doorway.Logins.NONE,
            ReadRules.NONE));
  }

  @Test
  void anotherNodesRuleAdmitsItsAccountsAndOnlyGroupsOfASharedDirectory() {
    run("wiki", "web", 80);
    run("shop", "web", 81);
    lodge("town");
    assertThat(rules().allowed()).isEqualTo(Map.of(WIKI, MARIA));
    lodge("valley");
    assertThat(rules().allowed())
        .containsEntry(WIKI, new Allowed(MARIA.logins(), List.of(new GroupName(CHOIR))));
    allow(WIKI, JOAN);
    assertThat(rules().allowed()).containsEntry(WIKI, JOAN);
  }

  @Test
  void anAppForMeAdmitsItsInstallerOrElseTheAdmins() {
    RuleTranslator here = access.translator();
    Allowed mine =
        here.enforced(here.own(Audience.ME, List.of(account("maria").text()))).orElseThrow();
    assertThat(here.shown(mine)).isEqualTo(RuleTranslator.allowed(List.of("maria"), List.of()));
    assertThat(here.enforced(here.own(Audience.ME, List.of())))
        .contains(RuleTranslator.allowed(List.of(), List.of("admin")));
  }

  @Test
  void aMalformedRuleAndAnotherNodesHouseholdAdmitNobody() {
    RuleTranslator here = access.translator();
    for (AccessRule rule :
        List.of(
            new AccessRule(AccessRule.Kind.LISTED, List.of(), List.of("choir"), here.node(), ""),
            new AccessRule(AccessRule.Kind.ANY_ACCOUNT, List.of(), List.of(), "cellar", ""))) {
      assertThat(here.enforced(rule)).contains(RuleTranslator.NOBODY);
    }
  }

  @Test
  void aLeftoverSettingRestrictsButNeverWidens() {
    settings = Map.of(WIKI, MARIA, "container-wiki-app", BOTH);
    rules();
    run("wiki", "web", 80);
    assertThat(rules().allowed()).isEqualTo(Map.of(WIKI, MARIA));
    String renamed = run("wiki", "app", 80);
    assertThat(rules().allowed()).isEqualTo(Map.of(renamed, MARIA));
  }

  @Test
  void aNewSettingReplacesTheRuleThatARenamedServiceInherited() {
    allow(run("wiki", "web", 80), MARIA);
    String renamed = run("wiki", "app", 80);
    settings = Map.of(WIKI, MARIA, renamed, JOAN);
    assertThat(rules().allowed()).isEqualTo(Map.of(renamed, JOAN));
  }

  @Test
  void aNewPortIsGuardedWhileTheNextRenameIsUnderWay() {
    allow(run("wiki", "web", 80), MARIA);
    run("wiki", "app", 81);
    declare("wiki", "front");
    announced.put("alias", 81);
    assertThat(rules().allowed()).containsEntry("alias", MARIA);
  }

  @Test
  void theRuleOfAStackWithALongerNameIsNotTakenForALostOne() {
    settings = Map.of(run("my-old-wiki", "web", 80), MARIA);
    run("my", "web", 81);
    assertThat(rules().allowed()).isEqualTo(settings);
    String renamed = run("my-old-wiki", "app", 80);
    run("my-old", "web", 82);
    assertThat(rules().allowed()).containsOnlyKeys(renamed);
  }

  @Test
  void aRuleOfGroupsDoesNotBecomeTheHouseholds() {
    Allowed admins = RuleTranslator.allowed(List.of(), List.of("admin"));
    allow(run("wiki", "web", 80), admins);
    assertThat(rules().allowed()).isEqualTo(Map.of(WIKI, admins));
  }

  @Test
  void aFormerAccountIsNotShownAsItsNamesake() {
    Allowed former =
        RuleTranslator.allowed(
            List.of(new AccountReference("maria", "f".repeat(24)).text()), List.of());
    assertThat(access.translator().shown(former)).isEqualTo(former);
  }

  @Test
  void theBareLoginsOfAnOlderNodeAdmitNobody() {
    run("wiki", "web", 80);
    lodge(RuleTranslator.allowed(List.of("maria"), List.of(CHOIR)));
    assertThat(rules().allowed()).isEqualTo(Map.of(WIKI, RuleTranslator.NOBODY));
  }

  private void chooseOwnLogin() {
    allow(run("wiki", "web", 80), MARIA);
    access.setOwnLogin(WIKI, true);
  }

  @Test
  void onlyAStackThatWasPrivateBeforeTheFirstRunKeepsItsPorts() {
    settings = Map.of(run("wiki", "web", 80), MARIA, "container-shop-web", MARIA);
    rules();
    run("shop", "web", 81);
    restart();
    rules();

    assertThat(access.store().get("wiki").orElseThrow().closesPorts()).isFalse();
    assertThat(access.store().get("shop").orElseThrow().closesPorts()).isTrue();
  }

  @Test
  void theAppsOwnLoginIsKeptButNotInherited() throws Exception {
    chooseOwnLogin();
    restart();
    access.store().restoring("copy", "wiki", access.store().forBackup("wiki"));
    run("copy", "web", 81);
    assertThat(rules().ownLogin()).containsExactly(WIKI);
    access.store().created("wiki");
    assertThat(rules().ownLogin()).isEmpty();
  }

  @Test
  void aWithdrawnOwnLoginThatCannotBeSavedHoldsAndIsReported() throws Exception {
    chooseOwnLogin();
    Files.move(folder.resolve("rules"), folder.resolve("away"));
    Files.writeString(folder.resolve("rules"), "not a folder");

    assertThatThrownBy(() -> access.setOwnLogin(WIKI, false))
        .hasMessageContaining("could not be saved");
    assertThat(rules().ownLogin()).isEmpty();
  }

  @Test
  void theAppsOwnLoginIsForgottenWhenTheSiteIsOpened() {
    chooseOwnLogin();
    set(WIKI, Optional.empty());
    allow(WIKI, MARIA);
    assertThat(rules().ownLogin()).isEmpty();
  }
}
