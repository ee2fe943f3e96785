package community.cloudy.services.tally;

import community.cloudy.base.Printable;
import community.cloudy.services.spi.Tally;
import community.cloudy.services.spi.json.RecordJson;

/**
 * Something that a node counts of another. Within a month each count only grows, so of two the
 * higher is the later.
 *
 * @param what such as {@code gave-room}; words of later versions are passed on and mean nothing
 */
record Item(String what, String node) implements Comparable<Item> {
  /** How often the gossip was asked about a node. */
  static final String LOOKS = "looks";

  /** How often it said that the node is alive. */
  static final String HEARD = "heard";

  /** A pebibyte: the counts of all nodes together still fit a long. */
  static final long MOST = 1L << 50;

  private static final int MOST_NAME = 128;

  static Item gave(Tally.Kind kind, String node) {
    return new Item("gave-" + RecordJson.word(kind), node);
  }

  static Item got(Tally.Kind kind, String node) {
    return new Item("got-" + RecordJson.word(kind), node);
  }

  static boolean isName(String node) {
    return !node.isEmpty() && node.length() <= MOST_NAME && Printable.of(node).equals(node);
  }

  boolean isUptime() {
    return what.equals(LOOKS) || what.equals(HEARD);
  }

  @Override
  public int compareTo(Item other) {
    int byNode = node.compareTo(other.node);
    return byNode != 0 ? byNode : what.compareTo(other.what);
  }
}
