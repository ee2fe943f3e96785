package community.cloudy.agent.state;

import community.cloudy.agent.identity.StateException;
import community.cloudy.agent.timing.Recurring;
import community.cloudy.base.state.ClosedFiles;
import community.cloudy.base.state.StateEntry;
import community.cloudy.gossip.serf.DaemonThreads;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SortedMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Treats damaged files by their kind before any part reads them, and then keeps good copies. */
public final class StateMonitor implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(StateMonitor.class);
  private static final Duration EVERY = Duration.ofMinutes(1);

  private final Inventory inventory;
  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(1, new DaemonThreads("state"));
  private boolean copying;

  private StateMonitor(Inventory inventory) {
    this.inventory = inventory;
  }

  /**
   * Deletes damaged caches and closes damaged decisions.
   *
   * @throws StateException if the node's identity is damaged
   */
  public static StateMonitor open(Inventory inventory) {
    StateCheck check = new StateCheck(inventory);
    SortedMap<Path, StateEntry> damaged = check.files();
    damaged.entrySet().removeIf(it -> !check.isDamaged(it.getKey(), it.getValue()));
    damaged.forEach(
        (name, entry) -> {
          if (entry.kind() == StateEntry.Kind.IDENTITY) {
            throw new StateException(check.evidence(name) + " " + check.remedy(name));
          }
        });
    damaged.forEach(
        (name, entry) -> {
          Path file = inventory.root().resolve(name);
          if (entry.kind() == StateEntry.Kind.DECISION) {
            log.error("{} {}", check.evidence(name), check.remedy(name));
            ClosedFiles.close(file);
          } else if (entry.kind() == StateEntry.Kind.CACHE && file.toFile().delete()) {
            log.warn("Deleted a damaged cache file={}", file);
          }
        });
    return new StateMonitor(inventory);
  }

  /** To be called once the parts have read their files: what they refuse is no good copy. */
  public synchronized void keepCopies() {
    copying = true;
    var unused = Recurring.begin(timer, EVERY, EVERY, this::copy, log, "copy the state files");
  }

  private synchronized void copy() {
    if (copying) {
      new GoodCopies(inventory).refresh();
    }
  }

  @Override
  public synchronized void close() {
    timer.shutdown();
    copy();
    copying = false;
    ClosedFiles.reopen(inventory.root());
  }
}
