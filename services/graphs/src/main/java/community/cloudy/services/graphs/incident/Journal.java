package community.cloudy.services.graphs.incident;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import community.cloudy.base.SafeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A list of records in a file. Nothing in it is worth ending the measurements for. */
final class Journal<T extends Record> {
  private static final Logger log = LoggerFactory.getLogger(Journal.class);
  private static final int MAX_FILE = 16 << 20;
  private static final ObjectMapper JSON =
      new ObjectMapper()
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);

  private final Path file;
  private final Class<T> type;

  Journal(Path file, Class<T> type) {
    this.file = file;
    this.type = type;
  }

  List<T> read() {
    try {
      return Files.exists(file)
          ? List.copyOf(
              JSON.readerForListOf(type).<List<T>>readValue(SafeFile.read(file, MAX_FILE)))
          : List.of();
    } catch (IOException e) {
      log.warn("The file {} cannot be read, and is begun anew: {}", file, e.getMessage());
      return List.of();
    }
  }

  void write(List<T> all) {
    try {
      SafeFile.write(file, JSON.writeValueAsBytes(all), "rw-------");
    } catch (IOException e) {
      log.warn("The file {} cannot be written: {}", file, e.getMessage());
    }
  }
}
