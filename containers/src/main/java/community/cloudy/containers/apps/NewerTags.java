package community.cloudy.containers.apps;

import community.cloudy.containers.engine.ImageReference;
import community.cloudy.containers.registry.RemoteRepository;
import java.io.IOException;
import java.net.URI;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Asks a registry which tags of an image are newer than a pinned one, by the OCI distribution API.
 */
public final class NewerTags {
  private static final Pattern TAG =
      Pattern.compile("(v?)([0-9]{4}-[0-9]{2}-[0-9]{2}[a-z]?|[0-9]+(?:\\.[0-9]+)*)(.*)");
  private static final Comparator<String> ORDER =
      ((Comparator<String>) VersionOrder::compare).thenComparing(Comparator.naturalOrder());

  private NewerTags() {}

  /**
   * Returns the newest tag of each major version from the image's own on, oldest first. Only tags
   * of the same form count, so no other variant or pre-release.
   *
   * @param mirror the registry to ask in place of the image's own
   */
  public static List<String> of(ImageReference image, Optional<URI> mirror) throws IOException {
    String own = image.tag().orElse("");
    Map<String, String> newest = new LinkedHashMap<>();
    new RemoteRepository(image.registry(), image.repository(), mirror)
        .tags().stream()
            .filter(tag -> form(tag).equals(form(own)) && ORDER.compare(own, tag) < 0)
            .sorted(ORDER)
            .forEach(tag -> newest.put(tag.split("[.-]", 2)[0], tag));
    return List.copyOf(newest.values());
  }

  private static String form(String tag) {
    Matcher parts = TAG.matcher(tag);
    return parts.matches()
        ? parts.group(1) + parts.group(2).replaceAll("[0-9a-z]+", "0") + parts.group(3)
        : tag;
  }
}
