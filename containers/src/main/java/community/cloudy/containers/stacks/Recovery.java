package community.cloudy.containers.stacks;

import community.cloudy.gossip.serf.DaemonThreads;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes true again what should be of all stacks, after the agent or the engine was away. */
final class Recovery {
  private static final Logger log = LoggerFactory.getLogger(Recovery.class);
  private static final int AT_ONCE = 4;

  private final StackStore store;
  private final Updates updates;
  private final Locks locks;
  private final Holds holds;

  /** Those that were here at the start, and were not seen to yet. */
  private final Set<String> waiting = ConcurrentHashMap.newKeySet();

  Recovery(StackStore store, Updates updates, Locks locks, Holds holds) {
    this.holds = holds;
    this.store = store;
    this.updates = updates;
    this.locks = locks;
    waiting.addAll(store.names());
  }

  /** Tells whether a stack need not be waited for. */
  boolean isOver(String name) {
    return !waiting.contains(name);
  }

  /** Does so, some at once: one that takes its time keeps no other waiting. */
  void run() {
    ExecutorService threads =
        Executors.newFixedThreadPool(AT_ONCE, new DaemonThreads("stack-restore"));
    store.names().forEach(name -> threads.execute(() -> restore(name)));
    threads.shutdown();
    try {
      while (!threads.awaitTermination(1, TimeUnit.HOURS)) {}
    } catch (InterruptedException e) {
      threads.shutdownNow();
      Thread.currentThread().interrupt();
    }
  }

  /** Does so for one, whose lock the caller has. */
  void restoreUnlessHeld(String name) {
    holds.thawLeft(name);
    if (!holds.waits(name)) {
      updates.restore(name);
    }
  }

  private void restore(String name) {
    try {
      // A backup that was missed may have begun before.
      locks.runAfterOthers(name, () -> restoreUnlessHeld(name));
    } catch (RuntimeException e) {
      log.warn("Could not restore the stack {}: {}", name, e.getMessage());
    } finally {
      waiting.remove(name);
    }
  }
}
