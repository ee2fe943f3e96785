package community.cloudy.containers.apps;

import community.cloudy.containers.engine.Availability;
import community.cloudy.containers.engine.ImageReference;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Finds patch releases of installed apps' images, and offers them as a version of the template.
 * Thread-safe.
 *
 * <p>It asks for the next tags one by one. Some registries list a hundred thousand tags, and a tag
 * that is missing does not count against Docker Hub's limit of pulls.
 */
final class AppPatches {
  /** Makers skip a number now and then. */
  private static final int MOST_MISSING = 3;

  /** A registry that has every tag must not keep the node asking. */
  private static final int MOST_ASKED = 20;

  private static final Duration AFTER_ANSWER = Duration.ofDays(1);
  private static final Duration AFTER_FAILURE = Duration.ofHours(6);
  private static final String PATCHED = "+p";

  private final Function<ImageReference, Availability> registry;

  // Both by series.
  private final Map<String, Integer> newest = new ConcurrentHashMap<>();
  private final Map<String, Instant> due = new ConcurrentHashMap<>();

  AppPatches(Function<ImageReference, Availability> registry) {
    this.registry = registry;
  }

  /** Asks about those images that are due. Blocks. */
  void findIfDue(Collection<String> images, Instant now) {
    for (String image : images) {
      PatchTag.of(image)
          .filter(tag -> !now.isBefore(due.getOrDefault(tag.series(), now)))
          .ifPresent(
              tag -> due.put(tag.series(), now.plus(find(tag) ? AFTER_ANSWER : AFTER_FAILURE)));
    }
  }

  /** Asks about them now. Blocks. */
  void find(Collection<String> images) {
    images.forEach(image -> PatchTag.of(image).ifPresent(this::find));
  }

  /** Tells whether the registry answered. */
  private boolean find(PatchTag tag) {
    int known = Math.max(tag.number(), newest.getOrDefault(tag.series(), 0));
    int last = known + MOST_ASKED;
    for (int next = known + 1; next <= Math.min(known + MOST_MISSING, last); next++) {
      Availability answer = registry.apply(ImageReference.parse(tag.at(next)));
      if (answer == Availability.UNKNOWN) {
        return false;
      } else if (answer == Availability.AVAILABLE) {
        known = newest.merge(tag.series(), next, Math::max);
      }
    }
    return true;
  }

  /**
   * Returns what a stack can become. Patches are offered once it has the catalogue's template, as
   * that version with {@code +p} and their count. No template takes an image back to an older
   * patch.
   *
   * @param running the stack's images by service
   */
  AppShelf.Offer offer(AppShelf.Offer template, String installed, Map<String, String> running) {
    String version = template.app().version();
    boolean isInstalled = installed.equals(version) || installed.startsWith(version + PATCHED);
    Map<String, String> raised = new HashMap<>();
    int count = 0;
    boolean isNews = false;
    for (Map.Entry<String, String> image : template.folder().images().entrySet()) {
      Optional<PatchTag> found = PatchTag.of(image.getValue());
      if (found.isPresent()) {
        PatchTag tag = found.get();
        int has =
            PatchTag.of(running.getOrDefault(image.getKey(), ""))
                .filter(it -> it.series().equals(tag.series()) && it.number() > tag.number())
                .orElse(tag)
                .number();
        int wanted = isInstalled ? Math.max(has, newest.getOrDefault(tag.series(), 0)) : has;
        raised.put(image.getKey(), tag.at(wanted));
        count += wanted - tag.number();
        isNews |= wanted > has;
      }
    }
    String name = isNews ? version + PATCHED + count : isInstalled ? installed : version;
    return count == 0 && name.equals(version) ? template : template.patched(name, raised);
  }

  /** Tells whether an app's images can be more than its template's. */
  boolean concerns(AppShelf.Offer template, String installed) {
    return !newest.isEmpty() || !installed.equals(template.app().version());
  }

  /** Tells whether a version is a template's with patches. */
  static boolean isPatched(String version) {
    return version.contains(PATCHED);
  }
}
