package community.cloudy.services.standin;

import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.base.RefusedException;
import community.cloudy.base.Workers;
import community.cloudy.containers.Progress;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.gossip.serf.DaemonThreads;
import community.cloudy.services.spi.Heartbeat;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.Seal;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.ServiceInstance;
import community.cloudy.services.spi.Status;
import community.cloudy.services.spi.carry.Doorway;
import community.cloudy.services.spi.carry.Mover;
import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.AgreementHandler;
import community.cloudy.services.spi.web.Listener;
import community.cloudy.settings.Hosts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The running failover module: schedules each controller's steps, and publishes the results to the
 * reverse proxy and the community.
 */
final class StandIn implements ServiceInstance<StandInSettings>, Mover, AgreementHandler {
  private static final Logger log = LoggerFactory.getLogger(StandIn.class);
  private static final int MAX_CONCURRENT_REQUESTS = 8;

  /** How many requests of one node may wait for approval. */
  private static final int MAX_PENDING_REQUESTS = 10;

  private final ModuleContext context;
  private final Heartbeat heartbeat;
  private final Seal seal;
  private final FailoverClient client;
  private final FailoverControllers controllers;
  private final FailoverCommands commands;
  private final Listener page;
  private final FailoverRouting routing;
  private final Map<FailoverController, Worker> appWorkers = new ConcurrentHashMap<>();
  private final ExecutorService workers =
      Executors.newCachedThreadPool(new DaemonThreads("standin"));
  private final AtomicBoolean isReceivingRequest = new AtomicBoolean();
  private final CoalescingTask publishing = new CoalescingTask(workers, this::publish);
  private volatile Status status = Status.of(Health.unchecked());
  private volatile List<SharedAppStatus> appStatuses = List.of();
  private volatile boolean isClosed;
  private ModuleContext.Cancellable ticking = () -> {};
  private Runnable removals = () -> {};

  private record Worker(PeerHeartbeat peerHeartbeat, CoalescingTask task) {}

  /** Starts no ticks before {@link #begin}. */
  StandIn(StandInSettings settings, ModuleContext context) {
    this.context = context;
    heartbeat = new Heartbeat(context, FailoverController.TICK);
    seal = Seal.in(context.folder());
    client = new FailoverClient(context, seal);
    controllers = new FailoverControllers(context, client, this::onPeerChanged);
    commands = new FailoverCommands(context, controllers, this::wake);
    controllers.limit(settings.maxSize());
    page = openPage();
    routing = new FailoverRouting(context, page.port());
  }

  /** Only the reverse proxy asks there, and it is told the port with each app. */
  private Listener openPage() {
    try {
      return Listener.at(
          new InetSocketAddress(Hosts.address("127.0.0.1"), 0),
          MAX_CONCURRENT_REQUESTS,
          exchange -> {
            if (exchange.path().equals(Doorway.PAGE)) {
              new TakeoverPage(context, controllers).answer(exchange);
            } else {
              exchange.answer(404, "There is nothing here.");
            }
          });
    } catch (IOException e) {
      throw new ServiceException(Code.FAILED, Message.from(e), e);
    }
  }

  StandIn begin() {
    publishStatus();
    removals = context.apps().onRemoved(commands::removed);
    ticking = context.every(FailoverController.TICK, this::tick);
    return this;
  }

  private void tick() {
    for (FailoverController controller : controllers.all()) {
      Worker worker = worker(controller);
      worker.peerHeartbeat().tick();
      worker.task().schedule();
    }
    // Also while a controller is busy for an hour, because silence is counted meanwhile.
    if (!appWorkers.isEmpty()) {
      publishing.schedule();
    }
    heartbeat.beat();
  }

  private Worker worker(FailoverController controller) {
    return appWorkers.computeIfAbsent(
        controller,
        any -> {
          controller.standbyMonitor().rehearsal().useProxy(this::updatedProxy);
          PeerHeartbeat peerHeartbeat = new PeerHeartbeat(context, client, controllers, controller);
          return new Worker(
              peerHeartbeat,
              new CoalescingTask(workers, () -> runSteps(controller, peerHeartbeat)));
        });
  }

  private void wake(FailoverController controller) {
    Worker worker = worker(controller);
    worker.peerHeartbeat().wake();
    worker.task().schedule();
    publishing.schedule();
  }

  /** Repeats steps for as long as they change the status. */
  private void runSteps(FailoverController controller, PeerHeartbeat peerHeartbeat) {
    do {
      controller.stateStore().change(controllers.agreements()::applyTo);
      peerHeartbeat.poll();
      if (!controller.isPrimary()
          && controller.state().place().consent() == FailoverState.Consent.KEPT) {
        controllers.agreements().end(controller.state());
      }
      if (!controller.isPrimary() && controller.phase() == FailoverState.Phase.STARTS) {
        // The access rules must be in force before the app starts.
        updateProxy(true);
      }
      controller.step();
      if (controller.isEnded()) {
        controllers.remove(controller);
        appWorkers.remove(controller);
      }
      publishing.schedule();
    } while (peerHeartbeat.notifyIfChanged() && !controller.isEnded() && !isClosed);
  }

  private void onPeerChanged(String node, String id) {
    Optional<FailoverController> controller = controllers.find(id);
    if (controller.isPresent()) {
      controller.filter(it -> it.peerName().equals(node)).ifPresent(this::wake);
    } else if (id.startsWith(node + "/") && isReceivingRequest.compareAndSet(false, true)) {
      // A node that is skipped now asks again in a minute.
      try {
        FailoverProtocol.announced(context, node).ifPresent(at -> receiveRequest(at, id));
      } finally {
        isReceivingRequest.set(false);
      }
    }
  }

  /** Fetches and records a primary's request that this node be its standby. */
  private void receiveRequest(Service at, String id) {
    long waiting =
        controllers.all().stream()
            .filter(it -> it.peerName().equals(at.node()))
            .filter(it -> it.state().place().consent() != FailoverState.Consent.YES)
            .count();
    try {
      client
          .fetchStatus(at, id)
          .map(peer -> peer.pact().terms())
          .filter(terms -> terms.id().equals(id) && terms.home().equals(FailoverProtocol.party(at)))
          .filter(
              terms ->
                  terms.neighbour().equals(new FailoverTerms.Party(context.node(), context.key())))
          .filter(terms -> waiting < MAX_PENDING_REQUESTS && !at.node().equals(context.node()))
          .filter(
              terms ->
                  context
                      .doorway()
                      .flatMap(it -> it.refusal(FailoverRouting.of(terms, "")))
                      .isEmpty())
          .ifPresent(terms -> wake(controllers.add(terms)));
    } catch (IOException | RuntimeException e) {
      log.debug("Standby request not received id={} reason={}", Printable.of(id), e.getMessage());
    }
  }

  private synchronized void updateProxy(boolean names) {
    routing.updateProxy(controllers.all(), names && !isClosed);
  }

  private Doorway updatedProxy() {
    Doorway proxy =
        context
            .doorway()
            .orElseThrow(() -> new ServiceException(Code.CONFLICT, Message.of("standin-door")));
    updateProxy(true);
    return proxy;
  }

  /** Updates the reverse proxy first, so that names point at a proxy that answers. */
  private void publish() {
    try {
      if (!isClosed) {
        updateProxy(true);
      }
    } finally {
      publishStatus();
    }
  }

  private void publishStatus() {
    List<FailoverController> all = controllers.all();
    List<SharedAppStatus> now = all.stream().map(SharedAppStatus::of).toList();
    List<ServiceSpec> specs = new ArrayList<>();
    specs.add(
        routing.spec(
            FailoverProtocol.TYPE,
            FailoverProtocol.TYPE,
            "Stands in for neighbours",
            Map.of(FailoverProtocol.SEAL, seal.open(), FailoverProtocol.LOGINS, "yes")));
    all.forEach(controller -> routing.announced(controller).ifPresent(specs::add));
    Status next = FailoverMetrics.of(now, specs);
    FailoverMetrics.addToTally(now, context.tally());
    if (!next.equals(status) || !now.equals(appStatuses)) {
      status = next;
      appStatuses = now;
      context.changed();
    }
  }

  /** The owner can answer once the app's size and sites have arrived in a status message. */
  @Override
  public Optional<Agreement> admit(Agreement request) {
    return controllers
        .of(request)
        .filter(it -> it.state().terms().file().equals(request.note(Agreement.DETAIL)))
        .map(any -> request);
  }

  @Override
  public void grant(Agreement agreement) {
    commands.allow(
        controllers
            .of(agreement)
            .orElseThrow(
                () ->
                    new ServiceException(
                        Code.NOT_FOUND, Message.of("agreement-not-asked", agreement.node()))));
  }

  @Override
  public void end(Agreement agreement) {
    controllers.of(agreement).ifPresent(commands::end);
  }

  @Override
  public boolean isPartOfBackup() {
    return false;
  }

  ModuleContext context() {
    return context;
  }

  FailoverControllers controllers() {
    return controllers;
  }

  FailoverCommands commands() {
    return commands;
  }

  @Override
  public void move(String stack, String node, boolean anyway, Progress progress)
      throws InterruptedException {
    commands.move(stack, node, anyway, progress);
  }

  @Override
  public void reload(StandInSettings wanted) {
    controllers.limit(wanted.maxSize());
    controllers.all().forEach(it -> it.retries().reset(RetryTracker.Kind.REPLICATE));
    publishing.schedule();
  }

  @Override
  public Status status() {
    return heartbeat.expire(status);
  }

  @Override
  public List<Issue> issues() {
    Instant now = context.clock().instant();
    return appStatuses.stream()
        .filter(one -> !isLost(one))
        .flatMap(
            one ->
                one
                    .alert()
                    .map(it -> Issue.failing(one.home() + "/" + one.app(), it, now))
                    .stream())
        .toList();
  }

  /** The node reports a lost agreement itself, together with that neighbour's others. */
  private boolean isLost(SharedAppStatus one) {
    return one.state() == SharedAppStatus.State.REFUSED
        && controllers.agreements().own().all().stream()
            .anyMatch(
                it ->
                    it.lost()
                        && it.node().equals(one.neighbour())
                        && it.subject().equals(one.app()));
  }

  @Override
  public List<String> log(int lines) {
    return appStatuses.stream().flatMap(one -> one.problem().stream()).limit(lines).toList();
  }

  /** Apps that run here continue as ordinary stacks; their access rules stay in force. */
  @Override
  public void stop() {
    close();
    try {
      updateProxy(false);
      for (FailoverController controller : controllers.all()) {
        if (controller.phase() == FailoverState.Phase.SHOWS) {
          context.apps().hide(controller.stack());
          controller.stateStore().change(it -> it.with(FailoverState.Phase.FOLLOWS));
        } else if (controller.state().place().owns()) {
          context.apps().letGo(controller.stack());
        }
      }
    } catch (RefusedException e) {
      log.warn("Could not release all apps from failover control: {}", e.getMessage());
    }
  }

  @Override
  public void close() {
    isClosed = true;
    ticking.close();
    removals.run();
    Workers.close(
        workers,
        () -> {
          client.http().close();
          page.close();
        });
  }
}
