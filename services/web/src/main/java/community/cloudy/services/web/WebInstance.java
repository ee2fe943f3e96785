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
import community.cloudy.services.web.login.HomePlaces;
import community.cloudy.services.web.login.KeptText;
import community.cloudy.services.web.login.Opaque;
import community.cloudy.services.web.login.Places;
import community.cloudy.services.web.openid.Clients;
import community.cloudy.services.web.openid.Provider;
import community.cloudy.services.web.settings.WebSettings;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.PublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The front door at work. */
public final class WebInstance
    implements ServiceInstance<WebSettings>, FrontDoor, Doorway, SiteDirectory, SharedHttps.Proxy {
  private static final Logger log = LoggerFactory.getLogger(WebInstance.class);
  private static final Duration RELAYS = Duration.ofSeconds(10);
  private static final Duration UPKEEP = Duration.ofSeconds(2);

  /** Among more nodes than this, other nodes' changes are followed once a minute. */
  private static final int CROWD = 100;

  private static final int TICKS_A_MINUTE = 30;
  private static final Duration FOUND_WITHIN = Duration.ofSeconds(10);
  private static final int LAST_LINES = 40;

  private final ModuleContext context;
  private final String label;
  private final WebFolders folders;
  private final Workload workload;
  private final WebFiles files;
  private final Provider provider;
  private final Doorkeeper doorkeeper;
  private final StandbyLogins standby;
  private final Plan plan;
  private final Published published;
  private final PublicCertificate acme;
  private final Object learning = new Object();
  private final AtomicBoolean dirty = new AtomicBoolean(true);
  private volatile boolean isCrowded;
  private volatile WebSettings settings;
  private volatile OwnCertificate own;
  private volatile Plan.Made made = Plan.Made.NOTHING;
  private volatile Known known = Known.NOTHING;
  private volatile Optional<Plan.Made> tried = Optional.empty();
  private ModuleContext.Cancellable upkeep = () -> {};
  private ModuleContext.Cancellable listening = () -> {};
  private volatile SortedMap<String, Message> alerts = new TreeMap<>();
  private int ticks;
  private boolean stopped;

  /** Whether Caddy's files lack a maintenance page that {@link #made} has. */
  private boolean reopened;

  private WebInstance(WebSettings settings, ModuleContext context) {
    this.context = context;
    this.settings = settings;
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
    own = new OwnCertificate(folders, label, settings.zone().text());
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
      apply(settings);
    } catch (ServiceException e) {
      if (!works()) {
        throw e;
      }
      log.warn("Caddy runs on as before: {}", e.getMessage());
    }
    access().store().enforceBy(() -> follow(true));
    listening = context.catalogue().onNodeChange(this::heard);
    upkeep = context.every(UPKEEP, this::keepUp);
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
    return canShare(made.door(), port);
  }

  private boolean works() {
    return workload.state().health().state() == Health.State.OK;
  }

  /** Not under the lock of {@link #apply}, which waits for Caddy. */
  private void learn(UnaryOperator<Known> news) {
    Known before;
    synchronized (learning) {
      before = known;
      known = news.apply(known);
    }
    if (!before.equals(known)) {
      context.changed();
    }
  }

  /** One at a time: what is made of settings must not be applied after others have been. */
  private synchronized void apply(WebSettings wanted) {
    boolean moved = !wanted.zone().equals(settings.zone());
    OwnCertificate certificate =
        moved ? new OwnCertificate(folders, label, wanted.zone().text()) : own;
    try {
      apply(
          wanted,
          certificate,
          plan.make(wanted, certificate, acme.issued(wanted.publicCertificate())));
    } catch (ServiceException e) {
      learn(before -> before.refusing(String.valueOf(e.getMessage())));
      throw e;
    }
  }

  /** Makes the door another; it stays as it is if that fails. */
  private void apply(WebSettings wanted, OwnCertificate certificate, Plan.Made now) {
    tried = Optional.of(now);
    files.apply(now.door(), new Page(context.node(), now.door(), now.listed(), now.roots()));
    settings = wanted;
    own = certificate;
    made = now;
    reopened = false;
    Map<String, List<String>> asking = new TreeMap<>(now.asking());
    plan.lodgers().all().forEach(it -> asking.remove(it.stack()));
    provider.clients().serve(asking);
    provider.keepIssuers(plan.issuers()::hosts, now.door().first().name());
    Places places =
        Places.of(now.door(), now.sites().byId(), now.lodgers().allowed(), now.lodgers().tenants())
            .with(now.lodgers().carried(), now.door().first().name());
    standby.serve(plan.lodgers().all(), now, places, wanted.zone().text());
    doorkeeper.serve(
        places, HomePlaces.of(now.door(), now.lodgers().allowed(), now.lodgers().tenants()));
    folders.tidy(now.door().certificates());
    learn(before -> before.refusing("").withGivenEnds(now.givenEnds()));
    context.changed();
  }

  @Override
  public void reload(WebSettings wanted) {
    if (!wanted.program().equals(settings.program())
        || !wanted.image().equals(settings.image())
        || !wanted.user().equals(settings.user())) {
      throw new ServiceException(Code.CONFLICT, Message.of("running-program-image-and-user-fixed"));
    }
    apply(wanted);
  }

  private void changed() {
    if (workload.state().phase() == Workload.Phase.WAITING) {
      String lines = String.join("\n", workload.log(LAST_LINES));
      learn(before -> before.ending(CaddyProgram.reason(lines)));
    }
    context.changed();
  }

  private void keepUp() {
    if (ticks % RELAYS.dividedBy(UPKEEP) == 0) {
      outside().askRelays();
    }
    if (ticks % PublicCertificate.PERIOD.dividedBy(UPKEEP) == 0) {
      acme.check(settings.publicCertificate());
    }
    boolean isMinute = ticks++ % TICKS_A_MINUTE == 0;
    if (isMinute) {
      isCrowded = context.catalogue().nodes().size() > CROWD;
      doorkeeper.askAgain();
      alerts = outside().alerts();
      if (own.isWanted(context.clock().instant(), settings.root())) {
        Published.fetch(context, own.key()).ifPresent(this::take);
      }
      boolean led = new ServedNames(context).lead(label + "." + settings.zone().text());
      learn(before -> before.led(led));
    }
    boolean isNews = dirty.getAndSet(false);
    if (isNews || isMinute || plan.isOther()) {
      follow(isMinute);
    }
  }

  private void heard(Optional<String> node) {
    if (!isCrowded || node.map(context.node()::equals).orElse(true)) {
      dirty.set(true);
    }
  }

  /** What failed is tried again every minute. */
  private synchronized void follow(boolean again) {
    if (stopped) {
      return;
    }
    try {
      Plan.Made now = plan.make(settings, own, acme.issued(settings.publicCertificate()));
      if ((reopened || !now.equals(made)) && (again || !Optional.of(now).equals(tried))) {
        apply(settings, own, now);
      }
      if (now.equals(made)) {
        learn(before -> before.staying(""));
      }
    } catch (ServiceException e) {
      String reason = String.valueOf(e.getMessage());
      for (String stack : made.door().maintenance().stacks().values()) {
        reopened |= !context.stacksInMaintenance().contains(stack) && files.reopen(stack);
      }
      learn(before -> before.refusing(reason).staying(reason));
      log.warn("Caddy runs on as before: {}", e.getMessage());
    }
  }

  private void take(NodeChain chain) {
    try {
      own.accept(chain, settings.root());
      log.info("Vouched for name={} until={}", chain.name(), chain.ends());
      learn(before -> before.doubting(""));
    } catch (IllegalArgumentException e) {
      learn(before -> before.doubting("a certificate was not taken: " + e.getMessage()));
    }
  }

  /**
   * Takes what an admin has signed: for this node or, laid out for it to fetch, for another.
   *
   * @throws IllegalArgumentException if it is not good; the message begins with "it"
   */
  void accept(NodeChain chain) {
    if (chain.certificates().get(0).getPublicKey().equals(own.key())) {
      own.accept(chain, settings.root());
      learn(before -> before.doubting(""));
    } else {
      published.put(chain, settings.zone().text());
    }
    apply(settings);
  }

  @Override
  public boolean isOpen() {
    return told().opens();
  }

  @Override
  public boolean servesHome() {
    return made.door().home().isPresent();
  }

  @Override
  public Optional<String> homeUrl(String id) {
    return made.door().home().flatMap(home -> home.origin(id)).map(origin -> origin + "/");
  }

  @Override
  public Optional<String> homeLink(String id, Optional<String> session, InetAddress device) {
    return homeUrl(id)
        .filter(any -> made.door().home().filter(it -> it.network().holds(device)).isPresent())
        .map(url -> session.map(it -> doorkeeper.homeLink(id, it, device)).orElse(url));
  }

  @Override
  public Optional<AccessRule> rule(Audience audience, List<String> accounts) {
    return Optional.of(access().translator().own(audience, accounts));
  }

  @Override
  public Optional<Login> login(String stack) {
    Plan.Made now = made;
    return loginAt(now.door().first().name(), stack, now);
  }

  @Override
  public Optional<Login> keepLogin(String stack, String issuer) {
    Plan.Made now = made;
    Door door = now.door();
    if (!door.first().isSecure()) {
      return Optional.empty();
    }
    Optional<String> before = plan.issuers().host(stack);
    Predicate<String> usable = AppIssuers.usable(door.bases(), settings, plan.lodgers().all());
    String host = plan.issuers().keep(stack, issuer, usable, door.first().name());
    if (!before.equals(Optional.of(host))) {
      dirty.set(true);
    }
    return loginAt(host, stack, now);
  }

  private Optional<Login> loginAt(String host, String stack, Plan.Made now) {
    Door door = now.door();
    return Labels.of(stack)
        .filter(any -> door.first().isSecure())
        .map(
            label ->
                new Login(
                    door.first().url(label, door.httpPort(), door.httpsPort()),
                    AppIssuers.url(host, door),
                    host,
                    Clients.name(stack),
                    provider.clients().secret(stack),
                    roots(host, now)));
  }

  /** Returns what an app must trust, besides the public roots, to reach the issuer at that host. */
  private String roots(String host, Plan.Made now) {
    String community = Pem.write(now.roots().stream().limit(1).toList());
    if (!AppIssuers.isCertified(host, now.door().bases())) {
      return community + standby.certificate(host).root();
    }
    return told().isPublic(new Door.Base(host, true)) ? "" : community;
  }

  @Override
  public Optional<Route> route(String stack, String service, String type) {
    return Optional.of(made)
        .filter(now -> !now.equals(Plan.Made.NOTHING))
        .map(
            now ->
                new SiteRoutes(
                        now,
                        settings,
                        plan.lodgers().all(),
                        doorkeeper.healthPass(),
                        plan.homePorts())
                    .of(stack, service, type));
  }

  @Override
  public Map<String, String> sites() {
    Plan.Made now = made;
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
        stack, context.containerServices(), made, access().translator(), standby.localAccounts());
  }

  @Override
  public Optional<String> name() {
    return own.chain().map(NodeChain::name);
  }

  @Override
  public String key() {
    return Base64.getEncoder().encodeToString(plan.lodgers().keys().getPublic().getEncoded());
  }

  @Override
  public String vouch(List<String> labels, String key, String before) {
    PublicKey other = Pem.publicKey(Base64.getDecoder().decode(key));
    return own.vouch(labels, other, before, context.clock().instant());
  }

  @Override
  public Optional<String> refusal(Lodger lodger) {
    return plan.lodgers().refusal(lodger, settings.zone().text());
  }

  @Override
  public synchronized void lodge(List<Lodger> lodgers) {
    if (plan.lodgers().keep(standby.store(lodgers))) {
      apply(settings);
    }
  }

  @Override
  public Optional<Login> foreignLogin(String stack) {
    return login(stack).flatMap(usual -> standby.supplied(stack, usual, settings.zone().text()));
  }

  @Override
  public Set<String> aliasDomains(String stack) {
    Set<String> domains = new HashSet<>();
    made.door().bases().forEach(it -> domains.add(it.name()));
    settings.publicCertificate().zone().ifPresent(it -> domains.add(label + "." + it.text()));
    plan.issuers().host(stack).ifPresent(domains::add);
    lodger(stack).ifPresent(it -> domains.add(Lodgers.base(it, settings.zone().text())));
    return domains;
  }

  @Override
  public Optional<Map<String, String>> foreignMailboxes(String stack) {
    return lodger(stack)
        .map(it -> standby.of(it).map(login -> login.accounts().mailboxes()).orElse(Map.of()));
  }

  private Optional<Lodger> lodger(String stack) {
    return plan.lodgers().all().stream().filter(it -> it.stack().equals(stack)).findFirst();
  }

  @Override
  public Logins logins(String stack, List<Doorway.Site> sites, Logins before) {
    List<String> redirects =
        made.asking().getOrDefault(stack, sites(stack).isEmpty() ? before.redirects() : List.of());
    String issuer =
        plan.issuers()
            .host(stack)
            .map(host -> AppIssuers.url(host, made.door()))
            .orElseGet(() -> ClientResources.issuer(this));
    return standby.export(sites, redirects.isEmpty() ? "" : issuer, redirects);
  }

  @Override
  public Optional<String> standbyPage(String stack) {
    return name().map(any -> StandbyLogins.url(stack, made.door()));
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
    return new StandbyVisit(this, standby, lodger(stack).orElseThrow(), doorkeeper.healthPass());
  }

  PublicCertificate.PublicCertificateState publicCertificate() {
    return acme.state(
        settings.publicCertificate(),
        works() && known.behind().isEmpty() && told().servesPublicName());
  }

  PublicNames outside() {
    return new PublicNames(context, folders, settings.outside());
  }

  @Override
  public List<Issue> issues() {
    SortedMap<String, Message> all = new TreeMap<>(alerts);
    all.putAll(made.lodgers().alerts());
    Instant now = context.clock().instant();
    SiteIssues sites = new SiteIssues(now);
    return Stream.of(
            all.entrySet().stream().map(it -> Issue.failing(it.getKey(), it.getValue(), now)),
            acme.issues(settings.publicCertificate()).stream(),
            sites.openPorts(context.containerServices(), made.lodgers().allowed().keySet()),
            sites.refusedForms(doorkeeper.refusedForms(), settings.home().nullOrigin()))
        .flatMap(it -> it)
        .toList();
  }

  SiteAccess access() {
    return plan.access();
  }

  Provider provider() {
    return provider;
  }

  /** Has the door go over to what has changed besides the settings. */
  void renew() {
    apply(settings);
  }

  OwnCertificate own() {
    return own;
  }

  String label() {
    return label;
  }

  WebSettings settings() {
    return settings;
  }

  Plan.Made made() {
    return made;
  }

  Published published() {
    return published;
  }

  ModuleContext context() {
    return context;
  }

  private StatusOf told() {
    return new StatusOf(
        context.node(), settings, made, own, workload.state(), known, context.clock().instant());
  }

  @Override
  public Status status() {
    return told().status(settings.entrance(context.address()));
  }

  @Override
  public List<String> log(int lines) {
    return workload.log(lines);
  }

  @Override
  public void stop() {
    context.believeProxy(false);
    upkeep.close();
    // Waits for a reload in progress, which would fail without Caddy and roll its files back.
    synchronized (this) {
      stopped = true;
    }
    workload.stop();
    doorkeeper.end();
    close();
  }

  @Override
  public List<SiteLink> sitesOf(People.Visitor who) {
    return WebResources.sitesOf(this, who);
  }

  @Override
  public void close() {
    upkeep.close();
    access().store().enforceBy(() -> {});
    doorkeeper.close();
    standby.close();
    acme.close();
    listening.close();
    workload.close();
  }
}
