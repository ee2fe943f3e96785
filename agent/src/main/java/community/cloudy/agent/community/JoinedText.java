package community.cloudy.agent.community;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A text apart from its zero-width joiners and non-joiners, which Persian, Indic scripts and family
 * emoji need. Released nodes refuse an announcement that contains them, so they travel beside it.
 *
 * @param bare the text without them, which those nodes show
 * @param joiners for each one, the number of code points since the last, if any, and then {@code j}
 *     for U+200D or {@code n} for U+200C; never longer than the whole text
 */
record JoinedText(String bare, String joiners) {
  private static final int NON_JOINER = 0x200c;
  private static final int JOINER = 0x200d;
  private static final Pattern ONE = Pattern.compile("\\G([0-9]{0,3})([jn])");

  static JoinedText of(String text) {
    StringBuilder bare = new StringBuilder();
    StringBuilder joiners = new StringBuilder();
    int gap = 0;
    for (int point : text.codePoints().toArray()) {
      if (point == JOINER || point == NON_JOINER) {
        joiners.append(gap == 0 ? "" : gap).append(point == JOINER ? 'j' : 'n');
        gap = 0;
      } else {
        bare.appendCodePoint(point);
        gap++;
      }
    }
    return new JoinedText(bare.toString(), joiners.toString());
  }

  /** Puts them back. Positions come from other nodes: those that make no sense are ignored. */
  String text() {
    StringBuilder text = new StringBuilder(bare);
    int at = 0;
    for (Matcher one = ONE.matcher(joiners); one.find(); ) {
      int gap = Integer.parseInt("0" + one.group(1));
      if (gap > text.codePointCount(at, text.length())) {
        break;
      }
      at = text.offsetByCodePoints(at, gap);
      text.insert(at++, (char) (one.group(2).equals("j") ? JOINER : NON_JOINER));
    }
    return text.toString();
  }
}
