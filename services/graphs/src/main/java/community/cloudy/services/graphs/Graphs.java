package community.cloudy.services.graphs;

import community.cloudy.base.Message;
import community.cloudy.base.TaskQueue;
import community.cloudy.base.Workers;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.services.graphs.link.Habits;
import community.cloudy.services.graphs.link.Links;
import community.cloudy.services.graphs.link.Spells;
import community.cloudy.services.graphs.model.Inventory;
import community.cloudy.services.graphs.model.Sample;
import community.cloudy.services.graphs.picture.Pictures;
import community.cloudy.services.graphs.ping.Pinger;
import community.cloudy.services.graphs.snmp.DeviceState;
import community.cloudy.services.graphs.snmp.DeviceState.Condition;
import community.cloudy.services.graphs.snmp.Poller;
import community.cloudy.services.graphs.snmp.Step;
import community.cloudy.services.graphs.snpservices.SnpServer;
import community.cloudy.services.graphs.store.Store;
import community.cloudy.services.graphs.view.Views;
import community.cloudy.services.graphs.watch.SourceState;
import community.cloudy.services.graphs.watch.Watch;
import community.cloudy.services.spi.Heartbeat;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.ServiceInstance;
import community.cloudy.services.spi.Status;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The graph server at work: it watches, asks, keeps, and answers. */
final class Graphs implements ServiceInstance<GraphsSettings> {
  /** The type that nodes of guifi.net announce graph servers by. */
  static final String TYPE = "snpservice";

  private static final Logger log = LoggerFactory.getLogger(Graphs.class);
  private static final int REFRESH_SECONDS = 20;
  private static final int MAX_NAMED = 3;

  private final ModuleContext context;
  private InetAddress listening = InetAddress.getLoopbackAddress();
  private final Watch watch;
  private final Poller poller;
  private final Pinger pinger;
  private final ScheduledExecutorService reading = TaskQueue.serial("graphs-watch");
  private final TaskQueue resolving = TaskQueue.serial("graphs-names");
  private Future<?> lookUps = CompletableFuture.completedFuture(null);
  private volatile GraphsSettings settings;
  private volatile Store store;
  private volatile Heartbeat heartbeat;
  private volatile Keeping keeping;
  private final Habits habits = new Habits(this::store);
  private final Availability availability = new Availability();
  private final Judging judging;
  private final Communities communities;
  private Optional<SnpServer> server;

  Graphs(GraphsSettings settings, ModuleContext context) {
    this.context = context;
    this.settings = settings;
    heartbeat = new Heartbeat(context, settings.interval());
    store = opened(settings);
    watch =
        new Watch(
            settings.sources(),
            context.folder(),
            context.clock(),
            context.catalogue(),
            context.node());
    judging = new Judging(this, context.folder(), reading);
    communities = new Communities(context.folder().resolve("communities"));
    try {
      server = serve(settings);
    } catch (ServiceException e) {
      closeStore();
      throw e;
    }
    keeping = new Keeping(store, this::kept);
    poller =
        new Poller(
            settings.snmp(),
            settings.credentials(),
            settings.interval(),
            watch::listed,
            watch::numbered,
            samples -> keeping.take(samples),
            context.clock());
    pinger =
        new Pinger(
            settings.ping(),
            context.folder(),
            watch::pinged,
            this::pinged,
            poller::wake,
            context.clock());
    var unused = reading.scheduleWithFixedDelay(this::read, 0, 1, TimeUnit.MINUTES);
    unused = reading.scheduleWithFixedDelay(this::tidy, 1, 24, TimeUnit.HOURS);
    poller.start();
    pinger.start(settings.interval());
    resolveEachCycle();
  }

  /** On a thread of its own, so that slow DNS delays no poll. */
  private synchronized void resolveEachCycle() {
    lookUps.cancel(false);
    lookUps =
        resolving.scheduleWithFixedDelay(
            () -> resolve(any -> true), 0, settings.interval().toSeconds(), TimeUnit.SECONDS);
  }

  private void resolve(Predicate<String> devices) {
    try {
      if (watch.resolve(devices)) {
        pollNow();
        context.changed();
      }
    } catch (RuntimeException e) {
      log.error("Could not look up the names of devices", e);
    }
  }

  /** A device with a new address would otherwise wait a whole cycle, or be taken for down. */
  private synchronized void pollNow() {
    if (!resolving.isShutdown()) {
      poller.restart();
      pinger.reload(settings.ping(), settings.interval());
    }
  }

  /** Looks at a device now, at the address that its name has now. */
  List<Step> test(String device) {
    resolve(device::equals);
    return poller.test(device);
  }

  /** A device that answers pings gets no rest: the worst links would be asked least. */
  private void pinged(List<Sample> samples) {
    keeping.take(availability.toStore(samples, id -> poller.state(id).map(DeviceState::condition)));
    for (Sample sample : samples) {
      if (sample instanceof Sample.Ping ping && ping.loss() < 100) {
        poller.wake(ping.device());
      }
    }
  }

  private Store opened(GraphsSettings wanted) {
    try {
      return new Store(context.folder().resolve("rrdb"), wanted.store());
    } catch (IOException e) {
      throw new ServiceException(Code.FAILED, Message.of("measurements-not-opened", e), e);
    }
  }

  private Optional<SnpServer> serve(GraphsSettings wanted) {
    listening = context.listenAddress();
    if (!wanted.snpservices().enabled()) {
      return Optional.empty();
    }
    InetSocketAddress address = new InetSocketAddress(listening, wanted.snpservices().port());
    try {
      return Optional.of(
          new SnpServer(
              address,
              wanted.snpservices().allDevices() ? watch::inventory : watch::imported,
              store,
              context.clock(),
              wanted.snpservices()));
    } catch (IOException e) {
      throw new ServiceException(Code.CONFLICT, Message.of("graphs-port-unusable", address, e), e);
    }
  }

  private void read() {
    try {
      if (isIdle()) {
        heartbeat.beat();
      }
      Inventory listed = watch.listed();
      SortedMap<String, String> facts = status().facts();
      watch.refresh();
      if (!listed.equals(watch.listed()) || !facts.equals(status().facts())) {
        context.changed();
      }
    } catch (RuntimeException e) {
      log.error("Could not discover devices", e);
    }
  }

  private void kept() {
    heartbeat.beat();
    context.measured();
    judging.soon();
  }

  @Override
  public boolean isIdle() {
    return watch.listed().all().isEmpty();
  }

  @Override
  public List<Issue> issues() {
    return Stream.concat(watch.issues().stream(), judging.incidents().issues().stream()).toList();
  }

  @Override
  public boolean hasStoppedChecking(String subject) {
    return judging.incidents().isDropped(subject);
  }

  private void tidy() {
    try {
      store.tidy(context.clock().instant());
    } catch (IOException | RuntimeException e) {
      log.warn("Could not remove old files of measurements", e);
    }
  }

  /** Looks for devices now; a document that takes long is waited for some seconds only. */
  void refresh() {
    reading.execute(watch::expire);
    Future<?> read = reading.submit(this::read);
    try {
      read.get(REFRESH_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      log.info("event=refresh_goes_on");
    }
  }

  @Override
  public synchronized void reload(GraphsSettings wanted) {
    if (!context.listenAddress().equals(listening)
        || !wanted.store().equals(settings.store())
        || !wanted.snpservices().equals(settings.snpservices())) {
      openAnew(wanted);
    }
    watch.reload(wanted.sources());
    poller.reload(wanted.snmp(), wanted.credentials(), wanted.interval());
    pinger.reload(wanted.ping(), wanted.interval());
    settings = wanted;
    heartbeat = new Heartbeat(context, wanted.interval());
    reading.execute(this::read);
    resolveEachCycle();
  }

  /** The files and the port may be the same, so the old ones have to end first. */
  private void openAnew(GraphsSettings wanted) {
    closeDoors();
    try {
      openDoors(wanted);
    } catch (ServiceException e) {
      openDoors(settings);
      throw e;
    }
  }

  private void openDoors(GraphsSettings wanted) {
    store = opened(wanted);
    try {
      server = serve(wanted);
    } catch (ServiceException e) {
      closeStore();
      throw e;
    }
    keeping = new Keeping(store, this::kept);
  }

  private void closeDoors() {
    keeping.close();
    closeServer();
    closeStore();
  }

  @Override
  public Status status() {
    return heartbeat.expire(lastStatus());
  }

  private Status lastStatus() {
    int devices = watch.listed().devices().size();
    TreeMap<String, String> facts = new TreeMap<>();
    for (SourceState source : watch.sources()) {
      facts.put(
          "source_" + source.name(),
          source
              .problem()
              .orElse(
                  source.devices()
                      + " devices, "
                      + source.skipped()
                      + " skipped"
                      + source.reasons().stream().findFirst().map(why -> ": " + why).orElse("")));
    }
    keeping.problem().ifPresent(problem -> facts.put("store", problem));
    pinger.problem().ifPresent(problem -> facts.put("ping", problem));
    boolean serves = settings.snpservices().enabled();
    ServiceEndpoint door =
        new ServiceEndpoint("http", "", settings.snpservices().port(), "/snpservices/");
    return new Status(
        health(devices),
        serves ? List.of(door) : List.of(),
        serves ? List.of(spec(door)) : List.of(),
        facts,
        metrics(devices));
  }

  private ServiceSpec spec(ServiceEndpoint door) {
    return ServiceSpec.of(
        "graphs",
        TYPE,
        "Graphs of " + context.node(),
        "Traffic and availability of devices",
        List.of(door),
        new TreeMap<>(Map.of("pages", "no")));
  }

  private Health health(int devices) {
    if (keeping.problem().isPresent()) {
      return new Health(Health.State.FAILING, Message.uncoded(keeping.problem().get()));
    }
    if (devices == 0) {
      return new Health(Health.State.UNKNOWN, Message.of("no-device-watched-yet"));
    }
    long up =
        watch.listed().all().stream().filter(device -> answers(device.id()).orElse(false)).count();
    Message answer = Message.of("devices-answer", up, devices);
    return new Health(Health.State.OK, Message.of("part-joined", answer, unmeasured()));
  }

  /** That a device answers does not mean that there is a graph of it. */
  private String unmeasured() {
    List<DeviceState> without =
        poller.states().stream().filter(state -> !state.unmeasured().isEmpty()).toList();
    return without.isEmpty()
        ? ""
        : without.stream()
            .limit(MAX_NAMED)
            .map(state -> state.device() + " (" + state.unmeasured().size() + ")")
            .collect(
                Collectors.joining(
                    ", ",
                    "; ports without values: ",
                    without.size() > MAX_NAMED
                        ? " and %d more".formatted(without.size() - MAX_NAMED)
                        : ""));
  }

  /** Tells whether a device answers, by any means; empty if it was not asked yet. */
  private Optional<Boolean> answers(String device) {
    Optional<Boolean> ping = pinger.state(device).map(Pinger.Reachability::up);
    Optional<Boolean> snmp =
        poller
            .state(device)
            .map(DeviceState::condition)
            .filter(condition -> condition != Condition.UNKNOWN)
            .map(condition -> condition == Condition.ANSWERS);
    return ping.isPresent() && snmp.isPresent()
        ? Optional.of(ping.get() || snmp.get())
        : ping.or(() -> snmp);
  }

  private SortedMap<String, Double> metrics(int devices) {
    TreeMap<String, Double> metrics =
        new TreeMap<>(
            Map.of(
                "devices", (double) devices,
                "requests_total", (double) poller.requests(),
                "readings_total", (double) keeping.updates(),
                "written_bytes_total", (double) keeping.bytes()));
    poller
        .cycle()
        .ifPresent(
            cycle -> {
              metrics.put("cycle_seconds", cycle.took().toMillis() / 1000.0);
              metrics.put("cycle_failed", (double) cycle.failed());
            });
    return metrics;
  }

  @Override
  public List<String> log(int lines) {
    return List.of();
  }

  @Override
  public void stop() {
    close();
  }

  @Override
  public void close() {
    // Outside the lock, which their tasks take.
    Workers.close(reading, resolving::close);
    closeMeasuring();
  }

  private synchronized void closeMeasuring() {
    pinger.close();
    poller.close();
    watch.keepPorts();
    closeDoors();
  }

  private void closeServer() {
    server.ifPresent(SnpServer::close);
    server = Optional.empty();
  }

  private void closeStore() {
    try {
      store.close();
    } catch (IOException e) {
      log.warn("Could not close the measurements", e);
    }
  }

  Watch watch() {
    return watch;
  }

  Poller poller() {
    return poller;
  }

  Pinger pinger() {
    return pinger;
  }

  Store store() {
    return store;
  }

  Views views() {
    return new Views(store);
  }

  Pictures pictures() {
    return new Pictures(store, watch::inventory, settings.snpservices().zone().id());
  }

  Links links() {
    return new Links(
        poller::state, pinger::state, habits, settings.limits(), context.clock().instant());
  }

  Spells spells() {
    return new Spells(store, settings.limits(), context.clock().instant());
  }

  Judging judging() {
    return judging;
  }

  Communities communities() {
    return communities;
  }

  GraphsSettings settings() {
    return settings;
  }

  ModuleContext context() {
    return context;
  }
}
