package community.cloudy.containers.data;

import community.cloudy.containers.engine.Engine;
import community.cloudy.gossip.discovery.store.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeSet;

/**
 * The files of one place at one time: enough to tell later whether most of them vanished or
 * changed.
 *
 * @param files how many there are
 * @param bytes what they take on the disk
 * @param sample the lowest hashes of name, size and time, ascending (a bottom-k sketch)
 */
public record Census(long files, long bytes, List<Integer> sample) {
  private static final int SAMPLE = 128;
  private static final int FEWEST_COMPARED = 10;

  /** Copies the list. */
  public Census {
    sample = List.copyOf(sample);
  }

  /**
   * Counts the files of places, which may be written meanwhile.
   *
   * @param pipes a folder of the agent's own, on a disk that the engine sees as well
   */
  public static Map<Place, Census> of(
      Engine engine, List<Place> places, Path pipes, Exclusions excluded) throws IOException {
    Map<Place, Census> all = new LinkedHashMap<>();
    if (places.isEmpty()) {
      return all;
    }
    try (Carrier carrier = Carrier.at(engine, places, pipes, Tools.NONE.excluding(excluded))) {
      for (int i = 0; i < places.size(); i++) {
        all.put(places.get(i), in(carrier, i));
      }
    }
    return all;
  }

  /** Counts those of one place of a helper container. */
  static Census in(Carrier carrier, int index) throws IOException {
    List<String> find = carrier.find(List.of(carrier.within(index, "")));
    find.addAll(List.of("-type", "f", "-printf", "%k %s %Ts %P\\0"));
    try (InputStream listing = carrier.output(find, Carrier::tolerant)) {
      return read(listing);
    }
  }

  private static Census read(InputStream listing) throws IOException {
    TreeSet<Integer> lowest = new TreeSet<>();
    MessageDigest digest = Sha256.begin();
    LongSummaryStatistics sizes = new LongSummaryStatistics();
    NulLines.read(
        listing,
        line -> {
          long kib = 0;
          int at = 0;
          for (; line[at] >= '0'; at++) {
            kib = kib * 10 + line[at] - '0';
          }
          sizes.accept(kib << 10);
          digest.update(line, at, line.length - 1 - at);
          lowest.add(ByteBuffer.wrap(digest.digest()).getInt());
          if (lowest.size() > SAMPLE) {
            lowest.pollLast();
          }
        });
    return new Census(sizes.getCount(), sizes.getSum(), List.copyOf(lowest));
  }

  /** Tells whether most files of an earlier census are no longer as they were. */
  public boolean differsMostlyFrom(Census earlier) {
    // A full sample says nothing about hashes above its highest.
    int highest = sample.size() < SAMPLE ? Integer.MAX_VALUE : sample.get(SAMPLE - 1);
    List<Integer> compared = earlier.sample.stream().filter(hash -> hash <= highest).toList();
    return compared.size() >= FEWEST_COMPARED
        && 2 * compared.stream().filter(sample::contains).count() < compared.size();
  }
}
