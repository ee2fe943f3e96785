package community.cloudy.containers.stacks;

import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.Mappers;
import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.base.SafeFile;
import community.cloudy.base.state.StateFile;
import community.cloudy.base.state.WatchedFolder;
import community.cloudy.containers.FileTrouble;
import community.cloudy.containers.access.AccessStore;
import community.cloudy.containers.policy.Exceptions;
import community.cloudy.containers.policy.PolicyException;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.policy.YamlWriter;
import community.cloudy.containers.tenants.Tenancy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What the agent keeps of each stack, apart from the folders that people and containers write:
 * {@code .state/<name>/} with {@code stack.json}, {@code exceptions}, {@code versions/}, {@code
 * staging/}, {@code run.yaml}, which Compose was given last, and {@code disks}, where it mounts
 * any.
 */
public final class StackStore {

  public static final String RECORD = "stack.json";
  static final String WORK = ".work";
  public static final int MAX_RECORD = 1 << 20;
  private static final int MAX_BYTES = 64 * 1024;

  private final Path root;
  private final AccessStore access;
  private final AtomicReference<Tenancy> tenancy = new AtomicReference<>();
  private final StackHooks hooks = new StackHooks(this);

  /** Records that the disk did not take, and that were safe to go on without. */
  private final Map<String, Journal> unsaved = new HashMap<>();

  private volatile Optional<UpdateBackups> backups = Optional.empty();

  public StackStore(Path root) {
    this.root = root;
    try {
      SafeFile.createFolder(root.resolve(".state"));
      if (!Files.exists(noVariables())) {
        SafeFile.write(noVariables(), new byte[0], "rw-------");
      }
    } catch (IOException e) {
      throw failed(Message.of("action-write"), root, e);
    }
    access = new AccessStore(root.resolve(".state/.access"), new DeclaredSites(this));
  }

  public AccessStore access() {
    return access;
  }

  public Tenancy tenancy() {
    // Read at first use, so that a node whose file is damaged can still be restored.
    return tenancy.updateAndGet(
        it -> it == null ? new Tenancy(root.resolve(".state/.tenants.json")) : it);
  }

  public StackHooks hooks() {
    return hooks;
  }

  public Optional<UpdateBackups> backups() {
    return backups;
  }

  public void backups(UpdateBackups these) {
    backups = Optional.of(these);
  }

  public Path root() {
    return root;
  }

  /** Returns an empty file of variables: what is executed has none left. */
  public Path noVariables() {
    return root.resolve(".state").resolve("no.env");
  }

  /** Returns the folder of a stack of ours. */
  public StackFolder folder(String name) {
    return new StackFolder(root.resolve(name));
  }

  /** Returns the folder of a stack of ours, which is made if it is not there. */
  public Path home(String name) {
    try {
      SafeFile.createFolder(root.resolve(name));
      return root.resolve(name);
    } catch (IOException e) {
      throw failed(Message.of("action-write"), root.resolve(name), e);
    }
  }

  /** Removes the folder that {@link #home} made, if nothing came into it. */
  public void removeEmptyHome(String name) {
    try {
      Files.deleteIfExists(root.resolve(name));
    } catch (DirectoryNotEmptyException e) {
      // It is somebody's.
      return;
    } catch (IOException e) {
      throw failed(Message.of("action-delete"), root.resolve(name), e);
    }
  }

  /** Returns a folder for what is on the way, on the disk where stacks are. */
  public Path work() {
    Path work = root.toAbsolutePath().resolve(".state").resolve(WORK);
    try {
      SafeFile.createFolder(work);
      return work;
    } catch (IOException e) {
      throw failed(Message.of("action-write"), work, e);
    }
  }

  /** Forgets a stack; its folder stays. */
  public synchronized void forget(String name) {
    unsaved.remove(name);
    Path journal = state(name).resolve(RECORD);
    try {
      // First, so that whoever misses one of its other files finds that the stack is gone.
      WatchedFolder.delete(
          state(name),
          () -> {
            Files.deleteIfExists(journal);
            new StackFolder(state(name)).delete();
          });
    } catch (IOException e) {
      throw failed(Message.of("action-delete"), journal, e);
    }
  }

  /** Reads of a stack without its lock; empty if it is gone, or goes meanwhile. */
  public <T> Optional<T> unlessGone(String name, Supplier<T> reading) {
    try {
      return Optional.of(reading.get());
    } catch (StackException e) {
      if (exists(name)) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /** Reads of one stack among all; empty if it is gone or damaged, which is an issue of its own. */
  public static <T> Optional<T> ifReadable(Supplier<T> reading) {
    try {
      return Optional.of(reading.get());
    } catch (StackException | PolicyException e) {
      return Optional.empty();
    }
  }

  /** Returns where a stack's files are: an adopted one's are elsewhere. */
  StackFolder folder(String name, Journal journal) {
    return journal.adopted().map(StackFolder::new).orElseGet(() -> folder(name));
  }

  public Path state(String name) {
    return state(root, name);
  }

  public static Path state(Path root, String name) {
    return root.resolve(".state").resolve(name);
  }

  Versions versions(String name) {
    return new Versions(state(name).resolve("versions"));
  }

  /** Returns the file that Compose is given. */
  public Path run(String name) {
    return state(name).resolve("run.yaml");
  }

  /** Returns the same without what services wait for. */
  public Path making(String name) {
    return state(name).resolve("make.yaml");
  }

  /** Returns the file that says of what the containers were made. */
  public Path made(String name) {
    return state(name).resolve("made");
  }

  /** Returns the file that says on which disks the folders are that it mounts. */
  public Path disks(String name) {
    return state(name).resolve("disks");
  }

  /** Returns what Compose was given last; an object of nothing if nothing was. */
  public Yaml.Fields lastRun(String name) {
    try {
      return Files.exists(run(name))
          ? Deployment.model(
              new String(SafeFile.read(run(name), Versions.MAX_RUN), StandardCharsets.UTF_8))
          : new Yaml.Fields(0, Map.of());
    } catch (IOException e) {
      throw failed(Message.of("action-read"), run(name), e);
    }
  }

  public void writeRun(String name, Yaml.Fields run) {
    try {
      StackFolder.write(run(name), bytes(run), "rw-------");
      StackFolder.write(making(name), bytes(Deployment.withoutWaiting(run)), "rw-------");
    } catch (IOException e) {
      throw failed(Message.of("action-write"), run(name), e);
    }
  }

  private static byte[] bytes(Yaml.Fields run) {
    return YamlWriter.write(run).getBytes(StandardCharsets.UTF_8);
  }

  /** Returns an empty folder that nobody else can write. */
  public StackFolder staging(String name) {
    StackFolder staging = new StackFolder(state(name).resolve("staging"));
    staging.delete();
    try {
      SafeFile.createFolder(staging.path());
    } catch (IOException e) {
      throw failed(Message.of("action-write"), staging.path(), e);
    }
    return staging;
  }

  public boolean exists(String name) {
    return exists(root, name);
  }

  private static boolean exists(Path root, String name) {
    Path file = state(root, name).resolve(RECORD);
    return Files.exists(file) || WatchedFolder.expects(file);
  }

  public List<String> names() {
    return names(root);
  }

  public static List<String> names(Path root) {
    try (Stream<Path> entries = Files.list(root.resolve(".state"))) {
      return entries
          .map(entry -> entry.getFileName().toString())
          .filter(name -> exists(root, name))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw failed(Message.of("action-read"), root, e);
    }
  }

  synchronized Journal journal(String name) {
    Journal remembered = unsaved.get(name);
    if (remembered != null) {
      return remembered;
    }
    Path file = state(name).resolve(RECORD);
    try {
      Map.Entry<Journal, ObjectNode> stored =
          StateFile.object(file, MAX_RECORD)
              .readExisting(
                  json -> Map.entry(Mappers.LENIENT.treeToValue(json, Journal.class), json));
      return new LegacyMarkers(this, name).read(stored.getKey(), stored.getValue());
    } catch (IOException e) {
      throw failed(Message.of("action-read"), file, e);
    }
  }

  synchronized void write(String name, Journal journal) {
    Path file = state(name).resolve(RECORD);
    try {
      SafeFile.createFolder(state(name));
      ObjectNode json = Mappers.LENIENT.valueToTree(journal);
      StateFile<ObjectNode> stored = StateFile.object(file, MAX_RECORD);
      try {
        stored.write(json);
      } catch (IOException e) {
        // A full disk must not fail what changes nothing.
        if (!stored.get().toString().equals(json.toString())) {
          throw e;
        }
      }
      unsaved.remove(name);
      new LegacyMarkers(this, name).delete();
    } catch (IOException e) {
      throw failed(Message.of("action-write"), file, e);
    }
  }

  /** Changes a journal. Unless that is {@code required}, a disk that fails leaves it in memory. */
  synchronized void change(String name, boolean required, UnaryOperator<Journal> change) {
    Journal before = journal(name);
    Journal after = change.apply(before);
    try {
      if (!after.equals(before) || unsaved.containsKey(name)) {
        write(name, after);
      }
    } catch (StackException e) {
      if (required) {
        throw e;
      }
      unsaved.put(name, after);
    }
  }

  /** Tries again to write a record that the disk did not take. */
  public synchronized void flush(String name) {
    if (unsaved.containsKey(name)) {
      change(name, false, UnaryOperator.identity());
    }
  }

  /** Returns what a stack was allowed, and all are. */
  public Exceptions allowed(String name) {
    return tenancy().owner(name).isPresent()
        ? Exceptions.NONE
        : exceptions(name).and(exceptions(StackNames.ALL));
  }

  public Exceptions exceptions(String name) {
    Path file = state(name).resolve("exceptions");
    if (!Files.exists(file)) {
      return Exceptions.NONE;
    }
    try {
      return Exceptions.parse(StateFile.text(file, MAX_BYTES).read());
    } catch (IOException | IllegalArgumentException e) {
      throw failed(Message.of("action-read"), file, e);
    }
  }

  public void write(String name, Exceptions exceptions) {
    tenancy().requireOwn(name);
    Path file = state(name).resolve("exceptions");
    try {
      SafeFile.createFolder(state(name));
      StateFile.text(file, MAX_BYTES).write(exceptions.format());
    } catch (IOException e) {
      throw failed(Message.of("action-write"), file, e);
    }
  }

  /** Forgets a stack; a folder of ours that is to be kept moves to {@code .removed/}. */
  public void remove(String name, boolean keepFolder, Instant now) {
    Path folder = root.resolve(name);
    try {
      if (keepFolder && Files.exists(folder)) {
        Path removed = root.resolve(".removed");
        SafeFile.createFolder(removed);
        Files.move(
            folder,
            removed.resolve(name + "-" + now.toEpochMilli()),
            StandardCopyOption.ATOMIC_MOVE);
      }
    } catch (IOException e) {
      throw failed(Message.of("action-move"), folder, e);
    }
    new StackFolder(folder).delete();
    forget(name);
  }

  public static StackException failed(Message verb, Path path, Exception e) {
    return new StackException(
        Code.STORAGE, Message.of("part-file-failed", verb, path, FileTrouble.message(e)), e);
  }
}
