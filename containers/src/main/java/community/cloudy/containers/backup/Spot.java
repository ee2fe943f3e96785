package community.cloudy.containers.backup;

import community.cloudy.containers.data.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Where something may be among the data of a backup.
 *
 * @param path within the place; empty for all of it
 */
record Spot(Manifest.Data place, String path) {
  /** What a path names the folder of a stack by; no volume has such a name. */
  private static final String FOLDER = "_folder";

  /** Returns what paths name a place by. */
  static String key(Manifest.Data place) {
    return key(place.volume());
  }

  /** Returns the same of a volume, or of {@link Place#STACK_FOLDER}. */
  static String key(String volume) {
    return volume.equals(Place.STACK_FOLDER) ? FOLDER : volume;
  }

  /** Returns a path without needless slashes; empty if it may lead elsewhere. */
  static Optional<String> plain(String path) {
    String plain = path.replaceAll("/+", "/").replaceFirst("^/", "");
    boolean leads =
        List.of(plain.split("/", -1)).stream().anyMatch(part -> part.matches("\\.\\.?"));
    return leads || plain.indexOf('\0') >= 0 ? Optional.empty() : Optional.of(plain);
  }

  /** Returns the places that a plain path may mean: first the one that it begins with. */
  static List<Spot> of(Manifest manifest, String path) {
    List<Spot> spots = new ArrayList<>();
    for (Manifest.Data place : manifest.data()) {
      if ((path + "/").startsWith(key(place) + "/")) {
        spots.add(
            new Spot(place, path.substring(Math.min(path.length(), key(place).length() + 1))));
      }
    }
    manifest.data().stream()
        .filter(it -> !ContainerFiles.isPart(it))
        .forEach(place -> spots.add(new Spot(place, path)));
    return spots;
  }

  /** Tells whether the path named the place. */
  boolean isNamed(String whole) {
    return path.length() < whole.length();
  }

  /** Returns the whole path of it. */
  String whole() {
    return "/" + key(place) + (path.isEmpty() ? "" : "/" + path);
  }
}
