package community.cloudy.services.spi.settings;

import community.cloudy.settings.Values;
import java.util.Locale;

/**
 * A size.
 *
 * @param text as a person writes it, such as {@code 40g}
 */
public record Size(String text) {
  private static final String[] UNITS = {"B", "KiB", "MiB", "GiB", "TiB"};

  /** Checks that it is one. */
  public Size {
    long unused = Values.bytes(text);
  }

  /** Returns how many bytes that is. */
  public long bytes() {
    return Values.bytes(text);
  }

  /** Returns so many bytes for people, such as {@code 1.5 GiB}. */
  public static String text(long bytes) {
    double size = bytes;
    int unit = 0;
    while (size >= 1024 && unit < UNITS.length - 1) {
      size /= 1024;
      unit++;
    }
    return String.format(Locale.ROOT, unit == 0 ? "%.0f %s" : "%.1f %s", size, UNITS[unit]);
  }

  /** Returns the same of a size of which -1 stands for one that nobody counted. */
  public static String counted(long bytes) {
    return bytes < 0 ? "not counted" : text(bytes);
  }
}
