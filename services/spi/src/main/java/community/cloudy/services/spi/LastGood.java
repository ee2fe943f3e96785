package community.cloudy.services.spi;

import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.base.state.GoodCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An input of which the last good version stays in use while it is empty or cannot be read. It
 * makes the issue that says so. Thread-safe.
 */
public final class LastGood {
  private static final Logger log = LoggerFactory.getLogger(LastGood.class);

  private final String subject;
  private final InstantSource clock;
  private volatile Optional<Instant> goodAt = Optional.empty();
  private volatile Optional<Message> problem = Optional.empty();

  /**
   * Reads a file; throws {@link IOException} or {@link IllegalArgumentException} if it is unusable.
   */
  public interface Parser<T> {
    /** Returns what the bytes hold. */
    T parse(byte[] content) throws IOException;
  }

  /** Makes one that the owner knows as {@code subject}, such as a setting or a file. */
  public LastGood(String subject, InstantSource clock) {
    this.subject = subject;
    this.clock = clock;
  }

  /**
   * Throws {@link ServiceException} for a list without entries, which is never an order to drop
   * all.
   */
  public static void requireEntries(int count, String source) {
    if (count == 0) {
      throw new ServiceException(ServiceException.Code.INVALID, Message.of("input-empty", source));
    }
  }

  /** Returns the file that a copy is of; any other path as it is. */
  public static Path originalOf(Path path) {
    return Path.of(path.toString().replaceFirst("\\.last-good$", ""));
  }

  /** Returns where {@link #read} keeps the last good version of a file. */
  public static Path copyOf(Path file) {
    return file.resolveSibling(file.getFileName() + ".last-good");
  }

  /**
   * Parses a file of at most {@code limit} bytes and keeps a copy, or else parses the last copy.
   * Without one, it throws the file's failure.
   */
  public synchronized <T> T read(Path file, int limit, Parser<T> parser) throws IOException {
    Path copy = copyOf(file);
    try {
      byte[] content = SafeFile.read(file, limit);
      requireEntries(content.length, String.valueOf(file.getFileName()));
      if (new GoodCopy(copy, limit).isCutTo(content)) {
        throw new ServiceException(
            ServiceException.Code.INVALID, Message.of("input-cut", file.getFileName()));
      }
      T parsed = parser.parse(content);
      keep(copy, content, limit);
      succeeded();
      return parsed;
    } catch (IOException | IllegalArgumentException | ServiceException e) {
      failed(
          e instanceof NoSuchFileException ? Message.of("input-missing", file) : Message.from(e));
      if (!Files.exists(copy)) {
        throw e;
      }
      T parsed = parser.parse(SafeFile.read(copy, limit));
      storedIn(copy);
      return parsed;
    }
  }

  /**
   * Writes a copy if it differs. A failure is only logged: a full disk must not make a good input
   * unusable.
   */
  public static void keep(Path copy, byte[] content, int limit) {
    try {
      new GoodCopy(copy, limit).keep(content);
    } catch (IOException e) {
      log.warn("Could not keep a copy file={} reason={}", copy, e.getMessage());
    }
  }

  /** Takes the age from a stored version, if there is one and nothing newer is known. */
  public synchronized void storedIn(Path copy) {
    long written = copy.toFile().lastModified();
    if (goodAt.isEmpty() && written > 0) {
      goodAt = Optional.of(Instant.ofEpochMilli(written));
    }
  }

  /** Notes that the input is good now. */
  public synchronized void succeeded() {
    goodAt = Optional.of(clock.instant());
    problem = Optional.empty();
  }

  /** Notes why the input cannot be used now. */
  public void failed(Message reason) {
    problem = Optional.of(reason);
  }

  /** Returns when it was last known to be good. */
  public Optional<Instant> goodAt() {
    return goodAt;
  }

  /** Returns why the last attempt failed, if it did. */
  public Optional<Message> problem() {
    return problem;
  }

  /** Returns a warning with the age of what is in use, while the input is unusable. */
  public Optional<Issue> issue() {
    Instant now = clock.instant();
    Optional<Long> hours = goodAt.map(at -> Math.max(0, Duration.between(at, now).toHours()));
    return problem
        .map(
            why ->
                hours.isPresent()
                    ? Message.of("input-stale", subject, hours.get(), why)
                    : Message.of("input-never-read", subject, why))
        .map(it -> Issue.warning(subject, it, now).withFix(Message.of("input-fix")));
  }
}
