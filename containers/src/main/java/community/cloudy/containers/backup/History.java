package community.cloudy.containers.backup;

import java.time.Instant;
import java.time.ZoneId;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The backups of one stack that a schedule or a person has made. Where much was saved and suddenly
 * next to nothing is, the data are lost rather than deleted: such backups do not count as newer
 * ones, so that none of them pushes out a good one. What a person saved counts as it is.
 *
 * @param made they are, the oldest first
 * @param pinned when the last good one was made, if the {@link Baseline} has seen a loss since
 */
record History(List<Made> made, Optional<Instant> pinned) {
  /** Less than this may be anything: a new app grows from it. */
  private static final long MUCH = 1 << 20;

  private static final int NEXT_TO_NOTHING = 10;

  /**
   * A backup.
   *
   * @param data bytes of the data in it, unpacked
   * @param asked whether a person wanted it
   */
  record Made(SavedStack saved, long data, boolean asked) {
    Instant time() {
      return saved.made();
    }
  }

  History(List<Made> made) {
    this(made, Optional.empty());
  }

  /** Sorts them. */
  History {
    made = made.stream().sorted(Comparator.comparing(Made::time)).toList();
  }

  /** Returns those that hold next to nothing, by their time, each with the last good one before. */
  Map<Instant, Made> emptied() {
    Map<Instant, Made> emptied = new TreeMap<>();
    Optional<Made> good = Optional.empty();
    for (Made next : made) {
      Optional<Made> lost =
          good.filter(it -> !next.asked())
              .filter(
                  it ->
                      isNextToNothing(it.data(), next.data())
                          || pinned.filter(next.time()::isAfter).isPresent());
      lost.ifPresent(it -> emptied.put(next.time(), it));
      good = lost.or(() -> Optional.of(next));
    }
    return emptied;
  }

  /** Returns when the last good one was made, if all since then hold next to nothing. */
  Optional<Instant> emptiedAfter() {
    return made.isEmpty()
        ? Optional.empty()
        : Optional.ofNullable(emptied().get(made.get(made.size() - 1).time())).map(Made::time);
  }

  /** Tells whether one that was made at {@code time} or later holds next to nothing. */
  boolean isEmptiedSince(Instant time) {
    return emptied().keySet().stream().anyMatch(it -> !it.isBefore(time));
  }

  /** Returns all but the newest good one, which nothing may take the place of. */
  List<Made> dispensable() {
    Set<Instant> emptied = emptied().keySet();
    Optional<Made> newest =
        made.stream().filter(one -> !emptied.contains(one.time())).reduce((one, next) -> next);
    return made.stream().filter(one -> !newest.equals(Optional.of(one))).toList();
  }

  /** Returns which of {@code times} may go: good ones and others are counted apart. */
  Set<Instant> superfluous(Collection<Instant> times, Retention retention, ZoneId zone) {
    Set<Instant> emptied = emptied().keySet();
    Set<Instant> going = new TreeSet<>();
    for (boolean good : List.of(true, false)) {
      List<Instant> some = times.stream().filter(time -> good != emptied.contains(time)).toList();
      going.addAll(retention.superfluous(some, zone));
    }
    return going;
  }

  static boolean isNextToNothing(long bytesBefore, long bytesNow) {
    return bytesBefore >= MUCH && bytesNow < bytesBefore / NEXT_TO_NOTHING;
  }
}
