package community.cloudy.containers.stacks;

import java.security.SecureRandom;
import java.util.stream.Collectors;

/** Passwords that nobody has to remember. */
final class Passwords {
  // None that a shell, a URL or a person takes for another.
  private static final String LETTERS = "23456789abcdefghijkmnpqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ";
  private static final int LENGTH = 28;
  private static final SecureRandom RANDOM = new SecureRandom();

  private Passwords() {}

  static String next() {
    return RANDOM
        .ints(LENGTH, 0, LETTERS.length())
        .mapToObj(i -> LETTERS.substring(i, i + 1))
        .collect(Collectors.joining());
  }
}
