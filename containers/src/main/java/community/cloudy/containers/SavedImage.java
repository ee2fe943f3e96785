package community.cloudy.containers;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.base.Mappers;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;

/**
 * Checks the output of {@code docker save}. With containerd's store it succeeds without any layer
 * if one was never downloaded, because another image has it in another compression
 * (moby/moby#49473).
 */
public final class SavedImage {
  private static final int MAX_MANIFEST = 1 << 20;

  private SavedImage() {}

  /** Tells whether the tar in a file has its image's configuration and every layer. */
  public static boolean isComplete(Path tar) throws IOException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(tar), 1 << 16)) {
      return isComplete(in);
    }
  }

  /**
   * Tells the same of a stream. Docker's older layout and the OCI layout both list them in {@code
   * manifest.json}.
   */
  public static boolean isComplete(InputStream in) throws IOException {
    Set<Path> files = new HashSet<>();
    Map<Path, Path> links = new HashMap<>();
    JsonNode images = Mappers.LENIENT.createArrayNode();
    BoundedTar tar = new BoundedTar(in);
    for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
      Path name = Path.of(entry.getName()).normalize();
      if (name.equals(Path.of("manifest.json"))) {
        images = Mappers.LENIENT.readTree(tar.readNBytes(MAX_MANIFEST));
      } else if (entry.isSymbolicLink()) {
        // The older layout stores a repeated layer once.
        links.put(name, name.resolveSibling(entry.getLinkName()).normalize());
      } else if (!entry.isDirectory()) {
        files.add(name);
      }
    }
    return !images.isEmpty()
        && images
            .valueStream()
            .flatMap(
                it -> Stream.concat(Stream.of(it.path("Config")), it.path("Layers").valueStream()))
            .map(it -> Path.of(it.asText()))
            .allMatch(it -> files.contains(links.getOrDefault(it, it)));
  }
}
