package community.cloudy.agent.state;

import community.cloudy.agent.identity.StateException;
import community.cloudy.agent.timing.Recurring;
import community.cloudy.base.Message;
import community.cloudy.base.TaskQueue;
import community.cloudy.base.state.ClosedFiles;
import community.cloudy.base.state.StateEntry;
import community.cloudy.base.state.WatchedFolder;
import community.cloudy.services.spi.Issue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Treats damaged files by their kind before any part reads them, and then keeps good copies. */
public final class StateMonitor implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(StateMonitor.class);
  private static final Duration EVERY = Duration.ofMinutes(1);

  private final Inventory inventory;
  private final TaskQueue timer = TaskQueue.serial("state");
  private final StateCheck check;
  private final GoodCopies copies;
  private final WatchedFolder folder;
  private final AtomicBoolean scannedForDoctor = new AtomicBoolean();
  private volatile boolean copying;

  private StateMonitor(Inventory inventory) {
    this.inventory = inventory;
    check = new StateCheck(inventory);
    copies = new GoodCopies(inventory);
    folder =
        WatchedFolder.open(
            inventory.root(),
            inventory.root().resolve(GoodCopies.FOLDER),
            name -> inventory.entryOf(name).filter(StateEntry::required).isPresent());
  }

  /**
   * Deletes damaged caches and closes damaged decisions.
   *
   * @throws StateException if the node's identity is damaged
   */
  public static StateMonitor open(Inventory inventory) {
    StateMonitor monitor = new StateMonitor(inventory);
    try {
      monitor.treatDamage();
      return monitor;
    } catch (RuntimeException e) {
      monitor.close();
      throw e;
    }
  }

  private void treatDamage() {
    SortedMap<Path, StateEntry> damaged = check.files();
    damaged.entrySet().removeIf(it -> !check.isDamaged(it.getKey(), it.getValue()));
    Optional<Message> fatal = damaged.isEmpty() ? Optional.empty() : check.damagedIdentity();
    if (fatal.isPresent()) {
      throw new StateException(fatal.get().toString());
    }
    damaged.forEach(
        (name, entry) -> {
          if (entry.kind() == StateEntry.Kind.DECISION) {
            log.error("{} {}", check.evidence(name), check.remedy(name));
            ClosedFiles.close(inventory.root().resolve(name));
          } else if (entry.kind() == StateEntry.Kind.CACHE) {
            deleteCache(name);
          }
        });
  }

  private void deleteCache(Path name) {
    if (inventory.root().resolve(name).toFile().delete()) {
      log.warn("Deleted a damaged cache file={}", name);
    }
  }

  /** To be called once the parts have read their files: what they refuse is no good copy. */
  public void keepCopies() {
    copying = true;
    Duration first = ClosedFiles.damagedIn(inventory.root()).isEmpty() ? EVERY : Duration.ZERO;
    var unused = Recurring.begin(timer, first, EVERY, this::scanIfDue, log, "copy the state files");
  }

  /** Scans the folder now, in place of the next regular scan, and returns what is damaged. */
  public List<Issue> issues(Instant now) {
    scannedForDoctor.set(copying);
    return check.issues(scan(), now);
  }

  private void scanIfDue() {
    if (!scannedForDoctor.getAndSet(false)) {
      var unused = scan();
    }
  }

  private SortedSet<Path> scan() {
    SortedMap<Path, StateEntry> files = check.files();
    SortedSet<Path> damaged = check.damaged(files);
    synchronized (folder) {
      if (copying) {
        files.forEach((name, entry) -> keep(name, entry, damaged.contains(name)));
      }
    }
    folder.retainReaders(name -> files.containsKey(name) || mayBeWritten(name));
    return damaged;
  }

  private boolean mayBeWritten(Path name) {
    return Files.exists(inventory.root().resolve(name).resolveSibling(""))
        && inventory.entryOf(name).filter(it -> it.form() != StateEntry.Form.UNCHECKED).isPresent();
  }

  private void keep(Path name, StateEntry entry, boolean isDamaged) {
    try {
      if (entry.kind() == StateEntry.Kind.CACHE) {
        if (folder.wasRefused(name) && check.isDamaged(name, entry)) {
          deleteCache(name);
        }
      } else if (isDamaged) {
        copies.noteRefusal(name, folder);
      } else if (!ClosedFiles.has(inventory.root().resolve(name))) {
        copies.refresh(name, entry);
      }
    } catch (IOException e) {
      // A full or read-only disk is an issue of its own.
      log.debug("No good copy made file={} reason={}", name, e.toString());
    }
  }

  @Override
  public void close() {
    timer.shutdown();
    synchronized (folder) {
      if (copying) {
        var unused = scan();
      }
      copying = false;
      folder.close();
    }
  }
}
