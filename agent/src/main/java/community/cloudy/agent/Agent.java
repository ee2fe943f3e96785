package community.cloudy.agent;

import community.cloudy.agent.alerts.AlertSettings;
import community.cloudy.agent.alerts.Alerts;
import community.cloudy.agent.alerts.Courier;
import community.cloudy.agent.api.ApiServer;
import community.cloudy.agent.api.call.DashboardUrl;
import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.api.community.Welcomes;
import community.cloudy.agent.api.hosting.Hosting;
import community.cloudy.agent.backup.HostArchives;
import community.cloudy.agent.backup.RecoverySheet;
import community.cloudy.agent.box.ConsoleBanner;
import community.cloudy.agent.box.RootService;
import community.cloudy.agent.community.Changes;
import community.cloudy.agent.community.Community;
import community.cloudy.agent.community.NeighbourTime;
import community.cloudy.agent.community.Notices;
import community.cloudy.agent.community.SerfCommunity;
import community.cloudy.agent.config.AgentConfig;
import community.cloudy.agent.config.ApiConfig;
import community.cloudy.agent.config.ConfigException;
import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.agent.config.DropIns;
import community.cloudy.agent.config.LoadedConfig;
import community.cloudy.agent.containers.AppSupply;
import community.cloudy.agent.containers.ContainerHost;
import community.cloudy.agent.containers.EngineEvents;
import community.cloudy.agent.events.EventLog;
import community.cloudy.agent.health.Issues;
import community.cloudy.agent.identity.Identity;
import community.cloudy.agent.identity.MachineName;
import community.cloudy.agent.identity.NodeClock;
import community.cloudy.agent.identity.StateFolder;
import community.cloudy.agent.invite.Invitations;
import community.cloudy.agent.modules.HostMessenger;
import community.cloudy.agent.modules.ModuleEvents;
import community.cloudy.agent.modules.ModuleHost;
import community.cloudy.agent.pages.FirstSetup;
import community.cloudy.agent.pages.FirstStart;
import community.cloudy.agent.pages.PublicPage;
import community.cloudy.agent.pages.SelfSignedCertificate;
import community.cloudy.agent.peers.NameTracker;
import community.cloudy.agent.people.FirstAdmin;
import community.cloudy.agent.people.People;
import community.cloudy.agent.reload.RunningConfig;
import community.cloudy.agent.setup.FirstConfig;
import community.cloudy.agent.state.Inventory;
import community.cloudy.agent.state.StateMonitor;
import community.cloudy.agent.updates.Updates;
import community.cloudy.base.Message;
import community.cloudy.base.Workers;
import community.cloudy.containers.apps.FrontDoor;
import community.cloudy.containers.tenants.Tenancy;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.serf.MemberStatus;
import community.cloudy.gossip.serf.Networks;
import community.cloudy.gossip.serf.wire.Bytes;
import community.cloudy.settings.HostPort;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The parts of a running node: started in order, stopped in reverse. */
final class Agent implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Agent.class);
  private static final long LEAVE_SECONDS = 5;
  private static final int HTTP = 80;

  private final Node node;
  private final Parts parts;
  private final CountDownLatch stop;
  private final AtomicBoolean again;
  private final NameTracker name;
  private final ApiServer api;

  private Agent(
      Node node,
      Parts parts,
      CountDownLatch stop,
      AtomicBoolean again,
      NameTracker name,
      ApiServer api) {
    this.node = node;
    this.parts = parts;
    this.stop = stop;
    this.again = again;
    this.name = name;
    this.api = api;
  }

  /** Starts the gossip of a node. */
  @FunctionalInterface
  interface CommunityStarter {
    /** Starts it; {@code left} is called when the community is left for good by another door. */
    Community start(Identity identity, StateFolder state, SerfCommunity.News news, Runnable left);
  }

  /**
   * Starts everything; if a part cannot start, stops those that have.
   *
   * @throws RuntimeException that part's own, whose message is for people
   */
  static Agent start(
      String version, ConfigFiles files, AgentConfig config, CommunityStarter starter) {
    return start(version, files, config, starter, InstantSource.system());
  }

  /** Starts everything on a machine whose clock shows what {@code shown} does. */
  static Agent start(
      String version,
      ConfigFiles files,
      AgentConfig config,
      CommunityStarter starter,
      InstantSource shown) {
    Parts parts = new Parts();
    try {
      return start(version, files, config, starter, shown, parts);
    } catch (RuntimeException e) {
      parts.close();
      throw e;
    }
  }

  private static Agent start(
      String version,
      ConfigFiles files,
      AgentConfig config,
      CommunityStarter starter,
      InstantSource shown,
      Parts parts) {
    CountDownLatch stop = new CountDownLatch(1);
    boolean isFirst = new FirstConfig(files.main()).isFirst();
    LoadedConfig started = files.next();
    parts.add(HeapTrim.start());
    StateFolder state = parts.add(StateFolder.open(config.node().data()));
    StateMonitor monitor = parts.add(StateMonitor.open(Inventory.of(config)));
    NodeClock clock = parts.add(NodeClock.start(state, shown));
    Identity identity = Identity.of(state, config.node().name(), MachineName.get());
    renewLostCertificate(config.api(), state.file("tls"), identity.name());
    People people =
        parts.add(
            People.open(
                config.auth(), state.file("auth"), clock, clock.running(), new SecureRandom()));
    Optional<Message> adminFailure = setAdmin(people, config);
    FirstAdmin.make(people, System.err, FirstAdmin.isRead(System.getenv()));
    Changes changes = new Changes();
    EventLog events = new EventLog(clock, new SecureRandom());
    events.onPublish(changes.activity()::changed);
    Community community =
        parts.add(
            starter.start(
                identity, state, new SerfCommunity.News(changes, events, clock), stop::countDown));
    Optional<ContainerHost> containers =
        config
            .containers()
            .engine()
            .filter(any -> Tenancy.checkOrClose(state.file(Inventory.TENANTS)))
            .map(
                socket ->
                    parts.add(
                        ContainerHost.start(
                            config.containers(),
                            socket,
                            state.path(),
                            community,
                            clock,
                            new SecureRandom())));
    containers.ifPresent(host -> changes.onChange(() -> host.follow(community.listenAddress())));
    DropIns dropIns = new DropIns(files);
    AlertSettings alerts = new AlertSettings(config, dropIns);
    Courier courier = new Courier(alerts::config, clock);
    RecoverySheet.createKey(config);
    ModuleHost modules =
        parts.add(
            ModuleHost.start(
                config.modules(),
                dropIns,
                state.path().resolve("services"),
                community,
                changes,
                people,
                config.auth().ldap(),
                containers,
                clock,
                new SecureRandom(),
                new KeyPair(identity.publicKey(), identity.privateKey()),
                new HostArchives(config, files.main(), version, containers),
                new HostMessenger(identity.name(), courier),
                new ModuleEvents(events)));
    containers.ifPresent(
        host -> {
          host.engine().listen(new EngineEvents(events));
          host.apps().doorBy(() -> modules.atWork(FrontDoor.class).orElse(FrontDoor.NONE));
          parts.add(
              AppSupply.start(
                  host, community, courier, people.accounts(), changes.activity(), clock));
        });
    Updates updates =
        parts.add(
            new Updates(
                state.file("updates.json"),
                version,
                community.services(),
                config.discovery().tellRuns(),
                containers,
                clock));
    updates.begin();
    parts.add(NeighbourTime.start(community, clock, identity));
    dropIns.renew(config.modules());
    AtomicBoolean again = new AtomicBoolean();
    Runnable startAgain =
        () -> {
          again.set(true);
          stop.countDown();
        };
    Node node =
        new Node(
            version,
            config,
            identity.fingerprint(),
            community,
            changes,
            events,
            people,
            parts.add(
                new Invitations(
                    clock.running(), new SecureRandom(), state.file("invitations.json"))),
            containers,
            modules,
            updates,
            dropIns,
            alerts,
            new RunningConfig(started, dropIns, community, modules, alerts),
            clock,
            clock.instant(),
            stop::countDown,
            startAgain);
    node.running().announcements().apply(config.announcements());
    node.running().noteAdminFailure(adminFailure);
    node.running().onReload(next -> node.running().noteAdminFailure(setAdmin(people, next)));
    Issues issues = new Issues(node, monitor::issues);
    parts.add(issues.probes().start());
    new Welcomes(node).start();
    ApiServer api = parts.add(ApiServer.start(node, issues));
    parts.add(node.peers().start());
    containers.ifPresent(host -> parts.add(new Hosting(node, host).start()));
    api.port()
        .map(port -> dashboard(config.api(), port))
        .ifPresent(at -> modules.dashboard().at(at, believesThisMachine(config.api())));
    parts.add(
        Alerts.start(
            identity.name(),
            () -> alerts.config().to(),
            (to, alert) ->
                courier.send(
                    to,
                    alert.forOwner(
                        community.title(),
                        alerts.config().language(),
                        DashboardUrl.forOwner(node))),
            api::problems,
            community::listenAddress,
            state.file("alerts.json")));
    Notices notices = Notices.of(community, config.discovery(), clock);
    parts.add(notices.tidy());
    Optional<Integer> dashboardPort = api.port().filter(port -> isOpenToPhones(config.api()));
    config
        .publicPage()
        .listen()
        // On a complete box, its bare address leads to the dashboard also without a public page.
        .or(
            () ->
                dashboardPort
                    .filter(port -> RootService.here().isOn())
                    .map(port -> new HostPort("0.0.0.0", HTTP)))
        .ifPresent(
            listen -> {
              PublicPage page =
                  PublicPage.open(
                      config.publicPage(),
                      listen,
                      community,
                      notices,
                      clock.running(),
                      modules::takesPort);
              dashboardPort.ifPresent(port -> page.linkDashboard(port, config.api().hosts()));
              modules.publicPageAt(page::behind);
              modules.beforeStart(page::look);
              parts.add(page);
            });
    Optional<FirstStart> setup =
        isFirst
            ? firstStart(config, files, state, identity, people, startAgain).map(parts::add)
            : Optional.empty();
    setup.ifPresent(
        any -> node.running().restartWhen(() -> !new FirstConfig(files.main()).isFirst()));
    parts.add(
        ConsoleBanner.start(
            config.api(),
            people,
            setup.map(pages -> new ConsoleBanner.SetupPages(pages::urls, pages::formUrls))));
    identity.keepName(state);
    NameTracker name = parts.add(new NameTracker(state.path(), community, modules.agreements()));
    name.start(changes, !isFirst || config.node().name().isPresent());
    log.info(
        "Started name={} version={} gossip={} encrypted={} fingerprint={}",
        identity.name(),
        version,
        community.localMember().endpoint(),
        !config.gossip().keys().isEmpty(),
        identity.fingerprint());
    monitor.keepCopies();
    return new Agent(node, parts, stop, again, name, api);
  }

  private static Optional<Message> setAdmin(People people, AgentConfig config) {
    return config.auth().adminPassword().flatMap(it -> FirstAdmin.configure(people, it.password()));
  }

  private static void renewLostCertificate(ApiConfig api, Path folder, String node) {
    SelfSignedCertificate own = new SelfSignedCertificate(folder);
    if (api.tls().equals(Optional.of(own.files()))) {
      try {
        SelfSignedCertificate.in(folder, node, List.of());
      } catch (IOException e) {
        log.error("Could not replace the node's certificate reason={}", e.getMessage());
      }
    }
  }

  /** Lets the owner set the node up in a browser, if its pages can be shown. */
  private static Optional<FirstStart> firstStart(
      AgentConfig config,
      ConfigFiles files,
      StateFolder state,
      Identity identity,
      People people,
      Runnable again) {
    FirstSetup setup = new FirstSetup(identity.name(), people, state, files);
    FirstStart.Ports ports =
        new FirstStart.Ports(HTTP, config.api().listen().map(HostPort::port).orElse(7000));
    try {
      return Optional.of(FirstStart.open(ports, setup, state.file("tls"), again));
    } catch (IOException e) {
      log.warn("The node can only be set up in a terminal: {}", e.getMessage());
      return Optional.empty();
    }
  }

  private static boolean isOpenToPhones(ApiConfig api) {
    return api.tls().isPresent() && api.listen().filter(HostPort::isWildcard).isPresent();
  }

  private static boolean believesThisMachine(ApiConfig api) {
    Networks trusted = Networks.of(api.trustedProxies());
    return !trusted.networks().isEmpty() && trusted.admit(Bytes.wrap(new byte[] {127, 0, 0, 1}));
  }

  private static ServiceEndpoint dashboard(ApiConfig api, int port) {
    String host = api.listen().map(at -> at.isWildcard() ? "127.0.0.1" : at.host()).orElse("");
    String scheme = api.tls().isPresent() ? "https" : "http";
    return new ServiceEndpoint(scheme, host, port, "");
  }

  People people() {
    return node.people();
  }

  Community community() {
    return node.community();
  }

  Updates updates() {
    return node.updates();
  }

  ApiServer api() {
    return api;
  }

  /**
   * Tells whether it works: the loop of the gossip and the API answer. Blocks, or throws, while
   * they do not.
   */
  boolean isWell() throws IOException {
    community().localMember();
    return api.answers();
  }

  /** Reloads the configuration, as SIGHUP asks; logs what fails. */
  void reload() {
    try {
      node.running().reload();
    } catch (ConfigException e) {
      // It is in the log, and a signal has nobody to answer.

    }
    if (restartsToReload()) {
      stop();
    }
  }

  /** Tells whether it stopped in order to finish a reload. */
  boolean restartsToReload() {
    return node.running().mustRestart();
  }

  /** Asks for a stop; returns at once. */
  void stop() {
    stop.countDown();
  }

  /** Waits until a stop is asked for. */
  void awaitStop() throws InterruptedException {
    stop.await();
  }

  /** Tells whether it stopped to start anew, with another configuration. */
  boolean startsAgain() {
    return again.get();
  }

  /** Leaves the community, where the configuration wants that, and stops every part. */
  @Override
  public void close() {
    Workers.underOneDeadline(this::leaveAndClose);
  }

  private void leaveAndClose() {
    MemberStatus status = community().localMember().status();
    if (status == MemberStatus.LEFT) {
      name.left();
    } else if (status == MemberStatus.ALIVE && node.config().gossip().leaveOnStop()) {
      leave();
    }
    parts.close();
    log.info("Stopped");
  }

  private void leave() {
    boolean isShutdown = Systemd.isShuttingDown();
    log.info("Leaving the community shutdown={}", isShutdown);
    try {
      (isShutdown ? community().leaveForNow() : community().leaveToRestart())
          .get(LEAVE_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      log.warn("Stopping without notifying the community reason={}", String.valueOf(e.getCause()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
