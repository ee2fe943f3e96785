package community.cloudy.agent.modules;

import community.cloudy.services.spi.HostNetwork;
import community.cloudy.services.spi.ModuleContext;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/** Tells its listeners when the host's network has changed. Thread-safe. */
final class NetworkWatch {
  private static final long PERIOD_SECONDS = 5;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private Optional<HostNetwork> last = Optional.empty();

  private NetworkWatch() {}

  /** Polls until {@code timer} is shut down; Java has no netlink socket. */
  static NetworkWatch start(ScheduledExecutorService timer) {
    NetworkWatch watch = new NetworkWatch();
    var unused =
        timer.scheduleWithFixedDelay(watch::poll, PERIOD_SECONDS, PERIOD_SECONDS, TimeUnit.SECONDS);
    return watch;
  }

  ModuleContext.Cancellable onChange(Runnable listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  private void poll() {
    Optional<HostNetwork> now =
        listeners.isEmpty() ? Optional.empty() : Optional.of(HostNetwork.read());
    if (!now.equals(last)) {
      last = now;
      for (Runnable listener : listeners) {
        try {
          listener.run();
        } catch (RuntimeException e) {
          LoggerFactory.getLogger(NetworkWatch.class).warn("A network listener failed", e);
        }
      }
    }
  }
}
