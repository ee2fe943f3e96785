package community.cloudy.containers.apps;

import community.cloudy.containers.policy.Grant;
import community.cloudy.settings.Identifiers;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * What lists tell of an app.
 *
 * @param catalogue where it comes from
 * @param icon whether it has one
 * @param asks the exceptions it needs of an admin
 */
public record AppCard(
    String catalogue,
    AppId id,
    String version,
    Words title,
    Words tagline,
    String category,
    Set<String> architectures,
    long memory,
    long disk,
    boolean multiInstance,
    boolean icon,
    List<Grant> asks) {
  /** Copies the lists. */
  public AppCard {
    architectures = Set.copyOf(architectures);
    asks = List.copyOf(asks);
  }

  /** Returns that of {@code app}, which is in {@code folder}. */
  public static AppCard of(String catalogue, AppFolder folder, App app) {
    return new AppCard(
        catalogue,
        app.id(),
        app.version(),
        app.title(),
        app.tagline(),
        app.category(),
        app.architectures(),
        app.memory(),
        app.disk(),
        app.multiInstance(),
        app.icon().isPresent(),
        Asks.of(folder.text(AppFolder.COMPOSE)));
  }

  /**
   * Tells whether it has all of the words in {@code text}, in any of its languages, with or without
   * accents and capitals.
   */
  public boolean has(String text) {
    String all = id + " " + title.texts().values() + " " + tagline.texts().values();
    String known = plain(all);
    return List.of(plain(text).strip().split("\\s+")).stream().allMatch(known::contains);
  }

  /** Returns it with another figure for its memory. */
  public AppCard withMemory(long bytes) {
    return new AppCard(
        catalogue,
        id,
        version,
        title,
        tagline,
        category,
        architectures,
        bytes,
        disk,
        multiInstance,
        icon,
        asks);
  }

  private static String plain(String text) {
    return Identifiers.plain(text).toLowerCase(Locale.ROOT);
  }
}
