package community.cloudy.base.state;

import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.Mappers;
import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.base.state.StateFormat.Conversion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes one file of the node's state: bounded, atomic, private, and never while it is
 * among the {@link ClosedFiles}. It holds no content. Only changes are serialised between threads.
 *
 * @param initial what holds while there is no file
 */
public record StateFile<T>(Path path, StateFormat<T> format, T initial, int maxBytes) {
  private static final Logger log = LoggerFactory.getLogger(StateFile.class);
  private static final Object CHANGING = new Object();
  private static final int USUAL_MAX = 1 << 20;

  /** Names a small record in JSON. */
  public static <T extends Record> StateFile<T> of(Path path, Class<T> type, T initial) {
    return new StateFile<>(path, StateFormat.json(Mappers.NON_NULL, type), initial, USUAL_MAX);
  }

  /** Names a JSON object that people can read, at first empty. */
  public static StateFile<ObjectNode> object(Path path, int maxBytes) {
    return new StateFile<>(
        path,
        StateFormat.indentedJson(Mappers.STRICT, ObjectNode.class),
        Mappers.STRICT.createObjectNode(),
        maxBytes);
  }

  /** Names a text, at first empty. */
  public static StateFile<String> text(Path path, int maxBytes) {
    return new StateFile<>(path, StateFormat.TEXT, "", maxBytes);
  }

  /** Tells whether it was ever written. A closed or required file was, even if it is gone. */
  public boolean exists() {
    return isClosed() || Files.exists(path) || WatchedFolder.expects(path);
  }

  /** Tells whether it is among the {@link ClosedFiles}. */
  public boolean isClosed() {
    return ClosedFiles.has(path);
  }

  /** Returns the content, and throws if it is unreadable, malformed, lost or closed. */
  public T read() throws IOException {
    return read(it -> it);
  }

  /**
   * Returns what {@code parser} makes of the same. What it refuses is damaged. It must change
   * nothing, because the check of the state folder runs it too.
   */
  public <R> R read(Conversion<T, R> parser) throws IOException {
    try {
      return readExisting(parser);
    } catch (NoSuchFileException e) {
      if (WatchedFolder.expects(path)) {
        throw new IOException(Message.of("state-damaged", path).toString(), e);
      }
      return parser.apply(initial);
    }
  }

  /** Returns the content of a file that must exist. */
  public T readExisting() throws IOException {
    return readExisting(it -> it);
  }

  /** Parses it as {@link #read(Conversion)} does. */
  public <R> R readExisting(Conversion<T, R> parser) throws IOException {
    ClosedFiles.requireOpen(path);
    Conversion<byte[], R> reader =
        bytes ->
            parser.apply(
                Optional.ofNullable(format.reader().apply(bytes))
                    .orElseThrow(() -> new IOException("it has no value")));
    boolean refused = false;
    try {
      byte[] content = SafeFile.read(path, maxBytes);
      refused = true;
      R value = reader.apply(content);
      refused = false;
      return value;
    } catch (IllegalArgumentException | DateTimeException e) {
      throw new IOException(e.getMessage(), e);
    } finally {
      WatchedFolder.noteRead(path, reader, refused);
    }
  }

  /** Parses a decision that is read once. If that fails, it closes the file and returns nothing. */
  public <R> Optional<R> readOrClose(Conversion<T, R> parser) {
    try {
      return Optional.of(read(parser));
    } catch (IOException e) {
      ClosedFiles.closeUnreadable(path, e);
      return Optional.empty();
    }
  }

  /** Returns the content, or the initial value if it cannot be read. */
  public T get() {
    try {
      return isClosed() ? initial : read();
    } catch (IOException e) {
      log.warn("Could not read {}: {}", path, e.getMessage());
      return initial;
    }
  }

  /** Tells whether {@link #get} returns the initial value because the file cannot be read. */
  public boolean isDamaged() {
    try {
      T unused = read();
      return false;
    } catch (IOException e) {
      return true;
    }
  }

  /** Replaces the content; it is on the disk when this returns. */
  public void write(T value) throws IOException {
    ClosedFiles.requireOpen(path);
    SafeFile.write(path, format.writer().apply(value), "rw-------");
  }

  /** Replaces the content, or logs why not and returns false. */
  public boolean tryWrite(T value) {
    try {
      write(value);
      return true;
    } catch (IOException e) {
      log.warn("Could not write {}: {}", path, e.getMessage());
      return false;
    }
  }

  /** Deletes the file, if there is one. */
  public void delete() throws IOException {
    ClosedFiles.requireOpen(path);
    WatchedFolder.delete(path, () -> Files.deleteIfExists(path));
  }

  /** Changes a cache, from the initial value if it is damaged. A failure is only logged. */
  public void change(UnaryOperator<T> change) {
    synchronized (CHANGING) {
      T before = get();
      T after = change.apply(before);
      if (!after.equals(before)) {
        tryWrite(after);
      }
    }
  }

  /** Changes a decision, unless it is damaged. */
  public void changeOrFail(UnaryOperator<T> change) throws IOException {
    synchronized (CHANGING) {
      T before = read();
      T after = change.apply(before);
      if (!after.equals(before)) {
        write(after);
      }
    }
  }

  /** Does the same and only logs a failure, for work that must go on when a disk is full. */
  public void changeIfIntact(UnaryOperator<T> change) {
    try {
      changeOrFail(change);
    } catch (IOException e) {
      log.warn("Could not change {}: {}", path, e.getMessage());
    }
  }
}
