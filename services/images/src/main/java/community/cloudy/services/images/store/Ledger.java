package community.cloudy.services.images.store;

import com.fasterxml.jackson.core.type.TypeReference;
import community.cloudy.base.Mappers;
import community.cloudy.base.state.StateFile;
import community.cloudy.base.state.StateFormat;
import community.cloudy.services.spi.Tally;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** How many bytes went to and came from whom, by month. Thread-safe. */
public final class Ledger {

  private static final int MAX_FILE = 1 << 20;
  private static final int MONTHS = 12;
  private static final int MOST_NODES = 1000;

  private final StateFile<Map<String, Month>> file;
  private final Supplier<String> month;
  private final Tally tally;
  private final TreeMap<String, Month> months = new TreeMap<>();
  private boolean isWritten = true;

  /**
   * A month.
   *
   * @param given bytes that went to nodes, by their names
   * @param taken bytes that came from nodes
   * @param fetched bytes that came from registries
   */
  public record Month(SortedMap<String, Long> given, SortedMap<String, Long> taken, long fetched) {
    /** Copies the maps. */
    public Month {
      given = Collections.unmodifiableSortedMap(new TreeMap<>(given));
      taken = Collections.unmodifiableSortedMap(new TreeMap<>(taken));
    }

    private static final Month EMPTY = new Month(new TreeMap<>(), new TreeMap<>(), 0);

    /** Returns the sum of bytes that went out, or came in, by node. */
    public static long sum(Map<String, Long> bytes) {
      return bytes.values().stream().mapToLong(Long::longValue).sum();
    }
  }

  /**
   * Reads {@code file}, if there is one.
   *
   * @param month returns the one it is, such as {@code 2026-12}
   * @param tally is told the same, for the community's totals
   */
  public Ledger(Path file, Supplier<String> month, Tally tally) {
    this.tally = tally;
    this.file =
        new StateFile<>(
            file,
            StateFormat.json(Mappers.STRICT, new TypeReference<Map<String, Month>>() {}),
            new TreeMap<>(),
            MAX_FILE);
    this.month = month;
    months.putAll(this.file.get());
  }

  /** Counts what went to a node. */
  public synchronized void gave(String node, long bytes) {
    tally.gave(Tally.Kind.BYTES, node, bytes);
    Month now = now();
    put(new Month(with(now.given, node, bytes), now.taken, now.fetched));
  }

  /** Counts what came from a node. */
  public synchronized void took(String node, long bytes) {
    tally.got(Tally.Kind.BYTES, node, bytes);
    Month now = now();
    put(new Month(now.given, with(now.taken, node, bytes), now.fetched));
  }

  /** Counts what came from a registry. */
  public synchronized void fetched(long bytes) {
    Month now = now();
    put(new Month(now.given, now.taken, now.fetched + bytes));
  }

  private static SortedMap<String, Long> with(
      SortedMap<String, Long> bytes, String node, long more) {
    TreeMap<String, Long> sum = new TreeMap<>(bytes);
    if (sum.size() < MOST_NODES || sum.containsKey(node)) {
      sum.merge(node, more, Long::sum);
    }
    return sum;
  }

  private void put(Month now) {
    isWritten = false;
    months.put(month.get(), now);
    while (months.size() > MONTHS) {
      months.pollFirstEntry();
    }
  }

  /** Returns this month. */
  public synchronized Month now() {
    return months.getOrDefault(month.get(), Month.EMPTY);
  }

  /** Returns all months that are known. */
  public synchronized SortedMap<String, Month> months() {
    return new TreeMap<>(months);
  }

  /** Writes what is new; a power cut costs what was counted since the last time. */
  public synchronized void write() {
    if (isWritten) {
      return;
    }
    isWritten = file.tryWrite(months);
  }
}
