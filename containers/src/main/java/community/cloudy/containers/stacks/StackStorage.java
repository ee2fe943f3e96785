package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.HostFiles;
import community.cloudy.containers.Mounted;
import community.cloudy.containers.compose.ProjectFile;
import community.cloudy.containers.data.DataPlan;
import community.cloudy.containers.data.DeclaredMounts;
import community.cloudy.containers.data.FolderOwner;
import community.cloudy.containers.data.HostWrites;
import community.cloudy.containers.data.LinkedFolders;
import community.cloudy.containers.data.SystemFolders;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.lifecycle.Operation;
import community.cloudy.containers.lifecycle.StackRecord;
import community.cloudy.containers.policy.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** The folders and disks of stacks, as backups and restores need them. */
public final class StackStorage {

  private final StackStore store;
  private final AppliedStacks applied;
  private final HoldCheck holds;
  private final Engine engine;

  StackStorage(StackStore store, AppliedStacks applied, HoldCheck holds, Engine engine) {
    this.holds = holds;
    this.store = store;
    this.applied = applied;
    this.engine = engine;
  }

  /**
   * Keeps a stack from starting by itself until it is restored: it would fill its folders with the
   * files of a new installation.
   *
   * @param root the folder of the stacks of a node whose agent does not run
   * @param isChosen whether the owner wants the data of a certain day, and none that are newer
   */
  public static void awaitData(Path root, String name, boolean isChosen) throws IOException {
    changeOffline(root, name, it -> HoldCheck.awaitingData(it, isChosen));
    if (StackNames.isOne(name)) {
      // The hold stands for the volumes of the old box.
      KnownVolumes.forget(recordFolder(root, name));
    }
  }

  /**
   * Drops the operations that ran while a node's backup was made. They have long ended, and undoing
   * them would touch newer data.
   *
   * @param root the folder of the stacks that was just unpacked
   */
  public static void dropOperations(Path root) throws IOException {
    for (String name : names(root)) {
      changeOffline(root, name, it -> it.with(Operation.NONE).withExchange(Optional.empty()));
    }
  }

  /** Returns the stacks that have a record in this folder of stacks, and writes nothing. */
  public static List<String> names(Path root) {
    return Files.isDirectory(root.resolve(".state")) ? StackStore.names(root) : List.of();
  }

  /** Returns the folder with a stack's record and versions. */
  public static Path recordFolder(Path root, String name) {
    return StackStore.state(root, name);
  }

  /** Tells whether these Compose files of a container were in a record's folder that is gone. */
  public static boolean isRecordGone(String name, String composeFiles) {
    String folder = "/.state/" + name + "/";
    int at = composeFiles.indexOf(folder);
    return at > 0 && Files.notExists(Path.of(composeFiles.substring(0, at) + folder));
  }

  /**
   * Has a record that was put back from an older copy name the version that was applied since: the
   * program before must not meet its data.
   *
   * @param root the folder of the stacks
   * @param file the state file that was put back; any but a stack's record is left as it is
   */
  public static void catchUp(Path root, Path file) throws IOException {
    String name = String.valueOf(file.resolveSibling("").getFileName());
    if (!file.equals(recordFolder(root, name).resolve(StackStore.RECORD))) {
      return;
    }
    StackStore store = new StackStore(root);
    long copied = file.toFile().lastModified();
    Optional<Integer> later = store.versions(name).appliedAfter(copied);
    if (later.isPresent()) {
      changeOffline(
          root,
          name,
          it -> it.withApplied(later.get()).with(Operation.NONE).withExchange(Optional.empty()));
      KnownVolumes.forget(recordFolder(root, name));
    }
  }

  private static void changeOffline(Path root, String name, UnaryOperator<StackRecord> change)
      throws IOException {
    Path file = recordFolder(root, name).resolve(StackStore.RECORD);
    // The restored agent reports a damaged record, and does not start that stack.
    if (StackNames.isOne(name)
        && Files.exists(file)
        && StackStore.ifReadable(() -> new StackStore(root).journal(name)).isPresent()) {
      UserPrincipal owner = Files.getOwner(file);
      new StackStore(root)
          .change(name, true, journal -> journal.with(change.apply(journal.state())));
      if (!Files.getOwner(file).equals(owner)) {
        Files.setOwner(file, owner);
      }
    }
  }

  /** Tells whether a stack on a new box has not got its data back yet. */
  public boolean awaitsData(String name) {
    return store.exists(name) && holds.awaitsData(name, store.journal(name).state());
  }

  /** Returns what people are told of a stack's lost volumes, unless a restore is at work. */
  public Optional<Message> volumeLoss(String name) {
    return store
        .unlessGone(name, () -> store.journal(name).state())
        .flatMap(record -> holds.volumeLoss(name, record));
  }

  /** Returns the same, or that a stack on a new box waits for its backup. */
  public Optional<Message> missingData(String name) {
    boolean awaitsBackup =
        awaitsData(name) && HoldCheck.restoredAsOf(store.journal(name).state()).isEmpty();
    return awaitsBackup ? Optional.of(Message.of("backup-awaited", name)) : volumeLoss(name);
  }

  /**
   * Refuses while volumes are gone, so that no backup or replica without them becomes the newest.
   */
  public void requireVolumes(String name) {
    Optional<Message> loss = volumeLoss(name);
    if (loss.isPresent()) {
      throw new StackException(Code.CONFLICT, loss.get());
    }
  }

  /** Tells which files in a stack's folder its containers may write. */
  public Predicate<String> writableFiles(String name) {
    return new UploadedFiles(name, store).mayBeWritten();
  }

  /** Returns what notices data that are in a container instead of a volume. */
  public LayerData layers() {
    return applied.layers();
  }

  /**
   * Returns the stacks that may write to each disk, by its mount point. A tenant's own disk is a
   * quota, and not among them.
   */
  public Map<Path, Set<String>> disks() {
    List<Mounted> mounted = Mounted.all();
    List<Path> docker = List.of(Path.of(engine.info().root()), engine.imageFolder());
    Map<Path, Set<String>> disks = new TreeMap<>();
    for (String name : store.names()) {
      Set<Path> folders = new TreeSet<>(docker);
      if (store.tenancy().owner(name).isEmpty()) {
        StackStore.ifReadable(() -> new DeclaredMounts(lastRun(name)).writable())
            .ifPresent(folders::addAll);
      }
      folders.stream()
          .map(Disks::real)
          .filter(folder -> !SystemFolders.isVirtual(folder))
          .map(folder -> Disks.disk(folder, mounted).orElse(Path.of("/")))
          .forEach(disk -> disks.computeIfAbsent(disk, any -> new TreeSet<>()).add(name));
    }
    return disks;
  }

  /** Returns a file that the node's own backup holds, and that goes when the stack is removed. */
  public Path stateFile(String name, String file) {
    StackNames.check(name);
    return store.state(name).resolve(file);
  }

  /** Tells whether an unfinished operation is undone by that backup. */
  public boolean needsBackup(String name, String id) {
    return store.unlessGone(name, () -> store.journal(name).state().needs(id)).orElse(false);
  }

  /** Returns the plan of the version that is about to be applied, if there is one. */
  public Optional<DataPlan> nextPlan(String name) {
    Journal journal = store.journal(name);
    return Optional.of(journal.state().operation().version())
        .filter(it -> it != 0)
        .map(
            it ->
                planAfter(
                    name,
                    store.folder(name, journal).path(),
                    applied.placed(name, it),
                    LinkedFolders.NONE));
  }

  /** Returns the plan that a stack will have with a model and these links. */
  public DataPlan planAfter(String name, Path home, Yaml.Fields run, LinkedFolders restored) {
    return applied.plans().after(name, home, run, restored);
  }

  /** Returns the files of the version that is about to be applied, if there is one. */
  public Optional<StackFiles> nextFiles(String name) {
    return Optional.of(store.journal(name).state().operation().version())
        .filter(it -> it != 0)
        .map(store.versions(name)::files);
  }

  /** Returns what a stack's containers were last made of. */
  public Yaml.Fields lastRun(String name) {
    return store.lastRun(name);
  }

  /** Tells whether a folder exists on a mounted disk other than the system's. */
  public static boolean isOnOtherDisk(Path folder) {
    return Files.exists(folder) && Disks.disk(Disks.real(folder), Mounted.all()).isPresent();
  }

  /**
   * Makes a stack that this node keeps fit to be restored: on a new box it needs no disk of the old
   * one, and an adopted stack gets its lost folder back.
   */
  public void prepareRestore(String name, StackFiles files) throws IOException {
    if (awaitsData(name)) {
      applied.disks().forget(name);
    }
    Journal journal = store.journal(name);
    Optional<Path> folder = journal.adopted();
    if (folder.isPresent() && HostFiles.isAbsent(folder.get().resolve(journal.file()))) {
      holds.requireDisks(name);
      HostWrites.createFolder(engine, folder.get());
      writeAdopted(name, files);
    }
  }

  /** Makes a folder that has just got a backup's files and owners usable for the agent. */
  public void folderRestored(String name, FolderOwner before, StackFiles files, Yaml.Fields run)
      throws IOException {
    DeclaredMounts mounts = new DeclaredMounts(run);
    if (store.journal(name).adopted().isEmpty()) {
      before.takeBack(engine, files.content().keySet(), mounts.writable());
    }
    StackFiles own = files.only(mounts.appFiles(before.folder()).negate());
    before.allow(engine, FolderOwner.of(store.work()).user(), own.content().keySet());
    if (!Files.isWritable(before.folder())) {
      writeBack(name, own);
    }
  }

  /** Writes the files of an adopted stack, whose folder may be root's; does nothing for others. */
  public void writeAdopted(String name, StackFiles files) throws IOException {
    Optional<Path> folder = store.exists(name) ? store.journal(name).adopted() : Optional.empty();
    if (folder.isPresent() && !files.content().isEmpty()) {
      writeAsRoot(name, folder.get(), files);
    }
  }

  /** Writes a version's files for a rollback, also where the agent's unit may only read. */
  public void writeBack(String name, StackFiles files) {
    Journal journal = store.journal(name);
    StackFolder folder = store.folder(name, journal);
    try {
      folder.write(files);
    } catch (StackException e) {
      if (journal.adopted().isEmpty() || Files.isWritable(folder.path())) {
        throw e;
      }
      TreeMap<String, byte[]> changed = new TreeMap<>(files.content());
      changed
          .entrySet()
          .removeIf(it -> Arrays.equals(it.getValue(), folder.read(it.getKey()).orElse(null)));
      try {
        writeAdopted(name, new StackFiles(changed));
      } catch (IOException asRoot) {
        throw StackStore.failed(Message.of("action-write"), folder.path(), asRoot);
      }
    }
  }

  /** Ends the merging of files in its folder, if a version that comes back merged none. */
  public void dropProjectFile(String name, int version) {
    Journal journal = store.journal(name);
    Path file = store.folder(name, journal).path().resolve(ProjectFile.NAME);
    if (!Files.exists(file)
        || store.versions(name).files(version).read(ProjectFile.NAME).isPresent()) {
      return;
    }
    try {
      Files.delete(file);
    } catch (IOException e) {
      // In an adopted folder that is root's, a file can only be replaced.
      String alone = ProjectFile.alone(journal.file()).text();
      writeBack(name, StackFiles.NONE.with(ProjectFile.NAME, alone));
    }
  }

  /** Adds files to the folder of a project that is being adopted, and replaces none. */
  void add(String name, Path folder, StackFiles files) {
    StackFolder theirs = new StackFolder(folder);
    for (Map.Entry<String, byte[]> file : files.content().entrySet()) {
      if (theirs
          .read(file.getKey())
          .filter(it -> !Arrays.equals(it, file.getValue()))
          .isPresent()) {
        throw new StackException(
            Code.EXISTS, Message.of("adopt-file-exists", name, folder.resolve(file.getKey())));
      }
    }
    if (files.content().isEmpty() || Files.isWritable(folder)) {
      theirs.write(files);
      return;
    }
    try {
      writeAsRoot(name, folder, files);
    } catch (IOException e) {
      throw StackStore.failed(Message.of("action-write"), folder, e);
    }
  }

  private void writeAsRoot(String name, Path folder, StackFiles files) throws IOException {
    StackFolder staging = store.staging(name);
    try {
      // As open as an adopted folder may be, so that the files get the modes for such a one.
      Files.setPosixFilePermissions(staging.path(), PosixFilePermissions.fromString("rwx--x--x"));
      staging.write(files);
      HostWrites.copy(engine, staging.path().toAbsolutePath(), files.content().keySet(), folder);
    } finally {
      staging.delete();
    }
  }
}
