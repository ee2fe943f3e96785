package community.cloudy.gossip.discovery;

import static java.util.concurrent.TimeUnit.MINUTES;

import community.cloudy.gossip.discovery.catalogue.Dads;
import community.cloudy.gossip.serf.transport.Scheduler;
import java.util.List;
import java.util.Map;

/** Saves the catalogue and the pinned keys, and reads them at the start. */
final class Checkpoints {
  private static final long SAVE_CATALOGUE = MINUTES.toNanos(10);

  private final DiscoveryConfig config;
  private final Scheduler scheduler;
  private final Worker worker;
  private final Files files;
  private final Dads dads;

  private long savedAt;
  private long savedCount;

  Checkpoints(DiscoveryConfig config, Scheduler scheduler, Worker worker, Files files, Dads dads) {
    this.config = config;
    this.scheduler = scheduler;
    this.worker = worker;
    this.files = files;
    this.dads = dads;
  }

  boolean restorePins() {
    NodeKey own = NodeKey.of(config.publicKey());
    // A node that was renamed must not keep its former name from the node that has it.
    files.pins().entrySet().stream()
        .filter(pin -> !pin.getValue().equals(own))
        .forEach(pin -> dads.pin(pin.getKey(), pin.getValue()));
    dads.pin(config.node(), own);
    if (files.arePinsLost()) {
      dads.refuseUnknownKeys();
    }
    dads.takePinsChanged();
    savedAt = scheduler.nanoTime();
    return true;
  }

  /** Has what has changed saved; on the event loop. */
  void saveIfDue() {
    if (dads.takePinsChanged()) {
      Map<String, NodeKey> pins = dads.pins();
      worker.execute(() -> files.savePins(pins));
    }
    long accepted = dads.accepted();
    if (accepted != savedCount && scheduler.nanoTime() - savedAt > SAVE_CATALOGUE) {
      savedCount = accepted;
      savedAt = scheduler.nanoTime();
      List<Dads.Stored> stored = List.copyOf(dads.stored());
      worker.execute(() -> files.saveCatalogue(stored));
    }
  }
}
