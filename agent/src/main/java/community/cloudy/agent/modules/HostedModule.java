package community.cloudy.agent.modules;

import community.cloudy.agent.config.ModulesConfig.ModuleConfig;
import community.cloudy.agent.modules.ModuleState.Phase;
import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ProbeResults;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.ServiceInstance;
import community.cloudy.services.spi.ServiceModule;
import community.cloudy.services.spi.Status;
import community.cloudy.services.spi.SubjectStatus;
import community.cloudy.services.spi.restore.OffSite;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One module and what it is to do. Its life is led under this object's lock, one call at a time;
 * how it is may be asked meanwhile.
 *
 * @param <C> its settings
 * @param <I> what it is at work
 */
final class HostedModule<C extends Record, I extends ServiceInstance<C>> {
  private static final Logger log = LoggerFactory.getLogger(HostedModule.class);
  private static final Duration FIRST_WAIT = Duration.ofSeconds(5);
  private static final Duration LAST_WAIT = Duration.ofMinutes(5);
  private static final int START_SECONDS = 15;
  private static final int MAX_ISSUES = 1000;
  private static final int MAX_TEXT = 2000;

  private final ServiceModule<C, I> module;
  private final String name;
  private final BiFunction<ModuleConfig, ModuleWorkers, ModuleContext> contexts;
  private final CommunityNetworks networks;
  private final InstantSource clock;

  private volatile Optional<ModuleConfig> config = Optional.empty();
  private volatile Optional<I> instance = Optional.empty();
  private volatile Phase phase = Phase.DISABLED;
  private volatile Message reason = Message.of("module-disabled");
  private volatile Shown shown;
  private volatile Map<String, String> notAnnounced = Map.of();
  private volatile CountDownLatch started = new CountDownLatch(0);
  private ModuleWorkers workers;
  private int failures;
  private Instant nextStart = Instant.MIN;

  /** What was shown last, and since when. */
  private record Shown(Phase phase, Health.State health, List<String> issues, Instant since) {}

  HostedModule(
      ServiceModule<C, I> module,
      String name,
      BiFunction<ModuleConfig, ModuleWorkers, ModuleContext> contexts,
      CommunityNetworks networks,
      InstantSource clock) {
    this.networks = networks;
    this.module = module;
    this.name = name;
    this.contexts = contexts;
    workers = new ModuleWorkers(module.descriptor().id());
    this.clock = clock;
    shown = new Shown(phase, Health.State.UNKNOWN, List.of(), clock.instant());
  }

  ServiceModule<C, I> module() {
    return module;
  }

  /**
   * Does what the configuration wants.
   *
   * @throws ServiceException if the module refuses its settings; it then goes on as before
   */
  synchronized void apply(Optional<ModuleConfig> wanted) {
    Optional<ModuleConfig> before = config;
    if (wanted.equals(before) && phase != Phase.STOPPED) {
      // What the settings name, such as a file, may be another than before.
      if (instance.isPresent() && wanted.isPresent()) {
        instance.get().reload(settings(wanted.get()));
      }
      return;
    }
    boolean on = wanted.map(ModuleConfig::enabled).orElse(false);
    if (!on) {
      config = wanted;
      end(Phase.DISABLED, Message.of("module-disabled"));
      return;
    }
    boolean sameMode = before.map(ModuleConfig::run).equals(wanted.map(ModuleConfig::run));
    if (instance.isPresent() && sameMode) {
      instance.get().reload(settings(wanted.get()));
      config = wanted;
      log.info("Module reloaded module={}", id());
      return;
    }
    beginAnew(wanted);
  }

  private void beginAnew(Optional<ModuleConfig> wanted) {
    started = new CountDownLatch(1);
    try {
      end(Phase.WAITING, Message.of("about-to-start"));
      config = wanted;
      begin();
    } finally {
      started.countDown();
    }
  }

  /** Has it do the same as before under what has changed around it: the node's address. */
  synchronized void renew() {
    if (instance.isPresent() && config.isPresent()) {
      try {
        instance.get().reload(settings(config.get()));
        log.info("Module reloaded after an address change module={}", id());
      } catch (RuntimeException e) {
        log.warn("Module keeps its previous settings module={} reason={}", id(), e.getMessage());
      }
    }
  }

  private C settings(ModuleConfig wanted) {
    return networks.addTo(module, module.settings().cast(wanted.settings()));
  }

  private void begin() {
    ModuleConfig wanted = config.orElseThrow();
    workers = new ModuleWorkers(id());
    try {
      instance = Optional.of(module.start(settings(wanted), contexts.apply(wanted, workers)));
      failures = 0;
      phase = Phase.RUNNING;
      log.info("Module started module={} run={}", id(), wanted.run());
    } catch (ServiceException e) {
      failed(Message.from(e));
    } catch (RuntimeException | LinkageError e) {
      log.error("Module failed module={}", id(), e);
      boolean lacksCode =
          e instanceof NoClassDefFoundError || e instanceof IncompatibleClassChangeError;
      failed(lacksCode ? Message.of("module-needs-rebuild", e) : Message.of("it-failed", e));
    }
  }

  private void failed(Message why) {
    workers.closeAfter(() -> {});
    phase = Phase.WAITING;
    reason = why;
    Duration wait = FIRST_WAIT.multipliedBy(1L << Math.min(failures, 10));
    failures++;
    nextStart = clock.instant().plus(wait.compareTo(LAST_WAIT) < 0 ? wait : LAST_WAIT);
    log.warn("Module cannot start module={} reason={} again_at={}", id(), why, nextStart);
  }

  /** Tells whether it was last seen neither waiting to start nor failing. */
  boolean isSettled() {
    return phase != Phase.WAITING && shown.health() != Health.State.FAILING;
  }

  /** Tries again what could not start, if it is time. */
  synchronized void tick() {
    if (phase == Phase.WAITING && !clock.instant().isBefore(nextStart)) {
      begin();
    }
  }

  /**
   * Starts it, if it was stopped or waits.
   *
   * @throws ServiceException if it is not enabled, or cannot start now
   */
  synchronized void start() {
    demandEnabled();
    if (phase != Phase.RUNNING) {
      begin();
    }
    demandRunning();
  }

  private void demandRunning() {
    if (phase != Phase.RUNNING) {
      throw new ServiceException(Code.UNAVAILABLE, reason);
    }
  }

  /** Stops it until somebody starts it, or the agent does. */
  synchronized void stop() {
    demandEnabled();
    end(Phase.STOPPED, Message.of("module-stopped"));
  }

  synchronized void restart() {
    demandEnabled();
    beginAnew(config);
    demandRunning();
  }

  private void demandEnabled() {
    if (!config.map(ModuleConfig::enabled).orElse(false)) {
      throw notEnabled();
    }
  }

  private ServiceException notEnabled() {
    return new ServiceException(Code.CONFLICT, Message.of("module-not-enabled", name, name));
  }

  private void end(Phase next, Message why) {
    Optional<I> running = instance;
    instance = Optional.empty();
    reason = why;
    phase = next;
    failures = 0;
    nextStart = Instant.MIN;
    if (running.isPresent()) {
      workers.closeAfter(running.get()::stop);
      log.info("Module stopped module={}", id());
    }
  }

  /** Lets go of it; what it runs goes on. */
  synchronized void close() {
    instance.ifPresent(it -> workers.closeAfter(it::close));
    instance = Optional.empty();
  }

  /**
   * Returns it at work. Waits briefly for one that is starting, whose service may answer already.
   *
   * @throws ServiceException if it is not
   */
  I atWork() {
    try {
      boolean unused = started.await(START_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    Optional<I> running = instance;
    if (running.isPresent()) {
      return running.get();
    }
    if (phase == Phase.DISABLED) {
      throw notEnabled();
    }
    throw new ServiceException(Code.UNAVAILABLE, Message.of("module-does-not-run", id(), reason));
  }

  Optional<RunningModule<?, ?>> running() {
    return instance.flatMap(
        it ->
            config.map(
                set -> new RunningModule<>(module, it, module.settings().cast(set.settings()))));
  }

  Optional<I> instance() {
    return instance;
  }

  List<String> log(int lines) {
    return atWork().log(lines);
  }

  Optional<ModuleConfig> config() {
    return config;
  }

  String id() {
    return module.descriptor().id();
  }

  /** Returns how it is now. */
  ModuleState state() {
    Phase now = phase;
    Status status =
        instance
            .map(HostedModule::status)
            .orElseGet(() -> Status.of(new Health(health(now), reason)));
    List<SubjectStatus> subjects =
        results().stream().flatMap(it -> it.statuses().stream()).toList();
    List<Issue> issues =
        Stream.of(
                ownIssue(now, status).stream(),
                reported().stream(),
                subjects.stream().flatMap(it -> it.issue().stream()))
            .flatMap(it -> it)
            .limit(MAX_ISSUES)
            .map(HostedModule::printable)
            .toList();
    List<String> kinds =
        issues.stream().map(it -> it.severity() + it.code() + it.subject()).toList();
    Health.State health = status.health().state();
    Shown before = shown;
    if (before.phase() != now || before.health() != health || !before.issues().equals(kinds)) {
      shown = new Shown(now, health, kinds, clock.instant());
    }
    return new ModuleState(
        module.descriptor(),
        config,
        now,
        status,
        shown.since(),
        issues,
        health == Health.State.UNKNOWN && isIdle(),
        subjects);
  }

  /** Returns the results for its subjects. A module that fails at that hides no other's. */
  List<ProbeResults> results() {
    try {
      return instance.map(ServiceInstance::subjects).orElse(List.of());
    } catch (RuntimeException | LinkageError e) {
      log.warn("A module cannot list its subjects module={}", id(), e);
      return List.of();
    }
  }

  /** Notes why services could not be announced, by their ids. */
  void notAnnounced(Map<String, String> reasons) {
    notAnnounced = reasons;
  }

  private Optional<Issue> ownIssue(Phase now, Status status) {
    String subject = "module " + id();
    if (status.health().state() == Health.State.FAILING) {
      Message evidence = now == Phase.WAITING ? reason : status.health().message();
      return Optional.of(
          new Issue(
              "module-ill",
              subject,
              Issue.Severity.FAILING,
              evidence,
              clock.instant(),
              Optional.of(Message.of("fix-see-module-log", name))));
    }
    return status.services().stream()
        .flatMap(service -> Stream.ofNullable(notAnnounced.get(service.id())))
        .findFirst()
        .map(why -> Message.of("module-untold", Message.uncoded(why)))
        .map(
            why ->
                Issue.failing(subject, why, clock.instant()).withFix(Message.of("fix-the-cause")));
  }

  private static Issue printable(Issue issue) {
    UnaryOperator<String> safe = text -> Printable.cut(Printable.plain(text), MAX_TEXT);
    return new Issue(
        issue.code(),
        safe.apply(issue.subject()),
        issue.severity(),
        issue.evidence().mapValues(safe),
        issue.observed(),
        issue.fix().map(it -> it.mapValues(safe)));
  }

  private boolean isIdle() {
    try {
      return instance.filter(ServiceInstance::isIdle).isPresent();
    } catch (RuntimeException e) {
      return false;
    }
  }

  private Health.State health(Phase phase) {
    return phase == Phase.WAITING && !reason.has("about-to-start")
        ? Health.State.FAILING
        : Health.State.UNKNOWN;
  }

  Optional<OffSite> offSite() {
    return instance.flatMap(ServiceInstance::offSite);
  }

  /** Returns the issues that it reports. A module that fails at that hides no other's. */
  private List<Issue> reported() {
    try {
      return instance.map(this::issuesOf).orElse(List.of());
    } catch (RuntimeException | LinkageError e) {
      return List.of(
          Issue.failing("module " + id(), Message.of("it-failed", e.toString()), clock.instant()));
    }
  }

  private List<Issue> issuesOf(I running) {
    List<Issue> all = new ArrayList<>(running.issues());
    config
        .flatMap(it -> networks.issue(module, it.settings(), clock.instant()))
        .ifPresent(all::add);
    return all;
  }

  private static Status status(ServiceInstance<?> running) {
    try {
      return running.status();
    } catch (RuntimeException e) {
      log.error("Could not get a module's status", e);
      return Status.of(new Health(Health.State.UNKNOWN, Message.of("module-failed", e.toString())));
    }
  }
}
