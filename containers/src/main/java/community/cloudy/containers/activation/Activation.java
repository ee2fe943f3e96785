package community.cloudy.containers.activation;

import community.cloudy.base.Message;
import community.cloudy.base.TaskQueue;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.ContainerHealth;
import community.cloudy.containers.engine.ContainerState;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineEvent;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.engine.EngineListener;
import community.cloudy.containers.engine.EngineStatus;
import community.cloudy.containers.engine.PublishedPort;
import community.cloudy.gossip.discovery.DiscoveryException;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.gossip.discovery.health.Check;
import community.cloudy.gossip.discovery.health.HealthMonitor.Prober;
import community.cloudy.gossip.discovery.health.Target;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the announcements of containers what the engine says they are: one that has run is
 * announced and checked, one that is stopped is failing, one that is removed is withdrawn. While
 * the engine cannot be asked nothing is withdrawn, and all that is known is that nothing is.
 *
 * <p>It looks anew after each event that matters, and every ten seconds, on a thread of its own.
 */
public final class Activation implements EngineListener, AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Activation.class);
  private static final Duration PERIOD = Duration.ofSeconds(10);
  private static final int USES_OF_LIST = 6;
  private static final Duration SETTLE = Duration.ofMillis(300);
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);

  /** What is said of a service that stands still only because its data are being saved. */
  public static final Message SAVING = Message.of("being-backed-up");

  private final Engine engine;
  private final Board board;
  private final Prober prober;
  private final Supplier<List<Container>> shared;
  private final Predicate<String> isSaved;
  private final Predicate<String> isKept;
  private final TaskQueue worker;
  private final AtomicBoolean due = new AtomicBoolean();
  private volatile SortedMap<String, String> problems = new TreeMap<>();
  private volatile SortedMap<String, ContainerService> services = new TreeMap<>();
  private volatile Function<Map<String, ContainerService>, List<ContainerService>> retained =
      live -> List.of();
  private volatile boolean isListed;
  private Runnable leave = () -> {};
  private final AtomicInteger usesLeft = new AtomicInteger();
  private List<Container> list = List.of();

  private Activation(
      Engine engine,
      Board board,
      Prober prober,
      Supplier<List<Container>> shared,
      Predicate<String> isSaved,
      Predicate<String> isKept) {
    this.isSaved = isSaved;
    this.isKept = isKept;
    this.engine = engine;
    this.board = board;
    this.prober = prober;
    this.shared = shared;
    worker = TaskQueue.serial("activation");
  }

  /**
   * Begins.
   *
   * @param prober tells whether a port answers, for containers without a health check of their own
   * @param shared returns containers of a Swarm that this node answers for, wherever they are
   * @param isSaved tells whether a stack stands still only because it is being saved
   * @param isKept tells whether the node has a stack of that name
   */
  public static Activation start(
      Engine engine,
      Board board,
      Prober prober,
      Supplier<List<Container>> shared,
      Predicate<String> isSaved,
      Predicate<String> isKept) {
    Activation activation = new Activation(engine, board, prober, shared, isSaved, isKept);
    activation.leave = engine.listen(activation);
    var unused =
        activation.worker.scheduleWithFixedDelay(
            activation::lookSafely, PERIOD.toMillis(), PERIOD.toMillis(), TimeUnit.MILLISECONDS);
    return activation;
  }

  /** Returns why containers that should be are not announced, by their name. */
  public SortedMap<String, String> problems() {
    return problems;
  }

  /**
   * Returns the services in containers of this node, as they were when these last ran, also those
   * that no other node reaches.
   */
  public List<ContainerService> services() {
    SortedMap<String, ContainerService> all = new TreeMap<>(services);
    retained.apply(all).forEach(it -> all.put(it.spec().id(), it));
    return List.copyOf(all.values());
  }

  /**
   * Lists the containers now unless that was tried, so that "not looked yet" is never taken for
   * "none". Blocks.
   */
  public void ensureListed() {
    if (!isListed) {
      synchronized (this) {
        if (!isListed) {
          refresh();
          refresh(shared);
          isListed = true;
        }
      }
    }
  }

  /** Sets which services stay, and stay announced, besides those with a container. */
  void retainBy(Function<Map<String, ContainerService>, List<ContainerService>> absent) {
    retained = absent;
  }

  /** Adds the containers that have just started to {@link #services}, ahead of their events. */
  void refresh() {
    refresh(() -> engine.containers().list(Map.of(Labels.TYPE, "")));
  }

  private synchronized void refresh(Supplier<List<Container>> containers) {
    try {
      SortedMap<String, ContainerService> all = new TreeMap<>(services);
      all.putAll(known(chosen(containers.get())));
      services = all;
    } catch (EngineException e) {
      log.debug("Services not refreshed reason={}", e.getMessage());
    }
    lookSoon();
  }

  @Override
  public void event(EngineEvent event) {
    if (event.kind().equals("container") && event.attributes().containsKey(Labels.TYPE)) {
      lookSoon();
    }
  }

  @Override
  public void status(EngineStatus status) {
    lookSoon();
  }

  private void lookSoon() {
    usesLeft.set(0);
    if (!worker.isShutdown() && due.compareAndSet(false, true)) {
      var unused = worker.schedule(this::lookSafely, SETTLE.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  private void lookSafely() {
    due.set(false);
    try {
      look();
    } catch (DiscoveryException e) {
      log.warn("Could not announce containers: {}", e.getMessage());
    } catch (RuntimeException e) {
      log.error("Could not update the announcements of containers", e);
    }
  }

  private void look() {
    Map<String, ServiceSpec> announced = new TreeMap<>();
    board.own().stream().filter(Labels::isOurs).forEach(spec -> announced.put(spec.id(), spec));
    List<Container> containers;
    try {
      containers = listed();
    } catch (EngineException e) {
      announced
          .keySet()
          .forEach(
              id ->
                  board.push(
                      id, new Health(Health.State.UNKNOWN, Message.of("part-engine-status", e))));
      return;
    }
    Optional<String> unasked = Optional.empty();
    try {
      containers = Stream.concat(containers.stream(), shared.get().stream()).toList();
    } catch (EngineException e) {
      unasked = Optional.of("Swarm: " + e.getMessage());
    }
    SortedMap<String, String> found = new TreeMap<>();
    Map<String, Container> offered = chosen(containers);
    synchronized (this) {
      services = known(offered);
      isListed = true;
    }
    List<String> staying = services().stream().map(it -> it.spec().id()).toList();
    List<String> closed =
        services.values().stream().filter(it -> !it.isOpen()).map(it -> it.spec().id()).toList();
    for (String id : List.copyOf(announced.keySet())) {
      if (unasked.isPresent() && !offered.containsKey(id)) {
        board.push(id, new Health(Health.State.UNKNOWN, Message.uncoded(unasked.get())));
      } else if (!offered.containsKey(id) && !staying.contains(id)) {
        board.withdraw(id);
        log.info("Withdrew the service of a container that is gone service={}", id);
      } else if (closed.contains(id)) {
        board.withdraw(id);
        announced.remove(id);
        log.info("Withdrew the service of a container whose port is closed service={}", id);
      }
    }
    offered.forEach(
        (id, container) -> {
          try {
            activate(container, announced.get(id));
          } catch (IllegalArgumentException | DiscoveryException e) {
            found.put(container.name(), String.valueOf(e.getMessage()));
          } catch (EngineException e) {
            if (e.code() != EngineException.Code.NOT_FOUND) {
              found.put(container.name(), e.getMessage());
            }
          }
        });
    tell(found);
  }

  /** Every change has an event, so a list is kept while none comes and all services are well. */
  private List<Container> listed() {
    if (usesLeft.getAndDecrement() <= 0) {
      usesLeft.set(USES_OF_LIST - 1);
      try {
        list = engine.containers().list(Map.of(Labels.TYPE, ""));
      } catch (EngineException e) {
        usesLeft.set(0);
        throw e;
      }
    }
    return list;
  }

  private SortedMap<String, ContainerService> known(Map<String, Container> offered) {
    SortedMap<String, ContainerService> known = new TreeMap<>(services);
    known.keySet().retainAll(offered.keySet());
    offered.forEach(
        (id, container) -> {
          try {
            if (container.state().isUp()) {
              Labels.requireRecord(container, isKept);
              known.put(id, Labels.service(container, container.ports()));
            }
          } catch (IllegalArgumentException e) {
            // Told as the reason why it is not announced.
            known.remove(id);
          }
        });
    return known;
  }

  /** Of the containers of one service, takes one that runs if there is one, and then the oldest. */
  private static Map<String, Container> chosen(List<Container> containers) {
    Map<String, Container> services = new TreeMap<>();
    containers.stream()
        .filter(Labels::isService)
        .sorted(
            Comparator.comparing((Container one) -> one.state() != ContainerState.RUNNING)
                .thenComparing(Container::created)
                .thenComparing(Container::id))
        .forEach(one -> services.putIfAbsent(Labels.id(one), one));
    return services;
  }

  private void activate(Container container, @Nullable ServiceSpec announced) {
    if (container.state() == ContainerState.CREATED && announced == null) {
      return;
    }
    Labels.requireRecord(container, isKept);
    ServiceSpec spec;
    if (container.state().isUp() || announced == null) {
      spec = Labels.spec(container, ports(container));
      ServiceSpec advertised = board.advertised(spec);
      if (!advertised.equals(announced)) {
        board.announce(advertised);
        log.info(
            "Announced a container container={} service={} endpoint={}",
            container.name(),
            spec.id(),
            spec.offer().endpoints().get(0));
      }
    } else {
      // Stopped, it publishes nothing; what was announced stands.
      spec = announced;
    }
    Health health = health(container, spec.offer().endpoints().get(0));
    if (health.state() != Health.State.OK) {
      usesLeft.set(0);
    }
    // It stands still, or is about to answer again.
    boolean saving =
        health.state() == Health.State.FAILING
            && isSaved.test(container.labels().getOrDefault(ComposeLabels.PROJECT, ""));
    board.push(spec.id(), saving ? new Health(Health.State.UNKNOWN, SAVING) : health);
  }

  private List<PublishedPort> ports(Container container) {
    return container.state().isUp()
        ? container.ports()
        : engine.containers().inspect(container.id()).wantedPorts();
  }

  private Health health(Container container, ServiceEndpoint endpoint) {
    if (container.state() != ContainerState.RUNNING) {
      return new Health(
          Health.State.FAILING,
          Message.of("part-container-status", Message.uncoded(container.status())));
    }
    return switch (container.health().state()) {
      case HEALTHY ->
          new Health(
              Health.State.OK,
              Message.of("part-container-status", Message.uncoded(container.status())));
      case UNHEALTHY -> new Health(Health.State.FAILING, unhealthy(container));
      case STARTING ->
          new Health(
              Health.State.UNKNOWN,
              Message.of("part-container-status", Message.uncoded(container.status())));
      case NONE -> probe(endpoint);
    };
  }

  private Message unhealthy(Container container) {
    ContainerHealth health = engine.containers().inspect(container.id()).summary().health();
    return Message.of("container-unhealthy", Message.uncoded(health.output()));
  }

  /** Asks again before it believes that nobody answers. */
  private Health probe(ServiceEndpoint endpoint) {
    Check check = endpoint.scheme().equals("udp") ? new Check.Udp() : new Check.Tcp();
    String host = endpoint.host().isEmpty() ? "127.0.0.1" : endpoint.host();
    Target target = new Target(host, endpoint.port());
    Health health = prober.probe(check, target, PROBE_TIMEOUT);
    return health.state() == Health.State.FAILING
        ? prober.probe(check, target, PROBE_TIMEOUT)
        : health;
  }

  private void tell(SortedMap<String, String> found) {
    SortedMap<String, String> before = problems;
    problems = found;
    found.forEach(
        (name, reason) -> {
          if (!reason.equals(before.get(name))) {
            log.info("A container is not announced container={} reason=\"{}\"", name, reason);
          }
        });
  }

  /** Stops looking; what is announced stays so, for the next start. */
  @Override
  public void close() {
    leave.run();
    worker.close();
  }
}
