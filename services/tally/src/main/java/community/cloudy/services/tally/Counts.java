package community.cloudy.services.tally;

import community.cloudy.services.spi.Tally;
import community.cloudy.services.spi.json.StateFile;
import java.nio.file.Path;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What this node counts in the month that it is. Thread-safe; only {@link #save} writes. */
final class Counts implements Tally {
  private static final int MOST = 4000;

  private final String self;
  private final StateFile<Kept> file;
  private final Map<Item, Long> counts = new TreeMap<>();
  private Optional<YearMonth> month;

  record Count(String what, String node, long amount) {}

  /** The month is empty until a clock has known one. */
  record Kept(String month, List<Count> counts) {}

  Counts(String self, Path folder) {
    this.self = self;
    file = new StateFile<>(folder.resolve("counts.json"), Kept.class, new Kept("", List.of()));
    month = Members.month(file.get().month());
    file.get().counts().forEach(it -> note(new Item(it.what(), it.node()), it.amount(), false));
  }

  @Override
  public void gave(Tally.Kind kind, String node, long amount) {
    note(Item.gave(kind, node), amount, kind == Tally.Kind.BYTES);
  }

  @Override
  public void got(Tally.Kind kind, String node, long amount) {
    note(Item.got(kind, node), amount, kind == Tally.Kind.BYTES);
  }

  synchronized void looked(String node, boolean isHeard) {
    note(new Item(Item.LOOKS, node), 1, true);
    note(new Item(Item.HEARD, node), isHeard ? 1 : 0, true);
  }

  /** Goes on from what this node has signed before, which a restored folder may not know. */
  void atLeast(Statement own) {
    own.counts().forEach((item, amount) -> note(item, amount, false));
  }

  private synchronized void note(Item item, long amount, boolean isFlow) {
    boolean fits = counts.size() < MOST || counts.containsKey(item);
    if (fits && amount > 0 && Item.isName(item.node()) && !item.node().equals(self)) {
      counts.merge(
          item,
          Math.min(amount, Item.MOST),
          (had, now) -> isFlow ? Math.min(had + now, Item.MOST) : Math.max(had, now));
    }
  }

  synchronized Optional<YearMonth> month() {
    return month;
  }

  synchronized Map<Item, Long> all() {
    return new TreeMap<>(counts);
  }

  /** Begins another month. What was counted before any was known belongs to the first. */
  synchronized void turn(YearMonth next) {
    if (month.isPresent()) {
      counts.clear();
    }
    month = Optional.of(next);
  }

  void save() {
    Kept unused = file.change(before -> kept());
  }

  private synchronized Kept kept() {
    List<Count> all = new ArrayList<>();
    counts.forEach((item, amount) -> all.add(new Count(item.what(), item.node(), amount)));
    return new Kept(month.map(YearMonth::toString).orElse(""), all);
  }
}
