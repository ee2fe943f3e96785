package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.CodedProgress;
import community.cloudy.containers.Progress;
import community.cloudy.containers.data.Carrier;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.data.Sizes;
import community.cloudy.containers.data.StackData;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.policy.Exceptions;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.stacks.Quiesce;
import community.cloudy.containers.stacks.Saving;
import community.cloudy.containers.stacks.Stacks;
import community.cloudy.gossip.serf.DaemonThreads;
import community.cloudy.settings.Identifiers;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The backups of this node: the public face of this package. Methods may be called from any thread;
 * those that make or restore one block for as long as the data take, one at a time a stack.
 */
public final class Backups {
  public static final String BEFORE_UPDATE = "before update";

  private final Path folder;
  private final Repository repository;
  private final Shelf shelf;
  private final SavedFiles files;
  private final BackupDisk disk;
  private final Coverage coverage;
  private final Integrity integrity;
  private final TenantBackups tenants;
  private final BackupWriter writer;
  private final BackupOccasions occasions;
  private final BackupRestorer restorer;
  private final BackupExports exports;
  private final Engine engine;
  private final Stacks stacks;
  private final DiskFloor floor;
  private final InstantSource clock;

  /** Keeps archives in {@code folder}, which is made when it is needed. */
  public Backups(Path folder, Engine engine, Stacks stacks, DiskFloor floor, InstantSource clock) {
    this(folder, Keeping.archives(folder), engine, stacks, floor, clock);
  }

  /** Keeps backups in {@code folder} as {@code keeping} says; those of other forms stay usable. */
  public Backups(
      Path folder,
      Keeping keeping,
      Engine engine,
      Stacks stacks,
      DiskFloor floor,
      InstantSource clock) {
    this.folder = folder;
    this.engine = engine;
    this.stacks = stacks;
    this.floor = floor;
    this.clock = clock;
    repository = new Repository(folder.resolve("repository"), keeping, clock);
    shelf = new Shelf(folder, repository, clock);
    files = new SavedFiles(shelf, repository);
    coverage = new Coverage(engine, stacks, folder);
    integrity = new Integrity(folder, repository, shelf);
    disk = new BackupDisk(folder, stacks.work().resolveSibling("backups.disk"));
    UpdateUndo undo = new UpdateUndo(this, engine, stacks);
    tenants = new TenantBackups(this, repository, stacks);
    writer = new BackupWriter(folder, repository, shelf, disk, engine, stacks, floor, clock);
    occasions = new BackupOccasions(this, shelf, undo, stacks);
    restorer = new BackupRestorer(integrity, files, occasions, engine, stacks, floor);
    exports = new BackupExports(folder, repository, shelf, tenants, writer, engine, stacks, floor);
    stacks.forBackups().undoBy(undo);
  }

  /** Returns all backups, the newest first. Reads little more than their names. */
  public List<SavedStack> list() {
    return shelf.list();
  }

  /**
   * Returns those that hold what a rollback has replaced, the newest first. No retention deletes
   * them.
   */
  public List<SavedStack> rolledBack() {
    List<SavedStack> all = list();
    Map<String, SavedFiles.About> about = new TreeMap<>(files.about(all));
    about.values().removeIf(it -> !BackupKind.of(it.reason()).isRolledBack());
    return all.stream().filter(it -> about.containsKey(it.id())).toList();
  }

  /**
   * Returns what a backup holds, by its manifest; whether it is sound only restoring it tells.
   *
   * @throws BackupException if there is no such backup or it has no manifest
   */
  public Manifest manifest(String id) {
    return shelf.manifest(id);
  }

  /** Returns what notices that the disk of the backups is missing. */
  public BackupDisk disk() {
    return disk;
  }

  /** Returns which host folders and external volumes backups hold. */
  public Coverage coverage() {
    return coverage;
  }

  /** Returns what knows whether backups can still be read. */
  public Integrity integrity() {
    return integrity;
  }

  /** Returns what makes stacks of uploaded archives. */
  public ArchiveImport imports() {
    return new ArchiveImport(engine, stacks, floor);
  }

  /** Returns what limits the backups of tenants. */
  public TenantBackups tenants() {
    return tenants;
  }

  Opened open(String id) {
    return shelf.open(id);
  }

  Eviction eviction() {
    return new Eviction(shelf, repository, stacks.work().resolveSibling("backups.evicted"), clock);
  }

  Survey survey() {
    return new Survey(engine, stacks, coverage, shelf, floor, folder);
  }

  Baseline baseline(String stack) {
    return Baseline.file(stacks, stack).get();
  }

  /** Tells whether old backups of a stack may go: a damaged baseline may have pinned any. */
  public boolean mayPrune(String stack) {
    return !Baseline.file(stacks, stack).isDamaged();
  }

  /** Returns what tells which files backups have. */
  public SavedFiles files() {
    return files;
  }

  /** Deletes a backup. What it alone had in the repository is freed soon after. */
  public void delete(String id) {
    Optional<String> needing =
        SavedStack.stackOf(id)
            .filter(stack -> stacks.keeps(stack) && stacks.storage().needsBackup(stack, id));
    if (needing.isPresent()) {
      throw new BackupException(
          RefusedException.Code.CONFLICT, Message.of("backup-needed-for-undo", id, needing.get()));
    }
    shelf.delete(id);
    DaemonThreads.start("backup-tidying", () -> repository.tidy(true));
  }

  /** Removes those backups of a stack that were made for {@code reason} and may go. */
  public void thin(
      String stack, String reason, Function<Collection<Instant>, Set<Instant>> superfluous) {
    if (mayPrune(stack)) {
      shelf.thin(stack, reason, superfluous);
    }
    repository.tidy(false);
  }

  /**
   * Saves a stack. It stands still meanwhile, or does what its app says instead.
   *
   * @param reason why, in a word or two of lower-case letters
   * @throws BackupException if it cannot be; then there is no new archive, and the stack goes on
   */
  public SavedStack create(String stack, String reason, Progress progress) {
    return occasions.create(stack, reason, progress);
  }

  /**
   * Saves a stack that is about to be changed, with the files its containers were made of; of such
   * backups the newest three are kept. What was stopped for it stays so, for the change to start. A
   * stack without data, or of which nothing was applied yet, is not saved.
   *
   * @throws BackupException if it cannot be saved; then the stack goes on
   */
  public void beforeUpdate(String stack, Progress progress) {
    Optional<SavedStack> unused = occasions.saveBeforeUpdate(stack, progress);
  }

  /** Returns what saves a stack before it is changed, and brings its data back if that fails. */
  public Saving saving(String stack, Progress progress) {
    return occasions.saving(stack, progress);
  }

  /**
   * Saves a stack that is about to be removed with its data, and leaves it stopped; of such backups
   * the newest three of a name are kept.
   *
   * @return it; none of a stack without data
   * @throws BackupException if it cannot be saved; then the stack goes on
   */
  public Optional<SavedStack> beforeRemoval(String stack, Progress progress) {
    return occasions.beforeRemoval(stack, progress);
  }

  /**
   * Saves a stack and removes it with its data; if it cannot be saved or taken down, it runs on.
   *
   * @return what was saved; none of a stack without data
   */
  public Optional<SavedStack> remove(String stack, Progress progress) {
    List<SavedStack> saved = new ArrayList<>();
    stacks.remove(
        stack, false, () -> beforeRemoval(stack, progress).ifPresent(saved::add), progress);
    return saved.stream().findFirst();
  }

  /**
   * Where a stack has data.
   *
   * @param size bytes on the disk; -1 where they could not be counted
   * @param saved whether backups hold them
   */
  public record Kept(String place, long size, boolean saved) {}

  /** Returns where a stack has data, with what backups hold of it. */
  public List<Kept> places(String stack) {
    return Sizes.ofEntries(engine, coverage.plan(stack).shown()).entrySet().stream()
        .map(it -> new Kept(it.getKey().label(), it.getValue(), it.getKey().status().isSaved()))
        .toList();
  }

  /**
   * Removes what a crash left at the engine of backups that were being made or restored. To be
   * called when the engine can be reached; those of this process stay.
   */
  public void sweep() {
    Carrier.sweep(engine);
    shelf.removeHalfMade();
    try {
      repository.sweep(engine);
    } catch (IOException e) {
      throw Shelf.failed(Message.of("action-remove-partial-backups"), e);
    }
  }

  /** Saves volumes that a removed stack left; there are no files of it. */
  public Manifest saveLeft(String name, List<Place> left, Progress progress) {
    return occasions.saveLeft(name, left, progress);
  }

  public SavedStack write(Content what, Quiesce how, Progress progress) {
    return writer.write(what, how, progress);
  }

  /** Returns what stops the saving when the disk is full. */
  public CodedProgress watched(Progress progress) {
    return writer.watched(progress);
  }

  /**
   * Reads a backup to its end, and returns what it holds.
   *
   * @throws BackupException if anything of it is missing or is not what was saved
   */
  public Manifest check(String id, Progress progress) {
    return integrity.check(id, progress);
  }

  /**
   * Restores a backup: all of it is checked and its compose file judged before anything changes,
   * and if the stack does not become well all is as it was before.
   *
   * @param as the stack's name; the one it had if there is none. Under another name it is a copy:
   *     ports that are taken are moved, and names that only one may have are left out
   * @param replace whether the data of a stack of that name, or those that it left when it was
   *     removed, are replaced; they are saved first
   * @param by who does
   * @throws BackupException if the archive is not sound or something is in the way
   */
  public void restore(
      String id, Optional<String> as, boolean replace, String by, Progress progress) {
    Restored unused = restore(id, as, replace, false, false, List.of(), by, progress);
  }

  /**
   * Restores a backup in the same way, and returns what did not come back.
   *
   * @param overwriteShared whether host folders and external volumes that have files are replaced
   *     too; they are saved first. Missing and empty ones are always filled
   * @param takeOver whether an admin makes a tenant's backup a stack of the node's own
   * @param allow what an admin allows the stack beyond the policy: what it was allowed before went
   *     when it was removed
   * @throws BackupException DAMAGED, after all else is restored, if files of the backup are damaged
   */
  public Restored restore(
      String id,
      Optional<String> as,
      boolean replace,
      boolean overwriteShared,
      boolean takeOver,
      List<Grant> allow,
      String by,
      Progress progress) {
    return restorer.restore(id, as, replace, overwriteShared, takeOver, allow, by, progress);
  }

  void restore(Restoring restoring, String stack, boolean replace, String by, Progress progress) {
    restorer.restore(restoring, stack, replace, by, progress);
  }

  /**
   * Brings a backup up beside all others until it is well, cut off from every network, and removes
   * it; blocks meanwhile.
   *
   * @return how long it took
   * @throws RuntimeException the reason, if it did not become well
   */
  public Duration tryOut(String id, Progress progress) {
    return new Trials(engine, stacks, floor).test(() -> shelf.open(id), progress).took();
  }

  /**
   * Writes a backup as the archive that can be carried elsewhere, whatever its form here.
   *
   * @throws IOException if {@code out} takes no more
   * @throws BackupException if it cannot be read; part of it may be written by then
   */
  public void export(String id, OutputStream out, Progress progress) throws IOException {
    exports.export(id, out, progress);
  }

  /**
   * Writes a backup in the form of {@link PlainBackups#write}.
   *
   * @throws IOException if {@code out} takes no more
   * @throws BackupException if it cannot be read; part of it may be written by then
   */
  public void writePlain(String id, OutputStream out) throws IOException {
    exports.writePlain(id, out);
  }

  /**
   * Returns the copies of a stack that go to another node and come from it.
   *
   * @param name tells it from other parcels; letters, digits and dashes
   */
  public Parcel parcel(String name, String password) {
    Path own = folder.resolve("parcels").resolve(Identifiers.of(name, 80));
    return new ResticParcel(own, password, this, engine, stacks, floor, clock);
  }

  /**
   * Saves a stack that is down with all its data, also those that its app has backups leave out.
   */
  public SavedStack setAside(String stack) {
    return occasions.setAside(stack);
  }

  /** Returns the volumes of a Compose project, whether or not it is still there. */
  public List<Place> volumes(String stack) {
    return StackData.volumes(engine, stack);
  }

  public Path program() {
    return repository.restic().program();
  }

  /** Writes what lies in another repository among the archives. */
  void takeIn(String id, Laid laid) throws IOException {
    exports.takeIn(id, laid);
  }

  /** Removes a stack with its data, but not what an admin has allowed it. */
  public void discard(String stack) {
    List<Exceptions.Granted> allowed = stacks.granted(stack).granted();
    // Taking it down keeps what its containers wrote outside their volumes.
    stacks.relief().takeDown(stack);
    stacks.remove(stack, false, Progress.NONE);
    allowed.forEach(it -> stacks.grant(stack, it.grant(), it.by()));
  }

  /** Returns those in the repository, for who copies them from there to another or back. */
  public ResticBackups restic() {
    return ResticBackups.of(repository, engine, stacks.work(), floor);
  }

  /**
   * Where a file of a backup was put back, by whole paths as {@link SavedFiles#list} tells them.
   *
   * @param now differs from {@code before} if something was there
   */
  public record PutBack(String before, String now) {}

  /**
   * Puts a file or folder of a backup back among its stack's data, and replaces nothing. The stack
   * is stopped meanwhile.
   *
   * @param path within a volume; if several have it, it begins with the volume's name
   * @throws BackupException if it cannot be; then nothing of it is there
   */
  public PutBack putBack(String id, String path, Progress progress) {
    return restorer.putBack(id, path, progress);
  }

  /**
   * Writes one file of a backup.
   *
   * @param path within a volume; if several have it, it begins with the volume's name
   * @throws BackupException if there is no such file
   */
  public void writeFile(String id, String path, OutputStream out) throws IOException {
    exports.writeFile(id, path, out);
  }
}
