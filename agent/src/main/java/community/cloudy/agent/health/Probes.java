package community.cloudy.agent.health;

import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.timing.Recurring;
import community.cloudy.base.TaskQueue;
import community.cloudy.base.Workers;
import community.cloudy.services.spi.Subject;
import community.cloudy.services.spi.Subject.Kind;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the LDAP directory probed, and has every owner of subjects probe when somebody asks.
 * Thread-safe.
 */
public final class Probes implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Probes.class);

  /** Shorter than clients wait for an answer. A probe that takes longer goes on. */
  private static final int WAIT_SECONDS = 25;

  private static final int MAX_ROUNDS = 3;
  private static final int AT_ONCE = 8;

  private final Node node;
  private final Optional<DirectoryProbe> directory;
  private final TaskQueue workers = TaskQueue.parallel("probes", AT_ONCE).discarding();
  private final Map<Subject, CompletableFuture<Void>> running = new HashMap<>();

  Probes(Node node) {
    this.node = node;
    directory =
        node.people().directory().map(it -> new DirectoryProbe(it, node.clock(), System::nanoTime));
  }

  Optional<DirectoryProbe> directory() {
    return directory;
  }

  /** Begins the periodic probes. */
  public Probes start() {
    directory.ifPresent(
        it -> {
          var unused =
              Recurring.begin(
                  workers,
                  Duration.ofSeconds(5),
                  DirectoryProbe.PERIOD,
                  it::probeDue,
                  log,
                  "probe the directory");
        });
    return this;
  }

  /** Probes everything; completes when all is done, or has been waited for long enough. */
  public synchronized CompletableFuture<Boolean> now() {
    running.values().removeIf(CompletableFuture::isDone);
    directory.ifPresent(it -> begin(Kind.DIRECTORY.whole(), it::probe));
    node.containers().ifPresent(it -> begin(Kind.SITE.whole(), it.probes()::probe));
    begin(Kind.AGREEMENT.whole(), node.peers()::confirmAgreements);
    node.modules().running().stream()
        .map(it -> it.module().descriptor().id())
        .forEach(id -> begin(Kind.MODULE.of(id), () -> probeModule(id)));
    return CompletableFuture.allOf(running.values().toArray(CompletableFuture<?>[]::new))
        .thenApply(any -> true)
        .completeOnTimeout(false, WAIT_SECONDS, TimeUnit.SECONDS);
  }

  private void probeModule(String id) {
    for (int i = 0; i < MAX_ROUNDS && (i == 0 || node.modules().isConfirming(id)); i++) {
      node.modules().probe(id);
    }
  }

  /** A probe that is under way is not begun again, so one that hangs holds one thread. */
  private void begin(Subject owner, Runnable probe) {
    Runnable logged =
        () -> {
          try {
            probe.run();
          } catch (RuntimeException | LinkageError e) {
            log.warn("Could not probe subject={} reason={}", owner, e.toString());
          }
        };
    var unused = running.computeIfAbsent(owner, any -> CompletableFuture.runAsync(logged, workers));
  }

  @Override
  public void close() {
    // Briefly, because a probe of a silent server ignores the interrupt.
    Workers.close(workers, () -> {}, Duration.ofSeconds(1));
  }
}
