package community.cloudy.services.tally;

import community.cloudy.base.SafeFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The newest statement of each node and month, a file each. What cannot be read counts as missing,
 * and so is fetched again. Thread-safe.
 */
final class Shelf {
  /** This month, and a year before it. */
  static final int MONTHS = 13;

  private final Path folder;
  private final Map<YearMonth, Map<String, Held>> index = new HashMap<>();

  /** What is remembered of a statement; the rest stays on the disk. */
  record Held(long mark, int revision) {
    static Held of(Statement statement) {
      return new Held(Statement.mark(statement.node(), statement.key()), statement.revision());
    }
  }

  Shelf(Path folder) {
    this.folder = folder.resolve("statements");
  }

  /** Tells whether a month is one of those that are kept in the month {@code now}. */
  static boolean keeps(YearMonth month, YearMonth now) {
    return !month.isAfter(now) && month.isAfter(now.minusMonths(MONTHS));
  }

  private Path file(YearMonth month, String node) {
    return folder.resolve(month + "/" + HexFormat.of().toHexDigits(Statement.mark(node, "")));
  }

  private static List<Path> list(Path folder) {
    try (Stream<Path> files = Files.list(folder)) {
      return files.toList();
    } catch (IOException | UncheckedIOException e) {
      return List.of(); // Nothing was put there yet.
    }
  }

  private Optional<Statement> read(YearMonth month, Path file) {
    try {
      return Statement.parse(
              new String(SafeFile.read(file, Statement.MOST_BYTES), StandardCharsets.UTF_8))
          .filter(it -> it.month().equals(month) && file(month, it.node()).equals(file));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  Optional<Statement> get(YearMonth month, String node) {
    return read(month, file(month, node)).filter(it -> it.node().equals(node));
  }

  /** Reads those of a month, one after the other. */
  Stream<Statement> all(YearMonth month) {
    return list(folder.resolve(month.toString())).stream().flatMap(it -> read(month, it).stream());
  }

  /** Returns what is here of a month, by node. */
  synchronized Map<String, Held> held(YearMonth month) {
    return Map.copyOf(indexed(month));
  }

  private Map<String, Held> indexed(YearMonth month) {
    return index.computeIfAbsent(
        month, it -> new HashMap<>(all(it).collect(Collectors.toMap(Statement::node, Held::of))));
  }

  /** Keeps one in place of that node's last, and tells whether the month had room for it. */
  synchronized boolean put(Statement statement) throws IOException {
    Map<String, Held> held = indexed(statement.month());
    if (held.size() >= Members.MOST && !held.containsKey(statement.node())) {
      return false;
    }
    SafeFile.createFolder(folder.resolve(statement.month().toString()));
    SafeFile.write(
        file(statement.month(), statement.node()), Statement.bytes(statement.line()), "rw-------");
    held.put(statement.node(), Held.of(statement));
    return true;
  }

  /** Returns the months of which something is here, the latest first. */
  List<YearMonth> months() {
    return list(folder).stream()
        .flatMap(it -> Members.month(String.valueOf(it.getFileName())).stream())
        .sorted(Comparator.reverseOrder())
        .toList();
  }

  /** Months go by their number, never by a date: a wrong clock would take them all. */
  synchronized void tidy(YearMonth now) throws IOException {
    List<YearMonth> months = months();
    List<YearMonth> farthest =
        months.stream()
            .filter(it -> !keeps(it, now))
            .sorted(Comparator.comparing(it -> -Math.abs(it.until(now, ChronoUnit.MONTHS))))
            .limit(Math.max(0, months.size() - MONTHS))
            .toList();
    for (YearMonth month : farthest) {
      SafeFile.deleteTree(folder.resolve(month.toString()));
    }
    index.keySet().removeIf(it -> !keeps(it, now));
  }
}
