package community.cloudy.containers.data;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Folders inside saved places whose contents a backup leaves out, and a restore leaves alone. The
 * folders themselves are saved, because an app needs them with their owners.
 *
 * @param folders relative paths, by the key of their place
 */
public record Exclusions(Map<String, List<String>> folders) {
  public static final Exclusions NONE = new Exclusions(Map.of());

  /**
   * Tells whether a relative path means only itself to restic, tar, find and du, which take
   * patterns.
   */
  public static boolean isLiteral(String path) {
    return path.matches("[^*?\\[\\\\\\p{Cntrl}\\ufffd]{1,512}")
        && Stream.of(path.split("/", -1)).noneMatch(it -> it.matches("\\.{0,2}"));
  }

  public List<String> in(Place place) {
    return folders.getOrDefault(place.key(), List.of());
  }

  public Exclusions and(Exclusions other) {
    Map<String, List<String>> both = new HashMap<>(folders);
    other.folders.forEach(
        (key, more) ->
            both.merge(
                key, more, (a, b) -> Stream.concat(a.stream(), b.stream()).distinct().toList()));
    return new Exclusions(both);
  }
}
