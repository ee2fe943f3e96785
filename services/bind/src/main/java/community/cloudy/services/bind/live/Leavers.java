package community.cloudy.services.bind.live;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

/**
 * Keeps the addresses of nodes that have just left: most come back within a minute, for only their
 * agent was started anew, and their services run on meanwhile. Used by one thread at a time.
 */
public final class Leavers {
  /** Seconds for which their names stay. */
  static final long KEPT = 180;

  private final Name zone;
  private final Map<Name, Set<Record>> known = new HashMap<>();
  private final Map<Name, Long> seen = new HashMap<>();

  /** Makes one that has seen nobody in {@code zone}. */
  public Leavers(Name zone) {
    this.zone = zone;
  }

  /**
   * Returns the records with those of nodes that are gone since shortly.
   *
   * @param second counts on, whatever the clock does
   */
  public Set<Record> in(Set<Record> records, long second) {
    Map<Name, Set<Record>> now = new HashMap<>();
    for (Record record : records) {
      if (record.getType() == Type.A || record.getType() == Type.AAAA) {
        now.computeIfAbsent(node(record.getName()), any -> new HashSet<>()).add(record);
      }
    }
    known.putAll(now);
    now.keySet().forEach(node -> seen.put(node, second));
    seen.values().removeIf(last -> last + KEPT < second);
    known.keySet().retainAll(seen.keySet());
    Set<Record> all = new HashSet<>(records);
    known.values().forEach(all::addAll);
    return all;
  }

  /** Drops the names of a node that will not come back, by its label in DNS. */
  public void forget(String label) {
    known.keySet().removeIf(node -> node.getLabelString(0).equals(label));
  }

  /** Returns the name below which all of a node's are. */
  private Name node(Name name) {
    return new Name(name, name.labels() - zone.labels() - 1);
  }
}
