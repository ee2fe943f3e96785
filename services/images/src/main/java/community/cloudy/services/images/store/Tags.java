package community.cloudy.services.images.store;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import community.cloudy.base.SafeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What registries said last that tags mean, for when they cannot be asked. Thread-safe. */
public final class Tags {
  private static final Logger log = LoggerFactory.getLogger(Tags.class);
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int MOST = 1000;
  private static final int MAX_FILE = 1 << 20;

  private final Path file;
  private final Map<String, String> digests = new LinkedHashMap<>();

  /** Reads {@code file}, if there is one. */
  public Tags(Path file) {
    this.file = file;
    if (Files.exists(file)) {
      try {
        digests.putAll(
            JSON.readValue(
                SafeFile.read(file, MAX_FILE),
                new TypeReference<LinkedHashMap<String, String>>() {}));
      } catch (IOException e) {
        log.warn("Could not read what tags mean: {}. Registries say it again.", e.getMessage());
      }
    }
  }

  /** Returns what {@code image}, a name with a tag, meant last. */
  public synchronized Optional<Digest> get(String image) {
    return Optional.ofNullable(digests.get(image)).flatMap(Digest::parse);
  }

  /** Notes what a registry has said; the oldest word is forgotten for it. */
  public synchronized void put(String image, Digest digest) {
    if (digest.text().equals(digests.remove(image))) {
      digests.put(image, digest.text());
      return;
    }
    digests.put(image, digest.text());
    if (digests.size() > MOST) {
      digests.remove(digests.keySet().iterator().next());
    }
    try {
      SafeFile.write(file, JSON.writeValueAsBytes(digests), "rw-------");
    } catch (IOException e) {
      log.warn("Could not write what tags mean: {}.", e.getMessage());
    }
  }
}
