package community.cloudy.agent.modules;

import community.cloudy.agent.community.ServiceIds;
import community.cloudy.agent.community.Services;
import community.cloudy.gossip.discovery.DiscoveryException;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.gossip.discovery.health.Check;
import community.cloudy.gossip.discovery.health.CheckPlan;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the community of what modules offer, and withdraws what they offer no longer, also what
 * they offered before the agent started: the ids are kept in a file. Used by one thread.
 */
final class Announcer {
  private static final Logger log = LoggerFactory.getLogger(Announcer.class);

  /** An idle node pushes twice a minute. */
  private static final CheckPlan PUSHED =
      new CheckPlan(new Check.Pushed(), Duration.ofSeconds(30), Duration.ofSeconds(5), 3, 2);

  private final Services services;
  private final ServiceIds file;
  private final Set<String> announced;

  Announcer(Services services, Path file) {
    this.services = services;
    this.file = new ServiceIds(file);
    announced = new TreeSet<>(this.file.read());
  }

  /** Tells whether nothing was announced. */
  boolean isEmpty() {
    return announced.isEmpty();
  }

  /**
   * Makes what is announced be what {@code states} offer.
   *
   * @param areAll whether they say all that there will be; if not, nothing is withdrawn
   * @return why services are not announced, by id
   */
  Map<String, String> update(Collection<ModuleState> states, boolean areAll) {
    Map<String, String> problems = new TreeMap<>();
    Map<String, ServiceSpec> wanted = new TreeMap<>();
    Map<String, Health> healths = new TreeMap<>();
    for (ModuleState state : states) {
      for (ServiceSpec spec : offered(state)) {
        wanted.put(spec.id(), spec);
        if (isPushed(spec)) {
          healths.put(spec.id(), state.status().health());
        }
      }
    }
    if (areAll) {
      withdraw(wanted.keySet());
    }
    List<ServiceSpec> own = services.own();
    wanted.values().stream()
        .filter(spec -> !announced.contains(spec.id()) || !own.contains(spec))
        .forEach(spec -> announce(spec, problems));
    healths.forEach(this::push);
    return problems;
  }

  /**
   * Announces at once that a module's program has ended: unlike a time-out, that needs no
   * confirmation.
   */
  void exited(ModuleState state, Health why) {
    if (state.status().health().state() != Health.State.OK) {
      for (ServiceSpec spec : offered(state)) {
        for (int i = 0; i < spec.plan().orElseThrow().down(); i++) {
          push(spec.id(), why);
        }
      }
    }
  }

  /**
   * Tells whether a module's announcements need its workloads' checks. One with a check of its own
   * does not while that passes.
   */
  boolean needsChecks(ModuleState state) {
    return offered(state).stream()
        .anyMatch(
            spec ->
                isPushed(spec)
                    || services
                        .report(spec.id())
                        .filter(it -> it.last().state() == Health.State.OK)
                        .isEmpty());
  }

  private static List<ServiceSpec> offered(ModuleState state) {
    boolean tells =
        state.phase() != ModuleState.Phase.DISABLED
            && state.config().map(config -> config.announce()).orElse(false);
    return tells ? state.status().services().stream().map(Announcer::pushed).toList() : List.of();
  }

  private static boolean isPushed(ServiceSpec spec) {
    return spec.plan().filter(plan -> plan.check() instanceof Check.Pushed).isPresent();
  }

  /** A service without a plan goes with its module. */
  private static ServiceSpec pushed(ServiceSpec spec) {
    return spec.plan().isPresent()
        ? spec
        : new ServiceSpec(spec.id(), spec.offer(), Optional.of(PUSHED));
  }

  private void withdraw(Set<String> wanted) {
    Set<String> gone = new TreeSet<>(announced);
    gone.removeAll(wanted);
    for (String id : gone) {
      try {
        services.withdraw(id);
      } catch (DiscoveryException e) {
        log.debug("Nothing to withdraw id={} reason={}", id, e.getMessage());
      }
      announced.remove(id);
      file.write(announced);
    }
  }

  private void announce(ServiceSpec spec, Map<String, String> problems) {

    try {
      if (announced.add(spec.id())) {
        file.write(announced);
      }
      services.announce(spec, true);
    } catch (DiscoveryException e) {
      problems.put(spec.id(), String.valueOf(e.getMessage()));
    }
  }

  private void push(String id, Health health) {
    try {
      services.push(id, health);
    } catch (DiscoveryException e) {
      log.debug("Could not tell the health id={} reason={}", id, e.getMessage());
    }
  }
}
