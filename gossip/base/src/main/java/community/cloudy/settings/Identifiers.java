package community.cloudy.settings;

import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;

/** Identifiers for programs, made of what people call things. */
public final class Identifiers {
  private static final Pattern ACCENTS = Pattern.compile("\\p{M}+");
  // As in col·legi, where it is no end of a word.
  private static final Pattern DOT_BETWEEN = Pattern.compile("(?i)(?<=l)\\u00b7(?=l)");
  private static final Pattern OTHERS = Pattern.compile("[^a-z0-9]+");
  // Letters that are no others with an accent, and how they are written without them.
  private static final String[][] LETTERS = {
    {"\u00df", "ss"}, {"\u00e6", "ae"}, {"\u00c6", "Ae"}, {"\u0153", "oe"}, {"\u0152", "Oe"},
    {"\u00f8", "o"}, {"\u00d8", "O"}, {"\u0142", "l"}, {"\u0141", "L"}, {"\u0111", "d"},
    {"\u0110", "D"}, {"\u00f0", "d"}, {"\u00d0", "D"}, {"\u00fe", "th"}, {"\u00de", "Th"},
    {"\u0131", "i"}
  };

  private Identifiers() {}

  /**
   * Returns {@code name} in a-z, 0-9 and -, as {@code cafe-de-la-placa} of {@code Cafè de la
   * plaça}. A name in ASCII comes to the same in every version.
   *
   * @param most how many characters it may have
   * @return empty if nothing of the name can be written so
   */
  public static String of(String name, int most) {
    String words = OTHERS.matcher(plain(name).toLowerCase(Locale.ROOT)).replaceAll("-");
    String begun = words.replaceFirst("^-", "");
    return begun.substring(0, Math.min(most, begun.length())).replaceFirst("-$", "");
  }

  /**
   * Returns {@code text} with its Latin letters as ASCII has them; what is ASCII stays as it is.
   */
  public static String plain(String text) {
    if (text.chars().allMatch(c -> c < 0x80)) {
      return text; // Java's tables for all the others stay on the disk.
    }
    String plain = Normalizer.normalize(text, Normalizer.Form.NFKD);
    plain = DOT_BETWEEN.matcher(ACCENTS.matcher(plain).replaceAll("")).replaceAll("");
    for (String[] letter : LETTERS) {
      plain = plain.replace(letter[0], letter[1]);
    }
    return plain;
  }
}
