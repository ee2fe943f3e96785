package community.cloudy.settings;

/**
 * One thing wrong with what was written.
 *
 * @param origin where
 * @param message what is wrong and what to do about it
 */
public record Problem(Origin origin, String message) {
  /** Returns what is wrong with a key as a sentence; {@code message} follows the key. */
  public static String sentence(String key, String message) {
    String said = (key + " " + message).strip();
    return said.endsWith("?") ? said : said + ".";
  }

  @Override
  public String toString() {
    return origin + ": " + message;
  }
}
