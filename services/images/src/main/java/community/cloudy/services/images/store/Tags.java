package community.cloudy.services.images.store;

import com.fasterxml.jackson.core.type.TypeReference;
import community.cloudy.base.Mappers;
import community.cloudy.base.state.StateFile;
import community.cloudy.base.state.StateFormat;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What registries said last that tags mean, for when they cannot be asked. Thread-safe. */
public final class Tags {

  private static final int MOST = 1000;
  private static final int MAX_FILE = 1 << 20;

  private final StateFile<Map<String, String>> file;
  private final Map<String, String> digests = new LinkedHashMap<>();

  /** Reads {@code file}, if there is one. */
  public Tags(Path file) {
    this.file =
        new StateFile<>(
            file,
            StateFormat.json(Mappers.STRICT, new TypeReference<Map<String, String>>() {}),
            new TreeMap<>(),
            MAX_FILE);
    digests.putAll(this.file.get());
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
    file.tryWrite(digests);
  }
}
