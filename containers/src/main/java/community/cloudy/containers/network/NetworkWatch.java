package community.cloudy.containers.network;

import community.cloudy.base.TaskQueue;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A subscription to changes of {@link HostNetwork#current}. Java has no netlink socket, so one task
 * polls for the whole process while any subscription is open. Thread-safe.
 */
public final class NetworkWatch implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(NetworkWatch.class);
  private static final long PERIOD_SECONDS = 5;
  private static final TaskQueue QUEUE = TaskQueue.serial("network");
  private static final List<NetworkWatch> OPEN = new CopyOnWriteArrayList<>();
  private static Optional<Future<?>> polling = Optional.empty();
  private static volatile Optional<HostNetwork> latest = Optional.empty();

  private final Runnable listener;
  private Optional<HostNetwork> told = Optional.empty();

  private NetworkWatch(Runnable listener) {
    this.listener = listener;
  }

  /**
   * Calls {@code listener} within seconds after each change; it must be quick. The first poll calls
   * it too, because its owner may have read the network before subscribing.
   */
  public static synchronized NetworkWatch onChange(Runnable listener) {
    NetworkWatch watch = new NetworkWatch(listener);
    OPEN.add(watch);
    if (polling.isEmpty()) {
      refresh();
      polling =
          Optional.of(
              QUEUE.scheduleWithFixedDelay(
                  NetworkWatch::poll, PERIOD_SECONDS, PERIOD_SECONDS, TimeUnit.SECONDS));
    }
    return watch;
  }

  static HostNetwork current() {
    return latest.orElseGet(NetworkWatch::readOrKeep);
  }

  /** A failed read, as without file descriptors, does not mean that the addresses are gone. */
  private static HostNetwork readOrKeep() {
    try {
      return HostNetwork.read();
    } catch (IOException e) {
      log.debug("Could not read the host's network reason={}", e.getMessage());
      return latest.orElseGet(() -> new HostNetwork(List.of(), List.of()));
    }
  }

  private static synchronized void refresh() {
    if (!OPEN.isEmpty()) {
      latest = Optional.of(readOrKeep());
    }
  }

  private static void poll() {
    refresh();
    OPEN.forEach(NetworkWatch::tell);
  }

  private synchronized void tell() {
    if (OPEN.contains(this) && !latest.equals(told)) {
      told = latest;
      try {
        listener.run();
      } catch (RuntimeException | Error e) {
        // An Error from a plug-in would end the polling for everybody.
        log.warn("A network listener failed", e);
      }
    }
  }

  /** Ends the calls, and waits for one that is under way. */
  @Override
  public synchronized void close() {
    remove(this);
  }

  private static synchronized void remove(NetworkWatch watch) {
    OPEN.remove(watch);
    if (OPEN.isEmpty()) {
      polling.ifPresent(it -> it.cancel(false));
      polling = Optional.empty();
      latest = Optional.empty();
    }
  }
}
