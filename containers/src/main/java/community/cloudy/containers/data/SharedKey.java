package community.cloudy.containers.data;

import community.cloudy.gossip.discovery.store.Sha256;
import java.nio.charset.StandardCharsets;

/** The keys under which backups have host folders, host files and external volumes. */
public final class SharedKey {
  private static final String FILE = "file";

  private SharedKey() {}

  /** Returns such a place with its key. */
  public static Place of(Place place) {
    String hash = Sha256.of(place.source().getBytes(StandardCharsets.UTF_8)).substring(0, 8);
    String kind = place.kind() == Place.Kind.FILE ? FILE : "shared";
    String words = (kind + "/" + place.source()).replaceAll("[^A-Za-z0-9]+", "-");
    return new Place(
        place.kind(),
        words.substring(0, Math.min(100, words.length())) + "-" + hash,
        place.source());
  }

  /** Tells whether such a key is a file's. */
  public static boolean isFile(String key) {
    return key.startsWith(FILE + "-");
  }

  /** Tells whether a place has such a key. */
  public static boolean isOf(Place place) {
    return place.equals(of(place));
  }
}
