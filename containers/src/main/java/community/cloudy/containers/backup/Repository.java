package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.Progress;
import community.cloudy.containers.backup.repository.Claim;
import community.cloudy.containers.backup.repository.LostBlobs;
import community.cloudy.containers.backup.repository.Packs;
import community.cloudy.containers.backup.repository.Restic;
import community.cloudy.containers.data.Carrier;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.data.Script;
import community.cloudy.containers.data.Tools;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.process.Command;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node's restic repository of backups, and what lies beside it. Data are read and written as
 * root in a {@link Carrier}; all else the agent does itself, whose group has the files. Nobody else
 * uses it. Thread-safe.
 */
final class Repository {
  private static final Logger LOG = LoggerFactory.getLogger(Repository.class);

  // Where a carrier sees it, and the file of its password.
  private static final String STORE = "/store";
  static final String WORK = STORE + "/work";
  private static final String KEY = "/store-key";

  private static final Duration BETWEEN_TIDYING = Duration.ofHours(20);

  /** How many files one command line names; the next backup takes the rest. */
  private static final int MAX_SHARED = 500;

  private final Path folder;
  private final Keeping keeping;
  private final InstantSource clock;
  private final Restic restic;
  private final Notes notes;

  /** Many may save and read at once; who tidies up is alone. */
  private final ReentrantReadWriteLock use = new ReentrantReadWriteLock();

  /** Snapshots that are being read, by how many, and those of them that are to go after that. */
  private final Map<String, Integer> open = new HashMap<>();

  private final Set<String> leaving = ConcurrentHashMap.newKeySet();

  private final Set<String> halfMade;
  private final String mine = Long.toHexString(System.nanoTime());
  private final KnownFolders knownFolders = new KnownFolders();
  private Instant tidied = Instant.MIN;

  /** Something that reads or writes. */
  @FunctionalInterface
  interface Work<T> {
    /** Does it. */
    T run() throws IOException;
  }

  /** Looks after the one in {@code folder}, which need not exist. */
  Repository(Path folder, Keeping keeping, InstantSource clock) {
    this.folder = folder.toAbsolutePath();
    this.keeping = keeping;
    this.clock = clock;
    restic =
        new Restic(
            keeping.restic(),
            this.folder.resolve("restic"),
            keeping.key().toAbsolutePath(),
            work());
    notes = new Notes(this.folder.resolve("notes"), restic);
    halfMade = begun();
  }

  private Set<String> begun() {
    try {
      return notes.begun();
    } catch (IOException e) {
      LOG.warn("Could not check for incomplete backups: {}", e.getMessage());
      return Set.of();
    }
  }

  private Path work() {
    return folder.resolve("work");
  }

  Restic restic() {
    return restic;
  }

  Notes notes() {
    return notes;
  }

  Scrub scrub() {
    return new Scrub(this, restic, clock);
  }

  KnownFolders knownFolders() {
    return knownFolders;
  }

  boolean isHeldByThisThread() {
    return use.getReadHoldCount() > 0;
  }

  /** Returns another one that is kept in the same way. */
  Repository in(Path other) {
    return new Repository(other, keeping, clock);
  }

  /** Tells whether there is one. */
  boolean isThere() {
    return Files.exists(restic.repository().resolve("config"));
  }

  /** Tells whether new backups go there. */
  boolean isWanted() {
    return keeping
        .form()
        .map(form -> form == Form.REPOSITORY)
        .orElseGet(() -> Files.isExecutable(keeping.restic()));
  }

  /** Tells whether another form does as well, if there can be none. */
  boolean isOptional() {
    return keeping.form().isEmpty() && !isThere();
  }

  /** Returns what lets a carrier use it. */
  Tools tools() {
    return restic
        .runner()
        .tools(
            Map.of(STORE, folder, KEY, restic.key()),
            Restic.variables(STORE + "/restic", KEY),
            WORK);
  }

  /**
   * Makes it, if it is not there.
   *
   * @param pipes a folder of the agent's own, on a disk that the engine sees as well
   */
  synchronized void make(Engine engine, Path pipes) throws IOException {
    boolean isNew = !isThere();
    make(
        owner -> {
          try (Carrier carrier = Carrier.at(engine, List.<Place>of(), pipes, tools())) {
            String made = STORE + "/restic.new";
            carrier.run("rm", "--recursive", "--force", made);
            carrier.run(
                restic
                    .runner()
                    .inContainer("--quiet", "--repo", made, "init")
                    .toArray(String[]::new));
            carrier.run(Script.SHARE_REPOSITORY.argv(owner, made));
          }
        });
    if (isNew) {
      LOG.info("backup repository created folder={}", restic.repository());
    }
  }

  /** Makes it in the same way beside an agent, for which this must be root. */
  synchronized void make() throws IOException {
    make(
        owner -> {
          Path made = folder.resolve("restic.new");
          SafeFile.deleteTree(made);
          String unused = restic.run("--quiet", "--repo", made.toString(), "init");
          Command.Result shared =
              Command.run(
                  List.of(Script.SHARE_REPOSITORY.argv(owner, made.toString())),
                  Map.of("PATH", "/usr/bin:/bin"),
                  work(),
                  Duration.ofMinutes(10),
                  4096);
          if (!shared.succeeded()) {
            throw new IOException(shared.errors().strip());
          }
        });
  }

  private void make(NewRepository.Root root) throws IOException {
    restic.checkProgram();
    for (Path one : List.of(folder, work(), folder.resolve("notes"))) {
      SafeFile.createFolder(one);
    }
    new NewRepository(restic).make(root);
  }

  /** Returns the snapshots; none if there is no repository. */
  List<Snapshot> all() throws IOException {
    return isThere()
        ? notes.all().stream().filter(it -> !leaving.contains(it.name())).toList()
        : List.of();
  }

  /** Returns the backup of that ID. */
  Optional<Snapshot> find(String id) throws IOException {
    return all().stream()
        .filter(it -> it.saved().filter(saved -> saved.id().equals(id)).isPresent())
        .findFirst();
  }

  /** Keeps a snapshot for who reads it, and all else as {@link #begin} does. */
  void hold(Snapshot snapshot) throws IOException {
    begin();
    synchronized (open) {
      open.put(snapshot.name(), open.getOrDefault(snapshot.name(), 0) + 1);
    }
  }

  /** Lets go of what the same thread holds. */
  void release(Snapshot snapshot) {
    end();
    synchronized (open) {
      String name = snapshot.name();
      int others = open.getOrDefault(name, 1) - 1;
      if (others > 0) {
        open.put(name, others);
        return;
      }
      open.remove(name);
      if (leaving.contains(name)) {
        forget(name);
      }
    }
  }

  private void forget(String name) {
    try {
      notes.remove(name);
      leaving.remove(name);
    } catch (IOException e) {
      LOG.warn("backup not removed snapshot={} reason={}", name, e.getMessage());
    }
  }

  /** Saves or reads; nobody tidies up meanwhile. */
  <T> T using(Work<T> work) throws IOException {
    begin();
    try {
      return work.run();
    } finally {
      end();
    }
  }

  /** Keeps all that is there until the same thread calls {@link #end}. */
  void begin() throws IOException {
    alone(this::unlock);
    use.readLock().lock();
  }

  /** Lets go of it. */
  void end() {
    use.readLock().unlock();
  }

  /** Returns by what a process beside the agent keeps all that is there. */
  Claim claim() {
    return new Claim(folder.resolve("claimed"));
  }

  interface Chore {
    void run() throws IOException;
  }

  /** Does something as soon as nobody uses the repository, and waits a minute for that. */
  void exclusively(Chore chore) throws IOException {
    try {
      if (use.writeLock().tryLock(1, TimeUnit.MINUTES)) {
        try {
          if (alone(this::unlock) && alone(chore)) {
            return;
          }
        } finally {
          use.writeLock().unlock();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw new BackupException(
        RefusedException.Code.UNAVAILABLE, Message.of("backup-maintenance-waits"));
  }

  /** Does something if nobody uses the repository; returns whether it was done. */
  private boolean alone(Chore chore) throws IOException {
    if (!use.writeLock().tryLock()) {
      return false;
    }
    try {
      if (claim().isHeld()) {
        return false;
      }
      chore.run();
      return true;
    } finally {
      use.writeLock().unlock();
    }
  }

  /** Removes the locks of a restic that was killed: its own way spares those that are new. */
  private void unlock() throws IOException {
    Path locks = restic.repository().resolve("locks");
    if (Files.isDirectory(locks)) {
      try (DirectoryStream<Path> left = Files.newDirectoryStream(locks)) {
        for (Path lock : left) {
          Files.deleteIfExists(lock);
        }
      }
    }
  }

  /** Removes what such a one was writing: restic never does, and it takes room for ever. */
  private void removeUnfinished() throws IOException {
    List<Path> left;
    try (Stream<Path> files = Files.walk(restic.repository())) {
      left = files.filter(it -> String.valueOf(it.getFileName()).contains("-tmp-")).toList();
    }
    for (Path file : left) {
      Files.deleteIfExists(file);
    }
  }

  /** Lets the agent read the file that an interrupted backup saved last, which only root may. */
  void shareLeftovers(Packs packs, Carrier carrier) {
    try {
      List<String> files =
          packs.unshared().stream()
              .limit(MAX_SHARED)
              .map(it -> STORE + "/" + folder.relativize(it))
              .toList();
      if (!files.isEmpty()) {
        carrier.run(
            Stream.concat(Stream.of("chmod", "0440"), files.stream()).toArray(String[]::new));
      }
    } catch (IOException e) {
      LOG.warn("Could not make the files of an interrupted backup readable: {}", e.getMessage());
    }
  }

  /** Forgets a backup, once nobody reads it any more; its room is free after {@link #tidy}. */
  void remove(Snapshot snapshot) throws IOException {
    mark();
    synchronized (open) {
      if (open.containsKey(snapshot.name())) {
        leaving.add(snapshot.name());
      } else {
        notes.remove(snapshot.name());
      }
    }
  }

  private Path freed() {
    return folder.resolve("freed");
  }

  /** Notes that there is something to tidy up. */
  void mark() throws IOException {
    if (!Files.exists(freed())) {
      Files.createFile(freed());
    }
  }

  /**
   * Frees the room of what was forgotten, or never became a backup. Does nothing if somebody uses
   * the repository: the next time does as well.
   *
   * @param now whether the room is needed, and not only once a day; then nothing is written anew
   */
  void tidy(boolean now) {
    boolean due = now || tidied.isBefore(clock.instant().minus(BETWEEN_TIDYING));
    if (!due || !isThere() || !Files.exists(freed())) {
      return;
    }
    try {
      boolean done =
          alone(
              () -> {
                unlock();
                removeUnfinished();
                mend();
                prune(now);
                tidied = clock.instant();
                if (!now) {
                  Files.deleteIfExists(freed());
                }
              });
      LOG.info("backup repository cleaned up done={}", done);
    } catch (IOException e) {
      LOG.warn("backup repository not cleaned up reason={}", e.getMessage());
    }
  }

  private void prune(boolean now) throws IOException {
    boolean lacks = !scrub().damage().incomplete().isEmpty();
    try {
      if (lacks) {
        SafeFile.write(spoilt(), new byte[0], "rw-------");
        LostBlobs.find(restic).declare(restic.repository().resolve("index"));
      }
      String unused =
          now || lacks
              ? restic.run("prune", "--max-repack-size", "0")
              : restic.run("prune", "--max-unused", "10%");
    } finally {
      if (lacks) {
        reindex();
      }
    }
  }

  /**
   * Reads what came onto the disk with a backup: it may have kept something else. What is no good
   * is removed, lest it take the place of a good one. The index still names what was in damaged
   * files until {@link #mend}.
   */
  void verify(Snapshot made, Packs packs, Progress progress) throws IOException {
    List<Path> damaged = packs.damaged(progress);
    if (!damaged.isEmpty()) {
      SafeFile.write(spoilt(), new byte[0], "rw-------");
      notes.remove(made.name());
      scrub().foundWhileWriting();
      for (Path file : damaged) {
        Files.deleteIfExists(file);
      }
      throw new BackupException(
          RefusedException.Code.DAMAGED,
          Message.of("backup-files-spoilt-by-disk", made.stack(), damaged.size()));
    }
  }

  Path aside() {
    return folder.resolve("damaged");
  }

  private Path spoilt() {
    return folder.resolve("spoilt");
  }

  /**
   * Has restic find out what there is, after the disk spoilt some of it: it would not store again
   * what it takes for stored. To be called before a backup.
   */
  void mend() throws IOException {
    if (!Files.exists(spoilt())) {
      return;
    }
    if (!alone(this::reindex)) {
      throw new IOException(
          "some backups are damaged, and cannot be repaired while others are being"
              + " read. Try again later");
    }
    LOG.warn("backup repository index rebuilt folder={}", restic.repository());
  }

  /** Has the index list the packs that are there. Nobody else may use the repository. */
  void reindex() throws IOException {
    knownFolders.forget();
    unlock();
    Files.deleteIfExists(Packs.pack(restic.repository(), LostBlobs.PLACEHOLDER));
    // Newer restics keep this name for "repair index".
    String unused = restic.run("rebuild-index");
    Files.deleteIfExists(spoilt());
    notes.retry();
  }

  /** Makes a folder for what is on the way; {@link #sweep} removes it after a crash. */
  Path room(String kind) throws IOException {
    Path room = work().resolve(mine + "-" + kind + "-" + Long.toHexString(System.nanoTime()));
    SafeFile.createFolder(room);
    return room;
  }

  /** Removes what a crash left: a second pass that did not end, and what was on the way. */
  void sweep(Engine engine) throws IOException {
    if (!isThere()) {
      return;
    }
    alone(this::unlock);
    notes.removeHalfMade(halfMade);
    try (DirectoryStream<Path> left = Files.newDirectoryStream(work())) {
      for (Path one : left) {
        if (!String.valueOf(one.getFileName()).startsWith(mine)) {
          delete(engine, one);
        }
      }
    }
  }

  /** Deletes what root may own. */
  private static void delete(Engine engine, Path path) throws IOException {
    if (Files.isDirectory(path)) {
      try (Carrier carrier =
          Carrier.at(engine, List.of(Place.folder("work", path.toAbsolutePath().toString())))) {
        carrier.empty(0);
      }
    }
    SafeFile.deleteTree(path);
  }
}
