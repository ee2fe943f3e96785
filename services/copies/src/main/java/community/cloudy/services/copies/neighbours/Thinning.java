package community.cloudy.services.copies.neighbours;

import community.cloudy.containers.backup.Retention;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Which copies at a neighbour may go. The newest of a thing stays, whatever its date says, until
 * the thing itself is long gone.
 *
 * @param all in order of arrival
 * @param emptiedAfter for things whose data were lost, when the last good backup was made. Copies
 *     until then and since then are counted apart
 */
record Thinning(List<Snapshot> all, Instant now, Map<String, Instant> emptiedAfter) {
  private static final Duration HALF_YEAR = Duration.ofDays(183);
  private static final int MONTHS = 6;

  Thinning {
    all = List.copyOf(all);
    emptiedAfter = Map.copyOf(emptiedAfter);
  }

  /**
   * Returns what may go by the rule of scheduled backups, and all of stacks that are gone.
   *
   * @param here the stacks of this node; if there are none, none counts as gone, for a node may be
   *     without its engine
   */
  List<Snapshot> superfluous(Set<String> here) {
    List<Snapshot> may = new ArrayList<>();
    for (List<Snapshot> copies : series()) {
      Snapshot newest = copies.get(copies.size() - 1);
      boolean isHere = newest.isNode() || here.isEmpty() || here.contains(newest.name());
      may.addAll(!isHere && isLongGone(newest) ? copies : thinned(copies));
    }
    return may;
  }

  /** Returns the copies that can take each other's place, each in order of arrival. */
  private Collection<List<Snapshot>> series() {
    return all.stream()
        .collect(Collectors.groupingBy(one -> Map.entry(one.what(), isEmptied(one))))
        .values();
  }

  private boolean isEmptied(Snapshot copy) {
    return copy.made().isAfter(emptiedAfter.getOrDefault(copy.what(), Instant.MAX));
  }

  /** Returns those that stay, however short the room is. */
  List<Snapshot> newest() {
    return series().stream().map(copies -> copies.get(copies.size() - 1)).toList();
  }

  /** Of a day to come nobody can say how old it is: such a copy waits until that day. */
  private List<Snapshot> thinned(List<Snapshot> copies) {
    List<Snapshot> older = copies.subList(0, copies.size() - 1);
    List<Snapshot> past = copies.stream().filter(one -> !one.made().isAfter(now)).toList();
    Set<Instant> superfluous =
        Retention.USUAL.superfluous(past.stream().map(Snapshot::made).toList(), ZoneOffset.UTC);
    return older.stream()
        .filter(past::contains)
        .filter(one -> superfluous.contains(one.made()) || isTwice(one, copies))
        .toList();
  }

  /** Tells whether the same backup arrived again later. */
  private static boolean isTwice(Snapshot one, List<Snapshot> copies) {
    return copies.subList(copies.indexOf(one) + 1, copies.size()).stream()
        .anyMatch(later -> later.made().equals(one.made()));
  }

  /**
   * Tells whether this node has lived half a year without a stack. Its own copies tell that: a box
   * that was off, and has just come back without its stacks, made none.
   */
  private boolean isLongGone(Snapshot last) {
    long months =
        all.subList(all.indexOf(last), all.size()).stream()
            .filter(Snapshot::isNode)
            .map(one -> YearMonth.from(one.made().atZone(ZoneOffset.UTC)))
            .distinct()
            .count();
    return last.made().plus(HALF_YEAR).isBefore(now) && months >= MONTHS;
  }

  /** Returns the older half of all that have a newer one beside them; for want of room. */
  List<Snapshot> older() {
    List<Snapshot> newest = newest();
    List<Snapshot> older = all.stream().filter(one -> !newest.contains(one)).toList();
    return older.subList(0, (older.size() + 1) / 2);
  }
}
