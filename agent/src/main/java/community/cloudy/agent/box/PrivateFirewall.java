package community.cloudy.agent.box;

import community.cloudy.base.Message;
import community.cloudy.base.TaskQueue;
import community.cloudy.containers.access.StackAccess;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineEvent;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.engine.EngineListener;
import community.cloudy.containers.engine.EngineStatus;
import community.cloudy.containers.engine.Network;
import community.cloudy.containers.stacks.StackPort;
import community.cloudy.containers.stacks.StackPorts;
import community.cloudy.containers.stacks.Stacks;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.json.Json;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the root service close the networks of private stacks to other machines, and reports those
 * and the ports that stay open. A port on loopback is not enough, because Docker forwards to a
 * container's own address. Thread-safe.
 */
public final class PrivateFirewall implements EngineListener, AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(PrivateFirewall.class);
  private static final String ACTION = "private-networks";

  /** Reloading the owner's own firewall may flush the rules. */
  private static final int POLLS_UNTIL_RENEWAL = 15;

  private final Engine engine;
  private final Stacks stacks;
  private final RootService root;
  private final TaskQueue worker = TaskQueue.serial("firewall").discarding();
  private final AtomicBoolean due = new AtomicBoolean();
  private volatile List<Exposed> exposed = List.of();

  // Guarded by this.
  private Optional<List<String>> applied = Optional.empty();
  private boolean wasOn;
  private int pollsLeft;

  private record Exposed(String subject, Message evidence, Message fix) {}

  private PrivateFirewall(Engine engine, Stacks stacks, RootService root) {
    this.engine = engine;
    this.stacks = stacks;
    this.root = root;
  }

  /** Begins to follow the access rules and the engine's networks. */
  public static PrivateFirewall start(Engine engine, Stacks stacks, RootService root) {
    PrivateFirewall firewall = new PrivateFirewall(engine, stacks, root);
    stacks.access().onChange((stack, before, now) -> firewall.updateSoon());
    stacks.access().closeNetworksBy(firewall::update);
    var unused = engine.listen(firewall);
    return firewall;
  }

  /** Returns a warning for each private stack that is not protected; never blocks. */
  public List<Issue> issues(Instant now) {
    return exposed.stream()
        .map(it -> Issue.warning(it.subject(), it.evidence(), now).withFix(it.fix()))
        .toList();
  }

  /** Renews the rules now and then, after a failure, and when the root service comes or goes. */
  public void poll() {
    worker.execute(this::renewIfDue);
  }

  private synchronized void renewIfDue() {
    if (--pollsLeft <= 0 || wasOn != root.hasFirewall()) {
      applied = Optional.empty();
      updateSoon();
    }
  }

  @Override
  public void event(EngineEvent event) {
    // A container's ports are known only after it has joined its network.
    if (event.kind().equals("network") || Set.of("start", "die").contains(event.action())) {
      updateSoon();
    }
  }

  @Override
  public void status(EngineStatus status) {
    updateSoon();
  }

  private void updateSoon() {
    if (due.compareAndSet(false, true)) {
      worker.execute(this::update);
    }
  }

  private synchronized void update() {
    due.set(false);
    try {
      Map<String, StackAccess> rules = privateStacks();
      Set<String> names = rules.keySet();
      List<Network> networks = names.isEmpty() ? List.of() : engine.networks().list();
      List<Container> containers = names.isEmpty() ? List.of() : containers();
      List<Network> used =
          reachable(
              containers.stream()
                  .filter(it -> names.stream().anyMatch(name -> isOf(name, it)))
                  .toList(),
              networks);
      List<Network> own =
          networks.stream()
              .filter(
                  it ->
                      used.contains(it)
                          || names.contains(it.labels().getOrDefault(ComposeLabels.PROJECT, "")))
              .filter(it -> bridge(it).isPresent())
              .toList();
      Optional<Message> failure = protect(own);
      List<Exposed> found = new ArrayList<>();
      rules.forEach(
          (stack, access) -> {
            List<Container> its = containers.stream().filter(it -> isOf(stack, it)).toList();
            List<Network> open =
                reachable(its, networks).stream()
                    .filter(it -> failure.isPresent() || !own.contains(it))
                    .toList();
            ofNetworks(stack, open, failure).ifPresent(found::add);
            ofPorts(stack, StackPorts.exposed(stack, access, its)).ifPresent(found::add);
          });
      exposed = List.copyOf(found);
    } catch (EngineException e) {
      pollsLeft = 0;
      log.debug("The firewall stays as it is reason={}", e.getMessage());
    } catch (RuntimeException e) {
      log.error("Could not update the firewall of private stacks", e);
    }
  }

  private static Optional<Exposed> ofNetworks(
      String stack, List<Network> open, Optional<Message> failure) {
    String names = open.stream().map(Network::name).sorted().collect(Collectors.joining(", "));
    return Optional.of(
            new Exposed(
                "firewall " + stack,
                Message.of("containers-exposed", stack),
                failure.orElseGet(() -> Message.of("containers-exposed-fix", names))))
        .filter(any -> !open.isEmpty());
  }

  private static Optional<Exposed> ofPorts(String stack, List<StackPort> open) {
    return Optional.of(
            new Exposed(
                "ports " + stack,
                Message.of("private-port-open", stack, StackPorts.labels(open)),
                Message.of("private-port-open-fix", stack)))
        .filter(any -> !open.isEmpty());
  }

  /** Tenants' stacks have a stricter firewall of their own. */
  private Map<String, StackAccess> privateStacks() {
    Map<String, StackAccess> all = new TreeMap<>(stacks.access().all());
    all.values().removeIf(it -> !it.isPrivate());
    all.keySet().removeIf(it -> stacks.tenancy().owner(it).isPresent());
    return all;
  }

  private List<Container> containers() {
    return Stream.concat(
            engine.containers().list(Map.of()).stream(), stacks.queries().inSwarm().stream())
        .toList();
  }

  private static boolean isOf(String stack, Container container) {
    return container.labels().getOrDefault(ComposeLabels.PROJECT, container.name()).equals(stack);
  }

  /**
   * Returns how the root service names it. A bridge with a name of the owner's choice may be the
   * LAN's.
   */
  private static Optional<String> bridge(Network network) {
    String name = network.options().getOrDefault("com.docker.network.bridge.name", "");
    return Optional.of(name.isEmpty() ? network.id().substring(0, 12) : name)
        .filter(
            any -> network.driver().equals("bridge") && (name.isEmpty() || name.equals("docker0")));
  }

  /** Returns the networks in which a stack has addresses that Docker lets others reach. */
  private static List<Network> reachable(List<Container> containers, List<Network> networks) {
    List<String> used = containers.stream().flatMap(it -> it.networks().stream()).toList();
    return networks.stream()
        .filter(it -> used.contains(it.name()) && !it.internal() && !it.subnets().isEmpty())
        .toList();
  }

  /** Returns why the rules are not in force, if so. */
  private Optional<Message> protect(List<Network> networks) {
    List<String> ids = networks.stream().flatMap(it -> bridge(it).stream()).sorted().toList();
    if (applied.equals(Optional.of(ids))) {
      return Optional.empty();
    }
    wasOn = root.hasFirewall();
    pollsLeft = POLLS_UNTIL_RENEWAL;
    try {
      // The firewall of a box without private stacks is left alone.
      if (!ids.isEmpty() || !root.state(ACTION).path("networks").isEmpty()) {
        root.askFirewall(
            Json.object()
                .put("action", ACTION)
                .put("networks", ids.isEmpty() ? "none" : String.join(",", ids)));
      }
      applied = Optional.of(ids);
      return Optional.empty();
    } catch (ServiceException e) {
      applied = Optional.empty();
      if (wasOn) {
        pollsLeft = 0;
      }
      return Optional.of(Message.from(e));
    }
  }

  /** Stops following; the rules stay. */
  @Override
  public void close() {
    worker.close();
  }
}
