package community.cloudy.containers.backup;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Consumer;

/**
 * Takes any number of entries in any order, and keeps those of one page: folders first, by their
 * names.
 */
final class FilePage implements Consumer<SavedEntry> {
  private static final Comparator<Item> ORDER =
      Comparator.comparing((Item item) -> !item.entry().isFolder())
          .thenComparing(Item::name)
          .thenComparing(item -> item.entry().path());

  private final String wanted;
  private final Optional<Item> after;
  private final int limit;
  private final PriorityQueue<Item> kept = new PriorityQueue<>(ORDER.reversed());

  /**
   * An entry with what it is sorted and found by.
   *
   * @param name without accents and capitals
   */
  private record Item(SavedEntry entry, String name) {
    Item(SavedEntry entry) {
      this(entry, plain(entry.name()));
    }
  }

  /**
   * Makes an empty one.
   *
   * @param wanted a part of the names; empty for all
   * @param after the last entry of the page before
   */
  FilePage(String wanted, Optional<SavedEntry> after, int limit) {
    this.wanted = plain(wanted);
    this.after = after.map(Item::new);
    this.limit = limit;
  }

  private static String plain(String name) {
    String apart = Normalizer.normalize(name, Normalizer.Form.NFD);
    return apart.replaceAll("\\p{Mn}", "").toLowerCase(Locale.ROOT);
  }

  @Override
  public void accept(SavedEntry entry) {
    Item item = new Item(entry);
    if (item.name().contains(wanted)
        && after.filter(last -> ORDER.compare(item, last) <= 0).isEmpty()) {
      kept.add(item);
      if (kept.size() > limit + 1) {
        kept.remove();
      }
    }
  }

  /** Tells whether there are more than fit. */
  boolean isFull() {
    return kept.size() > limit;
  }

  List<SavedEntry> entries() {
    List<Item> sorted = new ArrayList<>(kept);
    sorted.sort(ORDER);
    return sorted.stream().limit(limit).map(Item::entry).toList();
  }
}
