package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.base.Workers;
import community.cloudy.containers.Progress;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.ContainerHealth;
import community.cloudy.containers.engine.ContainerState;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.policy.Yaml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Starts the containers that Compose made, each when those it waits for are as far as it asks. Not
 * by Compose, which takes as long again to begin with, and of which some versions wait for ever for
 * work that has ended.
 */
final class Starter {
  private static final Duration LOOK = Duration.ofMillis(200);
  private static final int AT_ONCE = 4;
  // What is in these Compose adds to networks only when it starts a container itself.
  private static final Set<String> FOR_COMPOSE = Set.of("links", "external_links", "volumes_from");

  private final Engine engine;
  private final String project;
  private final Yaml.Fields run;
  private final Supplier<List<ServiceState>> look;
  private final UnaryOperator<ServiceState> restarts;
  private final Settling.Pause pause;

  /** Starts what {@code run} describes; {@code look} returns its services as they are. */
  Starter(
      Engine engine,
      String project,
      Yaml.Fields run,
      Supplier<List<ServiceState>> look,
      UnaryOperator<ServiceState> restarts,
      Settling.Pause pause) {
    this.engine = engine;
    this.project = project;
    this.run = run;
    this.look = look;
    this.restarts = restarts;
    this.pause = pause;
  }

  /** Tells whether nothing in a project needs Compose for its start. */
  static boolean suits(Yaml.Fields run) {
    Yaml.Fields services = run.object("services");
    return services.fields().keySet().stream()
        .map(services::object)
        .allMatch(
            service ->
                FOR_COMPOSE.stream().noneMatch(key -> service.get(key).isPresent())
                    && networks(service).values().stream()
                        .allMatch(
                            network -> Set.of("aliases").containsAll(network.fields().keySet())));
  }

  /** Starts all, and returns when each was started once. */
  void start(Progress progress) throws InterruptedException {
    Set<String> waiting = new LinkedHashSet<>();
    for (ServiceState service : look.get()) {
      waiting.add(service.name());
    }
    ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
    try {
      while (!waiting.isEmpty()) {
        Map<String, ServiceState> now = new LinkedHashMap<>();
        for (ServiceState service : look.get()) {
          now.put(
              service.name(), waiting.contains(service.name()) ? service : restarts.apply(service));
        }
        List<String> ready =
            waiting.stream()
                .filter(name -> now.containsKey(name) && isReady(name, now, waiting))
                .toList();
        all(threads, ready.stream().map(now::get).toList());
        ready.forEach(waiting::remove);
        waiting.retainAll(now.keySet());
        if (ready.isEmpty() && !waiting.isEmpty()) {
          progress.report(Message.of("step-wait-needed"), 0, Progress.UNKNOWN);
          pause.await(LOOK);
        }
      }
    } finally {
      Workers.close(threads);
    }
  }

  private void all(ExecutorService threads, List<ServiceState> services) {
    List<CompletableFuture<Void>> begun = new ArrayList<>();
    for (ServiceState service : services) {
      for (Container container : service.containers()) {
        begun.add(CompletableFuture.runAsync(() -> start(service.name(), container), threads));
      }
    }
    try {
      begun.forEach(CompletableFuture::join);
    } catch (CompletionException e) {
      throw e.getCause() instanceof EngineException reason ? failed(Message.from(reason), e) : e;
    }
  }

  private void start(String service, Container container) {
    if (!container.state().isUp()) {
      Yaml.Fields wanted = run.object("services").object(service);
      networks(wanted)
          .forEach(
              (network, options) -> {
                String name = name(network);
                if (!container.networks().contains(name)) {
                  List<String> aliases = new ArrayList<>(List.of(service));
                  if (options.get("aliases").orElse(null) instanceof Yaml.Items items) {
                    items.items().forEach(item -> Yaml.text(item).ifPresent(aliases::add));
                  }
                  engine.networks().connect(name, container.id(), aliases);
                }
              });
      engine.containers().start(container.id());
    }
  }

  private static Map<String, Yaml.Fields> networks(Yaml.Fields service) {
    Map<String, Yaml.Fields> networks = new LinkedHashMap<>();
    Optional<Yaml> value = service.get("networks");
    if (value.orElse(null) instanceof Yaml.Items items) {
      items.items().stream()
          .flatMap(item -> Yaml.text(item).stream())
          .forEach(name -> networks.put(name, new Yaml.Fields(0, Map.of())));
    } else {
      Yaml.Fields named = service.object("networks");
      named.fields().keySet().forEach(name -> networks.put(name, named.object(name)));
    }
    return networks;
  }

  private String name(String network) {
    return run.object("networks").object(network).text("name").orElse(project + "_" + network);
  }

  /** What a needed service did before it is started now does not count. */
  private boolean isReady(String service, Map<String, ServiceState> now, Set<String> waiting) {
    return needs(run, service).entrySet().stream()
        .allMatch(
            need -> {
              ServiceState needed = now.get(need.getKey());
              return needed == null
                  || (!waiting.contains(need.getKey())
                      && isAsFar(service, needed, need.getValue()));
            });
  }

  /** Returns what a service waits for, with the condition. */
  static Map<String, String> needs(Yaml.Fields run, String service) {
    Map<String, String> needs = new LinkedHashMap<>();
    Yaml.Fields wanted = run.object("services").object(service);
    if (wanted.get("depends_on").orElse(null) instanceof Yaml.Items items) {
      items.items().stream()
          .flatMap(item -> Yaml.text(item).stream())
          .forEach(name -> needs.put(name, ""));
    }
    Yaml.Fields conditions = wanted.object("depends_on");
    for (String name : conditions.fields().keySet()) {
      needs.put(name, conditions.object(name).text("condition").orElse(""));
    }
    for (String space : List.of("network_mode", "ipc", "pid")) {
      wanted
          .text(space)
          .filter(mode -> mode.startsWith("service:"))
          .ifPresent(mode -> needs.putIfAbsent(mode.substring("service:".length()), ""));
    }
    return needs;
  }

  private boolean isAsFar(String service, ServiceState needed, String condition) {
    for (Container container : needed.containers()) {
      boolean ended = container.state() == ContainerState.EXITED;
      boolean fine =
          switch (condition) {
            case "service_healthy" -> container.health().state() == ContainerHealth.State.HEALTHY;
            case "service_completed_successfully" -> ServiceState.endedWell(container);
            default -> container.state().isUp() || ended;
          };
      boolean hopeless =
          condition.equals("service_completed_successfully")
              ? ended
              : condition.equals("service_healthy")
                  && (ended || container.health().state() == ContainerHealth.State.UNHEALTHY);
      if (!fine && hopeless) {
        throw failed(
            Message.of(
                "dependency-failed",
                service,
                needed.name(),
                container.status().toLowerCase(java.util.Locale.ROOT),
                LastWords.of(engine, container)),
            null);
      }
      if (!fine) {
        return false;
      }
    }
    return true;
  }

  private StackException failed(
      Message reason, @org.jspecify.annotations.Nullable Throwable cause) {
    Message message = Message.of("stack-not-started", project, reason);
    return cause == null
        ? new StackException(Code.FAILED, message)
        : new StackException(Code.FAILED, message, cause);
  }
}
