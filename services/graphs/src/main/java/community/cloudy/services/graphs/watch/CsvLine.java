package community.cloudy.services.graphs.watch;

import java.util.ArrayList;
import java.util.List;

/**
 * A line of a table as spreadsheets save it (RFC 4180): fields may be in quotes, where a quote is
 * two. Empty columns at the end of a line are left out.
 *
 * @param number where it begins in its file, 1 for the first
 * @param fields with the space around them
 */
record CsvLine(int number, List<String> fields) {
  private static final int MAX_FIELD = 8192;
  private static final int MAX_FIELDS = 256;

  CsvLine {
    fields = List.copyOf(fields);
  }

  /** Returns a field without the space around it. */
  String field(int place) {
    // Cells pasted from a web page end in no-break spaces.
    return fields.get(place).replace('\u00a0', ' ').strip();
  }

  /**
   * Returns the lines of a text, without empty ones and comments.
   *
   * @throws IllegalArgumentException if a quote does not end, or a line is far too long
   */
  static List<CsvLine> all(String text) {
    return new Reading(text).all();
  }

  private static final class Reading {
    private final String text;
    private final char separator;
    private int at;
    private int line = 1;

    Reading(String text) {
      this.text = text;
      separator = separator(text);
      // Excel has it that a file may begin by naming its separator.
      at = text.startsWith("sep=") ? Math.max(0, text.indexOf('\n')) : 0;
    }

    /** In guifi.net's list, which has three commas or more, semicolons are within ports. */
    private static char separator(String text) {
      String first =
          text.lines()
              .filter(line -> !line.isBlank() && !line.startsWith("#"))
              // A title row may have none.
              .filter(
                  line ->
                      line.startsWith("sep=") || line.chars().anyMatch(c -> ",;\t".indexOf(c) >= 0))
              .findFirst()
              .orElse("");
      if (first.matches("sep=.")) {
        return first.charAt(4);
      }
      String bare = first.replaceAll("\"[^\"]*\"", "");
      long commas = bare.chars().filter(c -> c == ',').count();
      long semicolons = bare.chars().filter(c -> c == ';').count();
      long tabs = bare.chars().filter(c -> c == '\t').count();
      return commas >= 3 || commas >= Math.max(semicolons, tabs)
          ? ','
          : semicolons >= tabs ? ';' : '\t';
    }

    List<CsvLine> all() {
      List<CsvLine> lines = new ArrayList<>();
      while (at < text.length()) {
        int begin = line;
        boolean comment = text.charAt(at) == '#';
        List<String> fields = comment ? comment() : fields(begin);
        while (!fields.isEmpty() && fields.get(fields.size() - 1).isBlank()) {
          fields.remove(fields.size() - 1);
        }
        if (!fields.isEmpty()) {
          lines.add(new CsvLine(begin, fields));
        }
      }
      return lines;
    }

    private List<String> comment() {
      int end = text.indexOf('\n', at);
      at = end < 0 ? text.length() : end + 1;
      line++;
      return new ArrayList<>();
    }

    private List<String> fields(int begin) {
      List<String> fields = new ArrayList<>();
      while (true) {
        fields.add(field(begin));
        boolean more = at < text.length() && text.charAt(at) == separator;
        if (at < text.length()) {
          line += more ? 0 : 1;
          at++;
        }
        if (!more) {
          return fields;
        } else if (fields.size() > MAX_FIELDS) {
          throw new IllegalArgumentException("line %d: it has too many fields".formatted(begin));
        }
      }
    }

    private String field(int begin) {
      StringBuilder field = new StringBuilder();
      boolean quoted = false;
      for (; at < text.length(); at++) {
        char c = text.charAt(at);
        if (c == '"' && quoted && at + 1 < text.length() && text.charAt(at + 1) == '"') {
          field.append(c);
          at++;
        } else if (c == '"' && (quoted || field.toString().isBlank())) {
          quoted = !quoted;
        } else if (!quoted && (c == separator || c == '\n')) {
          break;
        } else {
          line += c == '\n' ? 1 : 0;
          field.append(c);
        }
        if (field.length() > MAX_FIELD) {
          throw new IllegalArgumentException(
              quoted
                  ? "line %d: a quote (\") does not end".formatted(begin)
                  : "line %d: it is longer than %d characters".formatted(begin, MAX_FIELD));
        }
      }
      if (quoted) {
        throw new IllegalArgumentException("line %d: a quote (\") does not end".formatted(begin));
      }
      return field.toString();
    }
  }
}
