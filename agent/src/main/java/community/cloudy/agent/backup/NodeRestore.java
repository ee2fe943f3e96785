package community.cloudy.agent.backup;

import community.cloudy.agent.identity.StateException;
import community.cloudy.agent.identity.StateFolder;
import community.cloudy.agent.plugins.Plugins;
import community.cloudy.agent.state.Inventory;
import community.cloudy.agent.state.StateCheck;
import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.base.state.ClosedFiles;
import community.cloudy.base.state.StateEntry;
import community.cloudy.containers.FileTrouble;
import community.cloudy.containers.backup.Schedules;
import community.cloudy.containers.stacks.StackStorage;
import community.cloudy.services.spi.workload.Workloads;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * Makes this box the node of a backup. All of it is read, checked and written beside first; what
 * was here is then moved aside, never deleted.
 */
public final class NodeRestore {
  private static final int MOST_NAMED = 20;

  private final Path file;
  private final Path config;
  private final Path state;
  private final ReplacedFolder configFolder;
  private final ReplacedFolder stateFolder;
  private final List<Path> aside = new ArrayList<>();
  private final List<Message> notes = new ArrayList<>();
  private final List<String> awaiting = new ArrayList<>();
  private Unpacked unpacked;

  /**
   * Prepares.
   *
   * @param file the backup
   * @param config where the main configuration file will be
   * @param state where the state will be
   */
  public NodeRestore(Path file, Path config, Path state) {
    this.file = file;
    this.config = config.toAbsolutePath().normalize();
    this.state = state.toAbsolutePath().normalize();
    configFolder = new ReplacedFolder(this.config.resolveSibling(""));
    stateFolder = new ReplacedFolder(this.state);
    unpacked = new Unpacked(configFolder.staged(), stateFolder.staged());
  }

  /**
   * Reads and checks all of it, and writes it beside; an agent may run here meanwhile.
   *
   * @return what it is a backup of
   * @throws IOException if it cannot be used, or there is no room
   */
  public Saved read() throws IOException {
    Saved saved = Unpacked.head(file);
    checkPlaces(saved);
    discard();
    Path parent = Files.createDirectories(newState().resolveSibling(""));
    unpacked = new Unpacked(newConfig(), newState());
    unpacked.unpack(file, Files.getFileStore(parent).getUsableSpace());
    createMainConfig();
    prepare(newState());
    return saved;
  }

  private static void prepare(Path state) throws IOException {
    StackStorage.dropOperations(state.resolve("stacks"));
    Path schedules = state.resolve(Schedules.FILE);
    if (Files.exists(schedules)) {
      Schedules.countFrom(schedules, Instant.now());
    }
  }

  /**
   * Does what {@link #read} does with a plain tar in {@code folder}, checks the node's key, and
   * deletes the folder.
   */
  static void test(InputStream tar, Path folder, List<StateEntry> entries) throws IOException {
    SafeFile.deleteTree(folder);
    SafeFile.createFolder(folder);
    try {
      Path state = folder.resolve(Saved.STATE);
      new Unpacked(folder.resolve(Saved.CONFIG), state)
          .unpackForTest(tar, Files.getFileStore(folder).getUsableSpace() / 2);
      prepare(state);
      Inventory inventory = new Inventory(state, entries);
      for (Path name : new StateCheck(inventory).damaged()) {
        NodeBackup.requireRepairable(inventory, name);
      }
    } finally {
      ClosedFiles.reopen(folder);
      SafeFile.deleteTree(folder);
    }
  }

  /**
   * A node can run on {@code conf.d} alone, but the commands that restore it name the main file.
   */
  private void createMainConfig() throws IOException {
    Path main = newConfig().resolve(config.getFileName());
    Path name = Path.of(Saved.CONFIG).resolve(config.getFileName());
    if (Files.notExists(main, LinkOption.NOFOLLOW_LINKS)
        && unpacked.skipped().keySet().stream().noneMatch(name::startsWith)) {
      Files.createDirectories(newConfig());
      Files.setPosixFilePermissions(
          Files.createFile(main), PosixFilePermissions.fromString("rw-r--r--"));
    }
  }

  /** Returns where the folder of the configuration lies that was read. */
  public Path newConfig() {
    return configFolder.staged();
  }

  /** Returns where the state lies that was read. */
  public Path newState() {
    return stateFolder.staged();
  }

  /** Forgets what was read. */
  public void discard() throws IOException {
    SafeFile.deleteTree(newConfig());
    SafeFile.deleteTree(newState());
  }

  /**
   * Makes this box what was read.
   *
   * @throws IOException if an agent runs here or the disk fails; nothing has changed
   */
  public void place(Saved saved) throws IOException {
    try (StateFolder held = StateFolder.open(state)) {
      exchange(held, saved);
    } catch (StateException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private void exchange(StateFolder held, Saved saved) throws IOException {
    List<Path> workloads = retireWorkloads();
    Optional<Path> replaced;
    try {
      replaced = stateFolder.replace();
      replaced.ifPresent(aside::add);
      // Of a linked configuration folder, earlier releases saved only the link.
      if (!unpacked.skipped().containsKey(Path.of(Saved.CONFIG))) {
        configFolder.replace().ifPresent(aside::add);
      }
    } catch (IOException e) {
      configFolder.undo();
      stateFolder.undo();
      aside.clear();
      throw e;
    }
    // If the power went in the middle of an earlier restore, the data are in what it moved aside.
    List<Path> older = stateFolder.older();
    StackFolders stacks = new StackFolders(held.path());
    Inventory inventory = Inventory.of(saved.state(), Plugins.load(Optional.empty()));
    for (Path path :
        Stream.concat(inventory.keptByRestore().stream(), workloads.stream()).toList()) {
      older.forEach(before -> keep(before.resolve(state.relativize(path)), path));
    }
    List<String> restored = new ArrayList<>(stacks.names());
    if (replaced.isPresent()) {
      restored.removeAll(keepNewerStacks(replaced.get()));
    }
    for (String stack : restored) {
      keepData(stacks, stack, older);
    }
    StateCheck check = new StateCheck(inventory);
    SortedMap<Path, StateEntry> files = check.files();
    check
        .damaged(files)
        .forEach(name -> notes.add(Message.of("node-backup-had-damage", name, check.remedy(name))));
    older.stream().findFirst().ifPresent(before -> noteOlderAccess(files.keySet(), before));
    noteSkipped();
    unpacked
        .unknownOwners()
        .forEach((who, name) -> notes.add(Message.of("node-backup-owner-unknown", who, at(name))));
  }

  /** Modules' programs outlive the agent, and would go on with the files that are moved aside. */
  private List<Path> retireWorkloads() throws IOException {
    Path services = state.resolve("services");
    if (!Files.isDirectory(services)) {
      return List.of();
    }
    List<Path> folders = StackFolders.list(services).stream().map(it -> it.resolve("run")).toList();
    for (Path folder : folders) {
      Workloads.retire(folder);
    }
    return folders;
  }

  private List<String> keepNewerStacks(Path before) throws IOException {
    NewerStacks newer = new NewerStacks(before, state);
    List<String> names = newer.names();
    for (String stack : names) {
      Path name = Path.of("stacks", stack);
      moveBack(before.resolve(name), state.resolve(name), () -> notes.add(newer.keep(stack)));
    }
    return names;
  }

  private void noteOlderAccess(Set<Path> files, Path before) {
    List<String> changed =
        files.stream()
            .filter(it -> Inventory.grantsAccess(it) && !isSame(it, before))
            .map(Path::toString)
            .limit(MOST_NAMED)
            .toList();
    if (!changed.isEmpty() && isSame(Path.of("identity/node.key"), before)) {
      notes.add(Message.of("node-backup-older-access", String.join(", ", changed)));
    }
  }

  private boolean isSame(Path name, Path before) {
    try {
      return Files.mismatch(state.resolve(name), before.resolve(name)) < 0;
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns what the owner must know of a restore that succeeded. */
  public List<Message> notes() {
    return List.copyOf(notes);
  }

  /** Returns where the folders are now that were here. */
  public List<Path> aside() {
    return List.copyOf(aside);
  }

  private void checkPlaces(Saved saved) throws IOException {
    if (!saved.config().equals(config)) {
      throw new IOException(
          "the backed-up node has its configuration in %1$s. Use --config %1$s"
              .formatted(saved.config()));
    }
    if (!saved.state().equals(state)) {
      throw new IOException(
          "the backed-up node has its state in %1$s. Use --data %1$s".formatted(saved.state()));
    }
  }

  /** What no backup holds stays where it is: it may be large, and be the only one. */
  private void keep(Path old, Path path) {
    if (Files.exists(old, LinkOption.NOFOLLOW_LINKS)
        && Files.isDirectory(path.resolveSibling(""))
        && !Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
      moveBack(old, path, () -> Files.move(old, path, StandardCopyOption.ATOMIC_MOVE));
    }
  }

  /** The box is the node by now, so what cannot be moved, such as a mount point, is only named. */
  private void moveBack(Path old, Path path, SafeFile.Step move) {
    try {
      move.run();
    } catch (IOException e) {
      notes.add(Message.of("node-backup-not-moved-back", old, path, FileTrouble.clauseMessage(e)));
    }
  }

  /** A stack that started without its data would fill its folder as a new installation. */
  private void keepData(StackFolders stacks, String stack, List<Path> older) throws IOException {
    for (Path one : older) {
      StackFolders before = new StackFolders(one);
      if (before.hasData(stack)) {
        Path old = before.root().resolve(stack);
        moveBack(
            old,
            stacks.root().resolve(stack),
            () -> {
              if (stacks.takeBack(stack, before)) {
                notes.add(Message.of("node-backup-data-kept", stack, old));
              }
            });
        break;
      }
    }
    if (unpacked.withData().contains(stack) && !stacks.hasData(stack)) {
      StackStorage.awaitData(stacks.root(), stack, false);
      awaiting.add(stack);
    }
  }

  /** Returns the stacks that do not start until their own backup is restored. */
  public List<String> awaiting() {
    return List.copyOf(awaiting);
  }

  /** A link that this box had in the same place is kept; the others are named. */
  private void noteSkipped() {
    List<Path> olderConfig = configFolder.older();
    List<Path> olderState = stateFolder.older();
    List<Message> missing = new ArrayList<>();
    for (Map.Entry<Path, String> skipped : unpacked.skipped().entrySet()) {
      Path name = skipped.getKey();
      Path path = at(name);
      (name.startsWith(Saved.CONFIG) ? olderConfig : olderState)
          .stream()
              .limit(1)
              .map(before -> before.resolve(name.getName(0).relativize(name)))
              .filter(Files::isSymbolicLink)
              .forEach(link -> keep(link, path));
      if (skipped.getValue().isEmpty()) {
        missing.add(Message.of("node-backup-name-skipped", path));
      } else if (!Files.isSymbolicLink(path)) {
        missing.add(Message.of("node-backup-link-skipped", path, skipped.getValue()));
      }
    }
    missing.stream().limit(MOST_NAMED).forEach(notes::add);
    int more = missing.size() + unpacked.moreSkipped() - MOST_NAMED;
    if (more > 0) {
      notes.add(Message.of("node-backup-more-notes", more));
    }
  }

  /** Returns where an entry of the backup belongs. */
  private Path at(Path name) {
    return (name.startsWith(Saved.CONFIG) ? config.resolveSibling("") : state)
        .resolve(name.getName(0).relativize(name));
  }
}
