package community.cloudy.containers.engine;

import community.cloudy.base.Printable;

/** What programs said, made fit for a message to a person. */
final class Words {
  private Words() {}

  /** Returns {@code text} on one line without control characters, cut to {@code most}. */
  static String clean(String text, int most) {
    String head = text.length() > 4 * most ? text.substring(0, 4 * most) : text;
    String line =
        head.codePoints()
            .map(point -> Printable.unsafe(point) ? ' ' : point)
            .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
            .toString()
            .strip()
            .replaceAll(" {2,}", " ");
    return line.codePointCount(0, line.length()) <= most
        ? line
        : line.substring(0, line.offsetByCodePoints(0, most - 1)) + "…";
  }
}
