package community.cloudy.settings;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;

/**
 * A usual slip in YAML, in the words of a person. The parser tells what it expected, and often a
 * line later.
 *
 * @param line from 0
 * @param column from 0
 */
record Slip(int line, int column, String words) {
  static final String NO_BLANK = "a space is missing after the colon";

  private static final Pattern KEY_AND_VALUE =
      Pattern.compile("\\s*(?:- )?[A-Za-z_]\\w*(:)(?!//)\\S");
  private static final Pattern DASH_AND_VALUE = Pattern.compile("\\s*(-)\\S");
  private static final Pattern BARE_IPV6 =
      Pattern.compile("[^#]*?[\\s\\[,](\\[[\\p{XDigit}.]*+:[\\p{XDigit}:.]*+\\]:\\d)");
  private static final Pattern SECOND_COLON = Pattern.compile("[^:]*: .*: .*");

  /** Tells whether a text looks like a key and its value without a blank between them. */
  static boolean lacksBlank(String text) {
    return KEY_AND_VALUE.matcher(text).lookingAt();
  }

  /** Returns what made the parser fail, if it is one of the usual slips. */
  static Optional<Slip> of(MarkedYamlEngineException failure, String text) {
    List<String> lines = text.lines().toList();
    Optional<Mark> found = failure.getProblemMark();
    Optional<Mark> begun = failure.getContextMark();
    String problem = failure.getProblem();
    Optional<Slip> address = found.flatMap(mark -> unquotedAddress(lines, mark.getLine()));
    if (address.isPresent()) {
      return address;
    } else if (problem.startsWith("mapping values are not allowed")) {
      return found.map(mark -> colon(lines, mark));
    } else if (problem.startsWith("could not find expected ':'")) {
      return begun.map(mark -> key(lines, mark));
    } else if (problem.matches("expected <block end>, but found '(<block \\w+ start>|-|\\?)'")) {
      return found.map(mark -> at(mark, "this line is not indented like the rest of its block"));
    } else if (String.valueOf(failure.getContext()).contains("quoted scalar")
        && problem.contains("end of stream")) {
      return begun.map(mark -> at(mark, "this quote is never closed"));
    } else if (problem.matches("expected ',' or '[\\]}]'.*")) {
      char bracket = problem.charAt("expected ',' or '".length());
      return found.map(mark -> at(mark, "a comma or a " + bracket + " is missing before this"));
    }
    return Optional.empty();
  }

  /** Finds an IPv6 address without quotes in a line, counted from 0. */
  static Optional<Slip> unquotedAddress(List<String> lines, int line) {
    return in(lines, line, BARE_IPV6, "an IPv6 address must be in quotes");
  }

  private static Slip at(Mark mark, String words) {
    return new Slip(mark.getLine(), mark.getColumn(), words);
  }

  private static Optional<Slip> in(List<String> lines, int line, Pattern slip, String words) {
    Matcher found = slip.matcher(line >= 0 && line < lines.size() ? lines.get(line) : "");
    return found.lookingAt()
        ? Optional.of(new Slip(line, found.start(1), words))
        : Optional.empty();
  }

  /** The line before was taken for a text that goes on here, or this one has a colon too many. */
  private static Slip colon(List<String> lines, Mark mark) {
    if (mark.getLine() < lines.size()
        && SECOND_COLON.matcher(lines.get(mark.getLine())).matches()) {
      return at(mark, "a value that contains a colon and a space must be in quotes");
    }
    int before = Math.min(mark.getLine(), lines.size()) - 1;
    while (before > 0 && lines.get(before).matches("\\s*(#.*)?")) {
      before--;
    }
    return in(lines, before, KEY_AND_VALUE, NO_BLANK)
        .orElse(at(mark, "this line is indented too far, or a colon is missing in the one before"));
  }

  private static Slip key(List<String> lines, Mark mark) {
    return in(lines, mark.getLine(), KEY_AND_VALUE, NO_BLANK)
        .or(() -> in(lines, mark.getLine(), DASH_AND_VALUE, "a space is missing after the dash"))
        .orElse(at(mark, "a colon is missing in this line"));
  }
}
