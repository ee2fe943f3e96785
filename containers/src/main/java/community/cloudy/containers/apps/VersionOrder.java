package community.cloudy.containers.apps;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * Compares versions such as {@code 10.11.2-1} by their numbers; what follows a hyphen counts last.
 */
final class VersionOrder {
  private static final Pattern NUMBER = Pattern.compile("[0-9]+");

  private VersionOrder() {}

  static boolean isOlder(String version, String than) {
    return compare(version, than) < 0;
  }

  static int compare(String one, String other) {
    int order = compareNumbers(program(one), program(other));
    return order != 0
        ? order
        : compareNumbers(
            one.substring(program(one).length()), other.substring(program(other).length()));
  }

  /** Returns the program's part of a template's version. */
  static String program(String version) {
    return version.split("-|\\+p", 2)[0];
  }

  private static int compareNumbers(String one, String other) {
    return Arrays.compare(numbers(one), numbers(other));
  }

  /** Without trailing zeros: 7.1 is 7.1.0. */
  private static BigInteger[] numbers(String text) {
    return NUMBER
        .matcher(text.replaceFirst("(\\.0+)+$", ""))
        .results()
        .map(it -> new BigInteger(it.group()))
        .toArray(BigInteger[]::new);
  }
}
