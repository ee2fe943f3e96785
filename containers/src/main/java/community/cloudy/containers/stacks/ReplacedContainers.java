package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.FileTrouble;
import community.cloudy.containers.Progress;
import community.cloudy.containers.data.WritableLayer;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.ContainerState;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineException;
import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps what containers wrote outside their mounts when they go, as a tar for each. */
final class ReplacedContainers {
  private static final Logger log = LoggerFactory.getLogger(ReplacedContainers.class);
  private static final String FOLDER = ".replaced";
  private static final Duration KEPT = Duration.ofDays(30);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);

  /** What a large tar leaves free, so that it does not stop the other apps. */
  private static final long KEEP_FREE = 256L << 20;

  private static final long SMALL = 16L << 20;

  private ReplacedContainers() {}

  /** Saves the layers of stopped containers, all or none, says where, and returns the tars. */
  static List<Path> save(
      StackStore store, String stack, Map<String, WritableLayer> layers, Progress progress) {
    Path folder = store.root().resolve(FOLDER).resolve(stack);
    String time = TIME.format(Instant.now());
    List<Path> written = new ArrayList<>();
    try {
      // A tenant's lie outside their quota.
      List<Path> earlier = store.tenancy().owner(stack).isPresent() ? tars(folder) : List.of();
      for (Map.Entry<String, WritableLayer> it : layers.entrySet()) {
        Path tar = folder.resolve(time + "_" + it.getKey() + ".tar");
        written.add(tar);
        write(it.getValue(), tar);
      }
      SafeFile.sync(folder);
      Set<String> needed = noted(store, stack).read();
      earlier.stream().filter(it -> !needed.contains("" + it)).forEach(ReplacedContainers::delete);
    } catch (IOException e) {
      written.forEach(ReplacedContainers::delete);
      throw new StackException(
          Code.STORAGE,
          Message.of("container-files-not-kept", stack, FileTrouble.message(e), stack),
          e);
    }
    progress.note(Message.of("container-files-kept", KEPT.toDays(), folder).toString());
    return written;
  }

  /** Notes the tars from before a change; with none, forgets those of an earlier change. */
  static void noteForUndo(StackStore store, String stack, List<Path> tars) {
    if (tars.isEmpty() || noted(store, stack).read().isEmpty()) {
      noted(store, stack).write(tars.stream().map(Path::toString).collect(Collectors.toSet()));
    }
  }

  /** Unpacks them into the containers that an undo has made. A failure must not keep them down. */
  static void undo(StackStore store, Engine engine, String stack) {
    for (String tar : noted(store, stack).read()) {
      for (Container container : new Projects(engine).containers(stack)) {
        if (container.state() == ContainerState.CREATED
            && tar.endsWith("Z_" + container.instance() + ".tar")) {
          try (InputStream in = Files.newInputStream(Path.of(tar))) {
            engine.containers().copyIn(container.id(), in);
          } catch (IOException | EngineException e) {
            log.warn("files of a container not put back path={} reason={}", tar, e.getMessage());
          }
        }
      }
    }
    noteForUndo(store, stack, List.of());
  }

  private static LineFile noted(StackStore store, String stack) {
    return new LineFile(store.state(stack).resolve("layers.replaced"));
  }

  static void write(WritableLayer layer, Path tar) throws IOException {
    SafeFile.createFolder(tar.resolveSibling(""));
    SafeFile.write(tar, new byte[0], "rw-------");
    try (FileOutputStream file = new SparingStream(tar)) {
      OutputStream out = new BufferedOutputStream(file, 1 << 20);
      layer.write(out);
      out.flush();
      file.getFD().sync();
    }
  }

  static void deleteExpired(StackStore store) {
    long oldest = Instant.now().minus(KEPT).toEpochMilli();
    try {
      tars(store.root().resolve(FOLDER)).stream()
          .filter(it -> it.toFile().lastModified() < oldest)
          .forEach(ReplacedContainers::delete);
    } catch (IOException e) {
      log.warn("files of replaced containers not listed reason={}", e.getMessage());
    }
  }

  private static List<Path> tars(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> all = Files.walk(folder, 2)) {
      return all.filter(it -> it.toString().endsWith(".tar")).toList();
    } catch (UncheckedIOException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private static void delete(Path tar) {
    try {
      Files.deleteIfExists(tar);
    } catch (IOException e) {
      log.warn("files of a replaced container not deleted path={} reason={}", tar, e.getMessage());
    }
  }

  /** Fails before it fills the disk. */
  private static final class SparingStream extends FileOutputStream {
    private final Path path;
    private long size;

    SparingStream(Path path) throws IOException {
      super(path.toFile());
      this.path = path;
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
      size += length;
      if (size > SMALL && path.toFile().getUsableSpace() < KEEP_FREE) {
        throw new IOException("No space left on device");
      }
      super.write(bytes, from, length);
    }
  }
}
