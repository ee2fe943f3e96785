package community.cloudy.services.tally;

import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.discovery.store.Sha256;
import community.cloudy.gossip.serf.wire.Bytes;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ModuleSignature;
import java.nio.charset.StandardCharsets;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What one node has counted in a month, under its signature.
 *
 * @param key the node's, in hexadecimal
 * @param revision a higher one replaces a lower one; no clock is asked
 * @param line all of it as it is kept and sent: the signature, a tab, and what is signed
 */
record Statement(
    String node, String key, YearMonth month, int revision, Map<Item, Long> counts, String line) {
  /** Of a line: one block of a disk. */
  static final int MOST_BYTES = 4096;

  /** Counts of what was given and got. */
  static final int MOST_GIFTS = 64;

  private static final int MOST_WITNESSED = 16;
  private static final int MOST_COUNTS = MOST_GIFTS + 2 * MOST_WITNESSED;
  // The rest is for the signature, the key and the longest name.
  private static final int BYTES_OF_COUNTS = 3400;
  private static final Pattern HEAD =
      Pattern.compile(
          "[A-Za-z0-9+/]{86}==\t([^\t]+)\t([0-9a-f]{64})\t([0-9]{4}-(?:0[1-9]|1[0-2]))\t([1-9][0-9]{0,8})");
  private static final Pattern COUNT = Pattern.compile("\t([a-z-]{1,16}) ([0-9]{1,16}) ([^\t]+)");

  /** Signs counts that {@link #fitting} has chosen. */
  static Statement sign(
      ModuleContext context, YearMonth month, int revision, Map<Item, Long> counts) {
    String key = hex(context.key());
    StringBuilder text =
        new StringBuilder(context.node() + "\t" + key + "\t" + month + "\t" + revision);
    new TreeMap<>(counts).forEach((item, amount) -> text.append(text(item, amount)));
    String signature = Base64.getEncoder().encodeToString(context.sign(bytes(text.toString())));
    return new Statement(context.node(), key, month, revision, counts, signature + "\t" + text);
  }

  static String hex(NodeKey key) {
    return HexFormat.of().formatHex(key.raw().array());
  }

  private static String text(Item item, long amount) {
    return "\t" + item.what() + " " + amount + " " + item.node();
  }

  static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** Returns as many counts as a statement holds: apps, room, uptime, bytes; the largest first. */
  static Map<Item, Long> fitting(Map<Item, Long> all) {
    List<Item> largest =
        all.keySet().stream()
            .sorted(
                Comparator.<Item>comparingLong(it -> -all.getOrDefault(it, 0L))
                    .thenComparing(it -> it))
            .toList();
    List<List<Item>> parts = new ArrayList<>();
    largest.stream()
        .filter(it -> !it.isUptime())
        .sorted(Comparator.comparing(Statement::rank))
        .limit(MOST_GIFTS)
        .forEach(it -> parts.add(List.of(it)));
    // Looks without their other half would say that the node was never heard.
    largest.stream()
        .filter(it -> it.what().equals(Item.LOOKS))
        .limit(MOST_WITNESSED)
        .forEach(it -> parts.add(List.of(new Item(Item.HEARD, it.node()), it)));
    parts.sort(Comparator.comparing(part -> rank(part.get(0))));
    Map<Item, Long> fitting = new TreeMap<>();
    int left = BYTES_OF_COUNTS;
    for (List<Item> part : parts) {
      left -= part.stream().mapToInt(it -> bytes(text(it, all.getOrDefault(it, 0L))).length).sum();
      if (left >= 0) {
        part.forEach(it -> fitting.put(it, all.getOrDefault(it, 0L)));
      }
    }
    return fitting;
  }

  private static int rank(Item item) {
    return item.what().endsWith("-apps")
        ? 0
        : item.what().endsWith("-room") ? 1 : item.isUptime() ? 2 : 3;
  }

  /** Reads a line; empty if it has not the form. Whose it is, {@link #isGenuine} tells. */
  static Optional<Statement> parse(String line) {
    Matcher head = HEAD.matcher(line);
    if (bytes(line).length > MOST_BYTES || !head.lookingAt() || !Item.isName(head.group(1))) {
      return Optional.empty();
    }
    String node = head.group(1);
    Map<Item, Long> counts = new HashMap<>();
    Matcher count = COUNT.matcher(line);
    for (int at = head.end(); at < line.length(); at = count.end()) {
      if (!count.region(at, line.length()).lookingAt() || counts.size() == MOST_COUNTS) {
        return Optional.empty();
      }
      Item item = new Item(count.group(1), count.group(3));
      long amount = Long.parseLong(count.group(2));
      // Of itself a node would be both sides, and its own witness.
      boolean isSound =
          Item.isName(item.node()) && !item.node().equals(node) && amount <= Item.MOST;
      if (!isSound || counts.put(item, amount) != null) {
        return Optional.empty();
      }
    }
    YearMonth month = YearMonth.parse(head.group(3));
    int revision = Integer.parseInt(head.group(4));
    return Optional.of(new Statement(node, head.group(2), month, revision, counts, line));
  }

  /** Tells whether the key that it names has signed it. */
  boolean isGenuine() {
    String[] parts = line.split("\t", 2);
    return ModuleSignature.isGenuine(
        new NodeKey(Bytes.wrap(HexFormat.of().parseHex(key))),
        TallyModule.ID,
        bytes(parts[1]),
        Base64.getDecoder().decode(parts[0]));
  }

  /** Returns eight bytes that stand for a node of that name with that key. */
  static long mark(String node, String key) {
    return HexFormat.fromHexDigitsToLong(Sha256.of(bytes(key + node)), 0, 16);
  }
}
