package community.cloudy.services.copies.cli;

import java.util.ArrayList;
import java.util.List;

/** Draws a QR code with letters: two squares, one over the other, in each. */
final class HalfBlocks {
  /** Readers need so many light squares around it (ISO/IEC 18004). */
  private static final int MARGIN = 4;

  // Black on white, whatever the terminal's own colours: not all readers take a negative.
  private static final String BEGIN = "\u001b[30;107m";
  private static final String END = "\u001b[0m";

  private HalfBlocks() {}

  /** Returns its lines; of each row of {@code squares}, {@code #} is dark. */
  static List<String> of(List<String> squares) {
    List<String> lines = new ArrayList<>();
    for (int y = -MARGIN; y < squares.size() + MARGIN; y += 2) {
      StringBuilder line = new StringBuilder(BEGIN);
      for (int x = -MARGIN; x < squares.size() + MARGIN; x++) {
        boolean upper = isDark(squares, x, y);
        boolean lower = isDark(squares, x, y + 1);
        line.append(upper ? lower ? '█' : '▀' : lower ? '▄' : ' ');
      }
      lines.add(line.append(END).toString());
    }
    return lines;
  }

  private static boolean isDark(List<String> squares, int x, int y) {
    return y >= 0
        && y < squares.size()
        && x >= 0
        && x < squares.get(y).length()
        && squares.get(y).charAt(x) == '#';
  }
}
