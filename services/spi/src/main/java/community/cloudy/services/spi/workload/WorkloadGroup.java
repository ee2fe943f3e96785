package community.cloudy.services.spi.workload;

import community.cloudy.gossip.discovery.Health;
import community.cloudy.services.spi.Workload;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/** The open workloads of one module; for whoever hosts modules. Thread-safe. */
public final class WorkloadGroup {
  private final Set<Supervised> members = ConcurrentHashMap.newKeySet();
  private final AtomicReference<Optional<Health>> exit = new AtomicReference<>(Optional.empty());

  /** Adds one that {@link Workloads} has made, until it is closed. */
  public void add(Workload workload) {
    members.removeIf(Supervised::isClosed);
    members.add((Supervised) workload);
    workload.onChange(
        () -> {
          Workload.State state = workload.state();
          if (state.phase() == Workload.Phase.WAITING) {
            exit.set(Optional.of(state.health()));
          }
        });
  }

  /** Checks each now, and waits for the results. */
  public void probe() {
    members.forEach(Workload::probe);
  }

  /**
   * Says whether an announcement depends on their checks. If none does, they are checked less often
   * while they work.
   */
  public void setAnnounced(boolean announced) {
    members.forEach(it -> it.setAnnounced(announced));
  }

  /** Returns why one has ended by itself, if one has since the last call. */
  public Optional<Health> takeExit() {
    return exit.getAndSet(Optional.empty());
  }
}
