package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.Progress;
import community.cloudy.containers.backup.repository.Packs;
import community.cloudy.containers.engine.Engine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Backups in a restic repository, for who copies them to another repository or back by {@code
 * restic copy}: only pieces that are not there yet are read for that. Thread-safe.
 */
public final class ResticBackups {
  private static final Logger LOG = LoggerFactory.getLogger(ResticBackups.class);

  private final Repository repository;
  private final Making making;
  private final DiskFloor floor;

  /** Makes a repository, if it is not there. */
  private interface Making {
    void make(Repository repository) throws IOException;
  }

  /**
   * A repository on this node's disks.
   *
   * @param folder where it is
   * @param key the file of its password
   */
  public record Place(Path folder, Path key) {}

  /**
   * A backup in it.
   *
   * @param snapshot by which restic knows it
   * @param stack whose it is, by which restic names the host
   * @param bytes about how many it has unpacked
   */
  public record Lent(Place place, String snapshot, String stack, long bytes) {}

  /** Uses a backup. */
  @FunctionalInterface
  public interface Use<T> {
    /** Reads what it needs. */
    T of(Lent backup) throws IOException;
  }

  /** Copies a backup from elsewhere. */
  @FunctionalInterface
  public interface Coming {
    /**
     * Copies the snapshot as it is, with its host and tags.
     *
     * @param watch to be called every few seconds meanwhile; throws when there is no more room
     */
    void copy(Place to, Runnable watch) throws IOException;
  }

  private ResticBackups(Repository repository, Making making, DiskFloor floor) {
    this.repository = repository;
    this.making = making;
    this.floor = floor;
  }

  /** Returns those of a node; {@code pipes} is a folder that the engine sees as well. */
  static ResticBackups of(Repository repository, Engine engine, Path pipes, DiskFloor floor) {
    return new ResticBackups(repository, it -> it.make(engine, pipes), floor);
  }

  /** Returns those of a repository that is used beside an agent, by root. */
  static ResticBackups of(Repository repository, DiskFloor floor) {
    return new ResticBackups(repository, Repository::make, floor);
  }

  /** Returns others in a folder of their own, which have the same password. */
  public ResticBackups in(Path folder) {
    return new ResticBackups(repository.in(folder), making, floor);
  }

  /**
   * Lends a backup, which stays until it was used.
   *
   * @return what came of it; empty if there is no such backup here
   */
  public <T> Optional<T> lend(String id, Use<T> use) throws IOException {
    Optional<Snapshot> found = repository.find(id);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    Snapshot backup = found.get();
    repository.hold(backup);
    try {
      long bytes = backup.manifest().orElseThrow().size();
      return Optional.of(use.of(new Lent(place(), backup.name(), backup.stack(), bytes)));
    } finally {
      repository.release(backup);
    }
  }

  private Place place() {
    return new Place(repository.restic().repository(), repository.restic().key());
  }

  /**
   * Takes a backup in that is copied from elsewhere. One that is here already and whole is left as
   * it is; what the disk has damaged is replaced.
   *
   * @throws BackupException if there is no room, or the disk does not keep it
   * @throws IOException if it does not come whole; then it is not here
   */
  public SavedStack take(String id, Coming coming) throws IOException {
    making.make(repository);
    Optional<Snapshot> there = repository.find(id);
    if (there.isPresent() && isWhole(there.get())) {
      return there.get().saved().orElseThrow();
    }
    if (there.isEmpty()) {
      repository.scrub().quick();
    } else if (!repository.scrub().damage().incomplete().containsKey(id)) {
      repository.scrub().all();
    }
    // Restic skips a snapshot that it has copied before, whatever that lacks by now.
    Optional<Path> own =
        repository.find(id).map(it -> place().folder().resolve("snapshots").resolve(it.name()));
    Path aside = repository.aside().resolve(id);
    if (own.isPresent()) {
      SafeFile.createFolder(repository.aside());
    }
    repository.mend();
    return repository.using(() -> replaced(id, coming, own, aside));
  }

  private SavedStack replaced(String id, Coming coming, Optional<Path> own, Path aside)
      throws IOException {
    if (own.isPresent()) {
      Files.move(own.get(), aside, StandardCopyOption.REPLACE_EXISTING);
    }
    SavedStack saved;
    try {
      saved = copied(id, coming);
    } catch (IOException | RuntimeException e) {
      if (own.isPresent()) {
        Files.move(aside, own.get());
      }
      repository.mark();
      throw e;
    }
    repository.scrub().reassess(saved.stack());
    return saved;
  }

  private SavedStack copied(String id, Coming coming) throws IOException {
    Runnable watch = () -> floor.check(Message.of("action-bring-back", id), place().folder(), 0);
    watch.run();
    Packs packs = new Packs(place().folder());
    coming.copy(place(), watch);
    Snapshot made =
        repository
            .find(id)
            .orElseThrow(() -> new IOException(Message.of("backup-did-not-come", id).toString()));
    repository.verify(made, packs, Progress.NONE);
    return made.saved().orElseThrow();
  }

  private boolean isWhole(Snapshot backup) throws IOException {
    try (Night night = new Night(repository, backup)) {
      night.check(Progress.NONE);
      return true;
    } catch (BackupException e) {
      LOG.warn("backup damaged snapshot={} reason={}", backup.name(), e.getMessage());
      return false;
    }
  }

  /** Opens one: the thread that does must close it. */
  Opened open(String id) {
    try {
      return new Night(repository, repository.find(id).orElseThrow());
    } catch (IOException e) {
      throw Shelf.failed(Message.of("action-read-backup", id), e);
    }
  }
}
