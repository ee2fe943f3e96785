package community.cloudy.gossip.serf.cluster;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import community.cloudy.gossip.serf.SerfException;

/**
 * Compiles the regular expressions with which other nodes and clients select members.
 *
 * <p>RE2/J matches in linear time, but does not bound what it compiles: it writes every repeat out,
 * and recurses once for each step. The text is checked without parsing it, so a parenthesis or
 * count that is only a literal counts too, and no spelling can hide one.
 */
public final class FilterExpression {
  // The first three keep the recursion well within a thread's stack of 256 KiB.
  static final int MAX_PARENTHESES = 32;
  static final int MAX_COUNT = 128;
  static final int MAX_STEPS = 500;
  private static final int MAX_EXPANDED_LENGTH = 20_000;

  /** A repeat can contain another only if it follows a group or the end of a quotation. */
  private static final Pattern REPEAT = Pattern.compile("([)E]?)\\{(?:\\d+,)?(\\d+),?\\}");

  private static final Pattern IGNORES_CASE = Pattern.compile("\\(\\?[a-zA-Z-]*i");

  /** RE2/J 1.8 loops for ever when it folds the case of U+1C80 to U+1C88, also within a range. */
  private static final Pattern UNFOLDABLE = Pattern.compile("\\\\x\\{|[^\\x00-\\x{1C7F}]");

  private FilterExpression() {}

  /**
   * Returns the compiled expression.
   *
   * @throws SerfException if it is not valid, or too large
   */
  public static Pattern compile(String expression) {
    if (expression.chars().filter(it -> it == '(').count() > MAX_PARENTHESES) {
      throw refusal("it has more than " + MAX_PARENTHESES + " opening parentheses");
    }
    if (expandedLength(expression) > MAX_EXPANDED_LENGTH) {
      throw tooLarge();
    }
    if (IGNORES_CASE.matcher(expression).find() && UNFOLDABLE.matcher(expression).find()) {
      throw refusal("with (?i) it cannot have \\x{...}, or characters from U+1C80 on");
    }
    try {
      Pattern pattern = Pattern.compile(expression);
      if (pattern.programSize() > MAX_STEPS) {
        throw tooLarge();
      }
      return pattern;
    } catch (PatternSyntaxException e) {
      throw refusal(e.getDescription());
    }
  }

  /** Returns an upper bound of its length with all repeats written out. */
  private static double expandedLength(String expression) {
    double outer = 1;
    double innermost = 1;
    for (Matcher repeat = REPEAT.matcher(expression); repeat.find(); ) {
      double count = Double.parseDouble(repeat.group(2));
      if (count > MAX_COUNT) {
        throw refusal("it has a number above " + MAX_COUNT + " in braces");
      } else if (repeat.group(1).isEmpty()) {
        innermost = Math.max(innermost, count);
      } else {
        outer *= Math.max(1, count);
      }
    }
    return expression.length() * outer * innermost;
  }

  private static SerfException tooLarge() {
    return refusal("it is too large; shorten it, or write * or + instead of counts");
  }

  private static SerfException refusal(String reason) {
    return new SerfException(
        SerfException.Code.INVALID, "Could not use the regular expression: " + reason + ".");
  }
}
