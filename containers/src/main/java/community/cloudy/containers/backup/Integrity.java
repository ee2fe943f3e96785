package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.base.SafeFile;
import community.cloudy.base.state.StateFile;
import community.cloudy.containers.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Whether the backups on this box can still be read, by evidence with dates. Thread-safe. */
public final class Integrity {
  private static final Logger LOG = LoggerFactory.getLogger(Integrity.class);

  private final Repository repository;
  private final Shelf shelf;
  private final StateFile<Archives> archives;

  /** IDs of archives that failed a check; they cannot be repaired. */
  record Archives(List<String> damaged) {}

  /**
   * What is known.
   *
   * @param readSince since when each file of the repository was read; empty if some never was
   * @param damagedAt when damage was last found in it
   * @param unrepaired whether damaged files are still in it
   * @param incomplete IDs of backups that would not come back whole
   */
  public record Report(
      Optional<Instant> readSince,
      Optional<Instant> damagedAt,
      boolean unrepaired,
      Set<String> incomplete) {}

  Integrity(Path folder, Repository repository, Shelf shelf) {
    this.repository = repository;
    this.shelf = shelf;
    archives =
        StateFile.of(folder.resolve("damaged.json"), Archives.class, new Archives(List.of()));
  }

  /** Returns what is known; reads no backup. */
  public Report report() {
    Scrub.Damage damage = repository.scrub().damage();
    Set<String> incomplete = new TreeSet<>(damage.incomplete().keySet());
    incomplete.addAll(archives.get().damaged());
    if (!incomplete.isEmpty()) {
      incomplete.retainAll(shelf.list().stream().map(SavedStack::id).toList());
    }
    return new Report(
        time(repository.scrub().reading().since()),
        time(damage.at()),
        !damage.pending().isEmpty(),
        incomplete);
  }

  private static Optional<Instant> time(long seconds) {
    return seconds == 0 ? Optional.empty() : Optional.of(Instant.ofEpochSecond(seconds));
  }

  /**
   * Reads the whole repository and all archives, and repairs what can be repaired.
   *
   * @throws BackupException if it cannot be read or written
   */
  public Report readAll(Progress progress) {
    for (SavedStack saved : shelf.list()) {
      if (saved.form() == Form.ARCHIVE) {
        attempt(() -> check(saved.id(), progress));
      }
    }
    progress.report(Message.of("step-check-backup"), 0, Progress.UNKNOWN);
    try {
      repository.scrub().all();
      return report();
    } catch (IOException e) {
      throw Shelf.failed(Message.of("action-check-backups"), e);
    }
  }

  /**
   * Makes the repository that an earlier box left in the folder of backups this node's.
   *
   * @throws BackupException if the password does not open it; then nothing has changed
   */
  public void unlock(String password, Instant now) {
    if (!repository.isThere()) {
      throw new BackupException(
          RefusedException.Code.NOT_FOUND,
          Message.of("repository-not-found", repository.restic().repository()));
    }
    try {
      repository.exclusively(() -> BackupKey.replace(repository.restic(), password, now));
      repository.notes().retry();
    } catch (IOException e) {
      throw Shelf.failed(Message.of("action-open-backups"), e);
    }
  }

  void nightly(Duration pause) {
    attempt(() -> repository.scrub().nightly(pause));
  }

  /** Opens a backup to be restored. What cannot be repaired now may not concern it. */
  Opened open(String id) {
    attempt(repository.scrub()::quick);
    return shelf.open(id);
  }

  private static void attempt(Repository.Chore chore) {
    try {
      chore.run();
    } catch (IOException | BackupException e) {
      LOG.warn("backups not checked reason={}", e.getMessage());
    }
  }

  /** Reads a backup to its end; damage is recorded, and repaired as far as possible. */
  Manifest check(String id, Progress progress) {
    try {
      return read(id, progress);
    } catch (BackupException e) {
      if (e.reason() != RefusedException.Code.DAMAGED) {
        throw e;
      } else if (Files.exists(shelf.path(id))) {
        archives.change(
            it ->
                new Archives(
                    Stream.concat(it.damaged().stream(), Stream.of(id)).distinct().toList()));
        throw e;
      }
      attempt(repository.scrub()::all);
      return read(id, progress);
    }
  }

  private Manifest read(String id, Progress progress) {
    try (Opened backup = shelf.open(id)) {
      backup.check(progress);
      archives.change(
          it -> new Archives(it.damaged().stream().filter(other -> !other.equals(id)).toList()));
      return backup.manifest();
    }
  }

  /** Records that files of a backup were not restored, and says so for people. */
  public Message notRestored(String id, List<String> files) {
    Path list = repository.aside().resolve(id + ".txt");
    attempt(
        () -> {
          SafeFile.createFolder(repository.aside());
          Files.write(list, files);
        });
    if (!report().incomplete().contains(id)) {
      attempt(repository.scrub()::all);
    }
    return Message.of(
        "backup-restored-in-part",
        id,
        files.size(),
        String.join(", ", files.subList(0, Math.min(10, files.size()))),
        list);
  }
}
