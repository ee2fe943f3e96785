package community.cloudy.auth;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The passwords that anybody would try first. It does not measure the strength of others. */
public final class GuessablePasswords {
  private static final Pattern REPEATED = Pattern.compile("(.{1,5})\\1++.?");
  private static final Pattern WORD =
      Pattern.compile(
          "p[a@]ssw[o0]rd|contrasenya|contrase[nñ]a|administra[td]or|admin|cloudy|iloveyou");
  private static final List<String> RUNS =
      List.of(
          "01234567890123456789",
          "abcdefghijklmnopqrstuvwxyz",
          "qwertyuiopasdfghjklzxcvbnm",
          "1q2w3e4r5t6y7u8i9o0p",
          "1qaz2wsx3edc4rfv");
  private static final int LONGEST = 64;

  private GuessablePasswords() {}

  /**
   * Tells whether it is a short repetition, or at most a common word and a year or two runs of
   * keys.
   */
  public static boolean contains(Secret password) {
    if (password.length() > LONGEST) {
      return false;
    }
    String text = password.revealText().toLowerCase(Locale.ROOT);
    String rest = WORD.matcher(text).replaceFirst("").replaceFirst("\\p{Punct}$", "");
    return REPEATED.matcher(text).matches()
        || rest.matches("[0-9]{0,4}")
        || IntStream.range(0, rest.length())
            .anyMatch(at -> isRun(rest.substring(0, at)) && isRun(rest.substring(at)));
  }

  private static boolean isRun(String keys) {
    String backwards = new StringBuilder(keys).reverse().toString();
    return RUNS.stream().anyMatch(run -> run.contains(keys) || run.contains(backwards));
  }
}
