package community.cloudy.services.spi.cli;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.base.Printable;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** An answer as columns of text, or as JSON; what it is given need not be safe to print. */
public final class Table {
  private final List<List<String>> rows = new ArrayList<>();

  private final Terminal terminal;
  private final JsonNode answer;

  Table(Terminal terminal, JsonNode answer, String... titles) {
    this.terminal = terminal;
    this.answer = answer;
    add(titles);
  }

  /** Adds a row. */
  public Table add(String... cells) {
    rows.add(Stream.of(cells).map(Printable::joined).toList());
    return this;
  }

  /**
   * Adds a row for each of the answer's list of that name, with these of its fields as they are.
   */
  public Table addEach(String list, String... fields) {
    for (JsonNode one : answer.path(list)) {
      add(Stream.of(fields).map(field -> one.path(field).asText()).toArray(String[]::new));
    }
    return this;
  }

  /** Prints it, or the answer that it tells of. */
  public void print() {
    if (terminal.wantsJson()) {
      terminal.printJson(answer);
    } else {
      print(terminal.out());
    }
  }

  /** Prints its columns there, whoever reads. */
  public void print(PrintWriter out) {
    int columns = rows.get(0).size();
    int[] widths = new int[columns];
    for (List<String> row : rows) {
      for (int i = 0; i < columns; i++) {
        widths[i] = Math.max(widths[i], row.get(i).length());
      }
    }
    for (List<String> row : rows) {
      StringBuilder line = new StringBuilder();
      for (int i = 0; i < columns; i++) {
        line.append(row.get(i)).append(" ".repeat(widths[i] - row.get(i).length() + 2));
      }
      out.println(line.toString().stripTrailing());
    }
  }
}
