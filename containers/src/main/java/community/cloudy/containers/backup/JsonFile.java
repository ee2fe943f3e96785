package community.cloudy.containers.backup;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import community.cloudy.base.SafeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A record in a JSON file that is read at each use. A file that cannot be read or written is logged
 * and stops no backup or restore: those are needed most on a disk that is full or failing.
 *
 * @param initial what holds while there is no file
 */
public record JsonFile<T extends Record>(Path file, Class<T> type, T initial) {
  private static final Logger LOG = LoggerFactory.getLogger(JsonFile.class);
  private static final ObjectMapper JSON =
      new ObjectMapper()
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);
  private static final int MAX_BYTES = 1 << 20;

  /** Returns what the file has now. */
  public T get() {
    try {
      return Files.exists(file) ? JSON.readValue(SafeFile.read(file, MAX_BYTES), type) : initial;
    } catch (IOException e) {
      LOG.warn("Could not read {}: {}", file, e.getMessage());
      return initial;
    }
  }

  /** Changes it, if the disk lets it. */
  public void change(UnaryOperator<T> change) {
    try {
      changeOrFail(change);
    } catch (IOException e) {
      LOG.warn("Could not write {}: {}", file, e.getMessage());
    }
  }

  /** For a person's decision, which must not be dropped silently. */
  public void changeOrFail(UnaryOperator<T> change) throws IOException {
    synchronized (JSON) {
      T before = get();
      T after = change.apply(before);
      if (!after.equals(before)) {
        SafeFile.write(file, JSON.writeValueAsBytes(after), "rw-------");
      }
    }
  }
}
