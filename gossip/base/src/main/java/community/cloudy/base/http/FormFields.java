package community.cloudy.base.http;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/** Reads a query or a form that a browser sent ({@code application/x-www-form-urlencoded}). */
public final class FormFields {
  private static final int MOST = 100;

  private FormFields() {}

  /**
   * Returns the first hundred fields by name. One that is there twice could be read in two ways,
   * and counts as empty; a value with a percent sign that encodes nothing stands as it was typed.
   */
  public static Map<String, String> read(String text) {
    Map<String, String> fields = new HashMap<>();
    String[] parts = text.split("&", MOST + 1);
    for (int i = 0; i < Math.min(parts.length, MOST); i++) {
      String[] field = parts[i].split("=", 2);
      if (!parts[i].isEmpty()) {
        fields.merge(decoded(field[0]), field.length == 2 ? decoded(field[1]) : "", (a, b) -> "");
      }
    }
    return fields;
  }

  private static String decoded(String text) {
    try {
      return URLDecoder.decode(text, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      return text;
    }
  }
}
