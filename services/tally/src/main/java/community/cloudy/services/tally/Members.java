package community.cloudy.services.tally;

import community.cloudy.gossip.discovery.Service;
import community.cloudy.services.spi.json.StateFile;
import java.nio.file.Path;
import java.time.YearMonth;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The nodes that take part, with the keys under which this node has itself heard them: nobody can
 * speak for one that is off, or make nodes up. Thread-safe.
 */
final class Members {
  /** Twice the largest community that Cloudy is made for. */
  static final int MOST = 2000;

  /** The attribute that says which month it is by a node's clock. */
  static final String MONTH = "month";

  private static final int WITNESSES = 8;
  // Before this no clock is right.
  private static final YearMonth SET = YearMonth.of(2025, 1);
  private static final Pattern FORM = Pattern.compile("2[0-9]{3}-(0[1-9]|1[0-2])");

  private final String self;
  private final StateFile<Kept> file;

  /** A node, and the month in which it last announced its tally. */
  record Known(String node, String key, String month) {}

  record Kept(List<Known> nodes) {}

  Members(String self, Path folder) {
    this.self = self;
    file = new StateFile<>(folder.resolve("members.json"), Kept.class, new Kept(List.of()));
  }

  /** Returns the tallies of other nodes, one of each. */
  List<Service> announced(List<Service> services) {
    Set<String> nodes = new HashSet<>(Set.of(self));
    return services.stream()
        .filter(it -> it.offer().type().equals(TallyModule.ID) && it.key().isPresent())
        .filter(it -> Item.isName(it.node()) && nodes.add(it.node()))
        .toList();
  }

  /** Reads a month such as 2026-12; empty if it is none that can be right. */
  static Optional<YearMonth> month(String text) {
    return Optional.of(text)
        .filter(FORM.asMatchPredicate())
        .map(YearMonth::parse)
        .filter(it -> !it.isBefore(SET));
  }

  /**
   * Returns the month that most clocks show, so that both sides count into the same one; of as
   * many, that of this node's own, or else the later.
   */
  static Optional<YearMonth> month(String own, List<Service> others) {
    Map<YearMonth, Integer> votes = new TreeMap<>(Comparator.reverseOrder());
    month(own).ifPresent(it -> votes.put(it, 3));
    for (Service other : others) {
      month(other.offer().attributes().getOrDefault(MONTH, ""))
          .ifPresent(it -> votes.merge(it, 2, Integer::sum));
    }
    return votes.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
  }

  /** Notes who is there. When there are too many, those go that were not heard for the longest. */
  void meet(List<Service> others, YearMonth month) {
    Map<String, Known> all = new LinkedHashMap<>();
    file.get().nodes().forEach(it -> all.put(it.node(), it));
    for (Service other : others) {
      String key = Statement.hex(other.key().orElseThrow());
      all.put(other.node(), new Known(other.node(), key, month.toString()));
    }
    List<Known> kept =
        all.values().stream()
            .sorted(Comparator.comparing(Known::month).reversed())
            .limit(MOST - 1)
            .toList();
    Kept unused = file.change(before -> new Kept(kept));
  }

  /** Returns the keys of the others, by name. */
  Map<String, String> keys() {
    Map<String, String> keys = new HashMap<>();
    file.get().nodes().forEach(it -> keys.put(it.node(), it.key()));
    return keys;
  }

  /**
   * Returns the nodes whose uptime this one counts: those that follow it in a ring of the hashes of
   * names. So each has as many witnesses, and they are not those next door.
   */
  List<String> witnessed(YearMonth month) {
    long own = Statement.mark(self, "");
    String lately = month.minusMonths(1).toString();
    SortedMap<Long, String> ring = new TreeMap<>(Long::compareUnsigned);
    file.get().nodes().stream()
        .filter(it -> it.month().compareTo(lately) >= 0)
        .forEach(it -> ring.put(Statement.mark(it.node(), "") - own, it.node()));
    return ring.values().stream().limit(WITNESSES).toList();
  }
}
