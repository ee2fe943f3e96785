package community.cloudy.containers.stacks;

import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.ContainerState;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Restarts the containers of a starting stack whose restart policy is off in Docker: many apps exit
 * once or twice until their database is up. For one start on one thread.
 */
final class StartupRestarts implements UnaryOperator<ServiceState> {
  private static final long FIRST_PAUSE = TimeUnit.MILLISECONDS.toNanos(200);
  private static final long LONGEST_PAUSE = TimeUnit.MINUTES.toNanos(1);

  private final Consumer<String> start;
  private final BiPredicate<String, Boolean> restarts;
  private final Map<String, Exit> exits = new HashMap<>();

  private record Exit(long seenAt, long pause, boolean isRestarted) {}

  StartupRestarts(Consumer<String> start, BiPredicate<String, Boolean> restarts) {
    this.start = start;
    this.restarts = restarts;
  }

  /** Returns a service that was started as Docker would show it with its policy on. */
  @Override
  public ServiceState apply(ServiceState service) {
    return new ServiceState(
        service.name(), service.containers().stream().map(this::restarted).toList(), service.job());
  }

  private Container restarted(Container container) {
    if (container.state() != ContainerState.EXITED
        || !restarts.test(container.service(), !ServiceState.endedWell(container))) {
      return container;
    }
    long now = System.nanoTime();
    Exit exit = exits.getOrDefault(container.id(), new Exit(now, FIRST_PAUSE, false));
    if (exit.isRestarted()) {
      exit = new Exit(now, Math.min(2 * exit.pause(), LONGEST_PAUSE), false);
    } else if (now - exit.seenAt() >= exit.pause()) {
      start.accept(container.id());
      exit = new Exit(now, exit.pause(), true);
    }
    exits.put(container.id(), exit);
    return container.restarting();
  }
}
