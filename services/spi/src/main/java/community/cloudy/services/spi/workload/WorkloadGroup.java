package community.cloudy.services.spi.workload;

import community.cloudy.gossip.discovery.Health;
import community.cloudy.services.spi.ProbeResults;
import community.cloudy.services.spi.SubjectStatus;
import community.cloudy.services.spi.Workload;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** The open workloads of one module; for whoever hosts modules. Thread-safe. */
public final class WorkloadGroup {
  private final Set<Supervised> members = ConcurrentHashMap.newKeySet();
  private final AtomicReference<Optional<Health>> exit = new AtomicReference<>(Optional.empty());

  private volatile Optional<ProbeResults> ownResults = Optional.empty();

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

  /** Notes the results by which a module checks itself without a workload. */
  public void setOwnResults(ProbeResults results) {
    ownResults = Optional.of(results);
  }

  /** Returns when the module was last checked. */
  public Optional<Instant> observed() {
    return Stream.concat(
            members.stream().map(Supervised::observed),
            ownResults.stream().flatMap(it -> it.statuses().stream()).map(SubjectStatus::observed))
        .flatMap(Optional::stream)
        .max(Comparator.naturalOrder());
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
