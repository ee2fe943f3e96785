package community.cloudy.containers.stacks;

import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.ContainerHealth;
import community.cloudy.containers.engine.ContainerState;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * Runs the health checks of starting containers itself. Docker runs the first one only after a
 * whole interval, for each service in a chain, and has no {@code start_interval} before version 25.
 * For one start on one thread.
 */
final class StartupProbes implements UnaryOperator<Container> {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final long PAUSE = TimeUnit.SECONDS.toNanos(1);

  /** A slower start gains little, and the probes take processor time from it. */
  private static final int MAX_FAILURES = 30;

  private final Engine engine;
  private final Set<String> passed = new HashSet<>();
  private final Map<String, Failures> failed = new HashMap<>();

  private record Failures(int count, long lastAt) {}

  StartupProbes(Engine engine) {
    this.engine = engine;
  }

  /** Returns it as healthy if its check has passed, and Docker has no verdict yet. */
  @Override
  public Container apply(Container container) {
    String id = container.id();
    if (container.state() != ContainerState.RUNNING
        || container.health().state() != ContainerHealth.State.STARTING) {
      passed.remove(id);
    } else if (!passed.contains(id)) {
      probeIfDue(id);
    }
    return passed.contains(id)
        ? container.with(new ContainerHealth(ContainerHealth.State.HEALTHY, ""))
        : container;
  }

  private void probeIfDue(String id) {
    Failures before = failed.computeIfAbsent(id, any -> new Failures(0, System.nanoTime()));
    if (before.count() >= MAX_FAILURES || System.nanoTime() - before.lastAt() < PAUSE) {
      return;
    }
    try {
      if (engine.containers().passesHealthCheck(id, TIMEOUT)) {
        passed.add(id);
      } else {
        failed.put(id, new Failures(before.count() + 1, System.nanoTime()));
      }
    } catch (EngineException e) {
      if (e.code() == EngineException.Code.INTERRUPTED) {
        throw e;
      }
      // A probe that hangs cannot be ended from here, so Docker's own check decides.
      failed.put(id, new Failures(MAX_FAILURES, System.nanoTime()));
    }
  }
}
