package community.cloudy.services.web;

import community.cloudy.base.Message;
import community.cloudy.containers.access.AccessRule;
import community.cloudy.containers.apps.Audience;
import community.cloudy.containers.apps.FrontDoor;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.Labels;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.People;
import community.cloudy.services.spi.ProbeResults;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.ServiceInstance;
import community.cloudy.services.spi.SharedHttps;
import community.cloudy.services.spi.SiteDirectory;
import community.cloudy.services.spi.Status;
import community.cloudy.services.spi.Workload;
import community.cloudy.services.spi.carry.Doorway;
import community.cloudy.services.spi.render.ManagedFolder;
import community.cloudy.services.spi.render.Rights;
import community.cloudy.services.web.acme.PublicCertificate;
import community.cloudy.services.web.caddy.CaddyConf;
import community.cloudy.services.web.caddy.CaddyProgram;
import community.cloudy.services.web.caddy.Door;
import community.cloudy.services.web.certificates.NodeChain;
import community.cloudy.services.web.certificates.Pem;
import community.cloudy.services.web.login.Doorkeeper;
import community.cloudy.services.web.login.KeptText;
import community.cloudy.services.web.login.Opaque;
import community.cloudy.services.web.openid.Provider;
import community.cloudy.services.web.settings.WebSettings;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.PublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The running reverse proxy: connects its parts, and answers the agent and other modules. */
public final class WebInstance
    implements ServiceInstance<WebSettings>, FrontDoor, Doorway, SiteDirectory, SharedHttps.Proxy {
  private static final Logger log = LoggerFactory.getLogger(WebInstance.class);

  private static final Duration FOUND_WITHIN = Duration.ofSeconds(10);
  private static final int LAST_LINES = 40;

  private final ModuleContext context;
  private final String label;
  private final WebFolders folders;
  private final Workload workload;
  private final Provider provider;
  private final Doorkeeper doorkeeper;
  private final StandbyLogins standby;
  private final Plan plan;
  private final WebFiles files;
  private final AppliedConfig applied;
  private final Upkeep upkeep;
  private final AppLogins logins;
  private final Published published;
  private final PublicCertificate acme;
  private final AtomicBoolean dirty = new AtomicBoolean(true);

  private WebInstance(WebSettings settings, ModuleContext context) {
    this.context = context;
    label =
        Labels.ofNode(context.node())
            .orElseThrow(
                () ->
                    new ServiceException(
                        Code.INVALID, Message.of("node-name-gives-no-dns-name", context.node())));
    boolean isContained = context.mode() == RunMode.CONTAINER;
    folders = new WebFolders(context.folder(), isContained ? Optional.empty() : user(settings));
    CaddyProgram program =
        isContained
            ? new CaddyProgram(Path.of("caddy"), folders.work(), Optional.of(settings.image()))
            : new CaddyProgram(settings.program(), folders.work(), Optional.empty());
    folders.make();
    String key =
        new KeptText(folders.own().resolve("login.key"))
            .readOr(() -> Opaque.next(context.random()));
    provider = new Provider(context, folders.own(), key);
    doorkeeper = new Doorkeeper(context, key, new Rights(folders.user()), provider::answer);
    standby = new StandbyLogins(context, folders.own(), doorkeeper, key);
    doorkeeper.askFirst(standby::answer);
    published = new Published(folders);
    acme = new PublicCertificate(context, folders.own(), label, () -> dirty.set(true));
    OwnCertificate own = new OwnCertificate(folders, label, settings.zone().text());
    ManagedFolder managed = context.files(folders.user());
    Path file = managed.current().resolve(CaddyConf.FILE);
    HomePorts ports = new HomePorts(folders.own(), () -> Trial.portsInUse(file));
    plan =
        new Plan(
            context,
            folders,
            label,
            program.isRecent(),
            doorkeeper,
            standby,
            provider::hasClients,
            ports);
    Path notes = doorkeeper.notes().resolveSibling("");
    workload = new CaddyAtWork(program, folders, file, notes, doorkeeper.secret()).in(context);
    files =
        new WebFiles(
            managed,
            program,
            workload,
            context.mode() != RunMode.EXTERNAL,
            this::isSharedWithRelay);
    applied =
        new AppliedConfig(
            context,
            label,
            folders,
            files,
            plan,
            provider,
            doorkeeper,
            standby,
            acme,
            settings,
            own);
    upkeep = new Upkeep(context, this, applied, plan, doorkeeper, acme, dirty);
    logins = new AppLogins(this, plan, provider, standby, () -> dirty.set(true));
    workload.onChange(this::changed);
  }

  /** Caddy runs as a user of little rights, if the agent has the right to choose. */
  private static Optional<String> user(WebSettings settings) {
    boolean root = "root".equals(System.getProperty("user.name"));
    return root ? Optional.of(settings.user().orElse("caddy")) : Optional.empty();
  }

  static WebInstance start(WebSettings settings, ModuleContext context) {
    // The first call waits for Docker. Logins must not be answered meanwhile without any site.
    var unused = context.containerServices();
    WebInstance instance = new WebInstance(settings, context);
    try {
      instance.begin();
      return instance;
    } catch (ServiceException e) {
      instance.stop();
      throw e;
    }
  }

  /** Caddy of an agent before this one is found first: its connections go on. */
  private void begin() {
    if (files.isWritten()) {
      workload.start();
      try {
        workload.awaitReady(FOUND_WITHIN);
      } catch (ServiceException e) {
        log.info("Caddy does not answer yet reason={}", e.getMessage());
      }
    }
    try {
      // The first plan checks the sites' home ports, too.
      workload.withoutCrashLoop(this::renew);
    } catch (ServiceException e) {
      if (!works()) {
        throw e;
      }
      log.warn("Caddy keeps its previous settings: {}", e.getMessage());
    }
    access().store().enforceBy(() -> applied.follow(true));
    upkeep.start();
  }

  /** The kernel lets only sockets of one user share a port. */
  private boolean canShare(Door door, int port) {
    return port == door.httpsPort()
        && door.listen().isEmpty()
        && !door.certificates().isEmpty()
        && context.mode() == RunMode.PROCESS
        && folders.user().isEmpty();
  }

  private boolean isSharedWithRelay(Door door, int port) {
    return canShare(door, port)
        && context.find(SharedHttps.Relay.class).filter(it -> it.sharePort(port)).isPresent();
  }

  @Override
  public boolean sharesPort(int port) {
    return canShare(applied.made().door(), port);
  }

  Workload workload() {
    return workload;
  }

  boolean works() {
    return workload.state().health().state() == Health.State.OK;
  }

  @Override
  public void reload(WebSettings wanted) {
    if (!wanted.program().equals(applied.settings().program())
        || !wanted.image().equals(applied.settings().image())
        || !wanted.user().equals(applied.settings().user())) {
      throw new ServiceException(Code.CONFLICT, Message.of("running-program-image-and-user-fixed"));
    }
    applied.apply(wanted);
  }

  private void changed() {
    if (workload.state().phase() == Workload.Phase.WAITING) {
      String lines = String.join("\n", workload.log(LAST_LINES));
      applied.learn(before -> before.ending(CaddyProgram.reason(lines)));
    }
    context.changed();
  }

  /**
   * Takes what an admin has signed: for this node or, laid out for it to fetch, for another.
   *
   * @throws IllegalArgumentException if it is not good; the message begins with "it"
   */
  void accept(NodeChain chain) {
    if (chain.certificates().get(0).getPublicKey().equals(applied.own().key())) {
      applied.own().accept(chain, applied.settings().root());
      applied.learn(before -> before.doubting(""));
    } else {
      published.put(chain, applied.settings().zone().text());
    }
    applied.apply(applied.settings());
  }

  @Override
  public boolean isOpen() {
    return told().opens();
  }

  @Override
  public boolean servesHome() {
    return applied.made().door().home().isPresent();
  }

  @Override
  public Optional<String> homeUrl(String id) {
    return applied
        .made()
        .door()
        .home()
        .filter(home -> !home.direct().contains(id))
        .flatMap(home -> home.origin(id))
        .map(origin -> origin + "/");
  }

  @Override
  public Optional<String> homeLink(String id, Optional<String> session, InetAddress device) {
    return homeLink(id, session, device, "");
  }

  @Override
  public Optional<String> homeLink(
      String id, Optional<String> session, InetAddress device, String host) {
    return doorkeeper.homeLink(id, session, device, host);
  }

  @Override
  public Optional<AccessRule> rule(Audience audience, List<String> accounts) {
    return Optional.of(access().translator().own(audience, accounts));
  }

  @Override
  public Optional<Login> login(String stack) {
    return logins.login(stack);
  }

  @Override
  public Optional<Login> keepLogin(String stack, String issuer) {
    return logins.keepLogin(stack, issuer);
  }

  @Override
  public Optional<Route> route(String stack, String service, String type) {
    return Optional.of(applied.made())
        .filter(now -> !now.equals(Plan.Made.NOTHING))
        .map(
            now ->
                new SiteRoutes(
                        now,
                        applied.settings(),
                        plan.lodgers().all(),
                        doorkeeper.healthPass(),
                        plan.homePorts())
                    .of(stack, service, type));
  }

  @Override
  public Map<String, String> sites() {
    Plan.Made now = applied.made();
    return isOpen()
        ? now.sites().byId().entrySet().stream()
            .collect(
                Collectors.toUnmodifiableMap(
                    Map.Entry::getKey, site -> now.door().url(site.getValue())))
        : Map.of();
  }

  @Override
  public List<Doorway.Site> sites(String stack) {
    return Lodgers.of(
        stack,
        context.containerServices(),
        applied.made(),
        access().translator(),
        standby.localAccounts(),
        settings().standbyAdmins());
  }

  @Override
  public Optional<String> name() {
    return applied.own().chain().map(NodeChain::name);
  }

  @Override
  public String key() {
    return Base64.getEncoder().encodeToString(plan.lodgers().keys().getPublic().getEncoded());
  }

  @Override
  public String vouch(List<String> labels, String key, String before) {
    PublicKey other = Pem.publicKey(Base64.getDecoder().decode(key));
    return applied.own().vouch(labels, other, before, context.clock().instant());
  }

  @Override
  public Optional<String> refusal(Lodger lodger) {
    return plan.lodgers().refusal(lodger, applied.settings().zone().text());
  }

  @Override
  public void lodge(List<Lodger> lodgers) {
    applied.applyIf(() -> plan.lodgers().keep(standby.store(lodgers)));
  }

  @Override
  public Optional<Login> foreignLogin(String stack) {
    return logins.foreignLogin(stack);
  }

  @Override
  public Set<String> aliasDomains(String stack) {
    return logins.aliasDomains(stack);
  }

  @Override
  public Optional<Map<String, String>> foreignMailboxes(String stack) {
    return logins.foreignMailboxes(stack);
  }

  @Override
  public Logins logins(String stack, List<Doorway.Site> sites, Logins before) {
    return logins.logins(stack, sites, before);
  }

  @Override
  public Optional<String> standbyPage(String stack) {
    return name().map(any -> StandbyLogins.url(stack, applied.made().door()));
  }

  @Override
  public Optional<Message> check(String stack) {
    return standbyVisit(stack).check();
  }

  @Override
  public Optional<Message> visit(String stack) {
    return standbyVisit(stack).visit();
  }

  private StandbyVisit standbyVisit(String stack) {
    return new StandbyVisit(
        this, standby, logins.lodger(stack).orElseThrow(), doorkeeper.healthPass());
  }

  PublicCertificate.PublicCertificateState publicCertificate() {
    return acme.state(
        applied.settings().publicCertificate(),
        works() && applied.known().behind().isEmpty() && told().servesPublicName());
  }

  PublicNames outside() {
    return new PublicNames(context, folders, applied.settings().outside());
  }

  @Override
  public List<Issue> issues() {
    SortedMap<String, Message> all = new TreeMap<>(upkeep.alerts());
    all.putAll(applied.made().lodgers().alerts());
    Instant now = context.clock().instant();
    SiteIssues sites = new SiteIssues(now);
    return Stream.of(
            all.entrySet().stream().map(it -> Issue.failing(it.getKey(), it.getValue(), now)),
            acme.issues(applied.settings().publicCertificate()).stream(),
            sites.unknownLogins(applied.made().lodgers().allowed(), access().translator()),
            unconfirmedRoot().stream()
                .map(
                    root ->
                        Issue.warning("root certificate", Message.of("root-unconfirmed"), now)
                            .withFix(Message.of("root-unconfirmed-fix", root))),
            sites.homeShutOut(applied.made().door(), applied.settings().home()),
            sites.refusedForms(doorkeeper.refusedForms(), applied.settings().home().nullOrigin()))
        .flatMap(it -> it)
        .toList();
  }

  @Override
  public List<ProbeResults> subjects() {
    return List.of(upkeep.sites().results());
  }

  @Override
  public void probe() {
    upkeep.sites().check(true);
  }

  SiteAccess access() {
    return plan.access();
  }

  Provider provider() {
    return provider;
  }

  /** Has the door go over to what has changed besides the settings. */
  void renew() {
    applied.apply(applied.settings());
  }

  OwnCertificate own() {
    return applied.own();
  }

  String label() {
    return label;
  }

  WebSettings settings() {
    return applied.settings();
  }

  Plan.Made made() {
    return applied.made();
  }

  /** Returns the sites of stacks that are stopped, starting, or public without labels, by id. */
  Map<String, SiteAccess.StackSite> unserved() {
    Map<String, SiteAccess.StackSite> all = access().declared();
    all.keySet().removeAll(made().sites().byId().keySet());
    context.containerServices().stream()
        .filter(it -> !Sites.isWeb(it.spec().offer()))
        .forEach(it -> all.remove(it.spec().id()));
    return all;
  }

  Optional<String> unconfirmedRoot() {
    return applied.unconfirmedRoot();
  }

  Published published() {
    return published;
  }

  ModuleContext context() {
    return context;
  }

  StatusOf told() {
    return new StatusOf(
        context.node(),
        applied.settings(),
        applied.made(),
        applied.own(),
        workload.state(),
        applied.known(),
        context.clock().instant());
  }

  @Override
  public Status status() {
    return told().status(applied.settings().entrance(context.address()));
  }

  @Override
  public List<String> log(int lines) {
    return workload.log(lines);
  }

  @Override
  public void stop() {
    context.believeProxy(false);
    upkeep.stop();
    applied.stop();
    workload.stop();
    doorkeeper.end();
    close();
  }

  @Override
  public List<SiteLink> sitesOf(People.Visitor who) {
    return WebResources.sitesOf(this, Optional.of(who));
  }

  @Override
  public Map<SiteLink, Predicate<People.Visitor>> stoppedSites() {
    Map<SiteLink, Predicate<People.Visitor>> all = new LinkedHashMap<>();
    unserved()
        .forEach(
            (id, site) ->
                access()
                    .rule(site)
                    .ifPresent(rule -> all.put(new SiteLink(site.stack(), "", id), rule::admits)));
    return all;
  }

  @Override
  public List<SiteLink> publicSites() {
    return WebResources.sitesOf(this, Optional.empty());
  }

  @Override
  public void close() {
    upkeep.stop();
    access().store().enforceBy(() -> {});
    doorkeeper.close();
    standby.close();
    acme.close();
    workload.close();
  }
}
