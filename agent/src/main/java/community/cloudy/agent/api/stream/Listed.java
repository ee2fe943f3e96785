package community.cloudy.agent.api.stream;

import community.cloudy.agent.api.call.Reply;
import community.cloudy.gossip.serf.wire.Bytes;
import community.cloudy.services.spi.Page;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.json.RecordJson;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/**
 * An answer that lists the first of many things. Each is written when it is seen, and those that
 * are wanted are held as text: ten thousand as a tree would fill the heap.
 *
 * @param <K> what of a thing tells its place
 */
public final class Listed<K> {
  /** A longer answer is kept and sent compressed. */
  private static final int LONG = 1 << 20;

  private final Comparator<K> order;
  private final int limit;
  private final PriorityQueue<Row<K>> rows;
  private final Predicate<K> isAhead;
  private final Function<K, Page.More> more;
  private int total;
  private int ahead;

  /**
   * One thing.
   *
   * @param key its place
   * @param json all that is told of it
   * @param lasting how many bytes of that count as its content
   */
  private record Row<K>(K key, Bytes json, int lasting) {}

  /** Lists at most {@code limit} things. */
  public Listed(Comparator<K> order, int limit) {
    this(order, limit, any -> true, any -> Page.More.NONE);
  }

  /** Lists a page, in the order of the keys. */
  public Listed(Page page, Function<K, String> key) {
    this(
        Comparator.comparing(key),
        page.limit(),
        it -> page.isAhead(key.apply(it)),
        key.andThen(page::more));
  }

  private Listed(
      Comparator<K> order, int limit, Predicate<K> isAhead, Function<K, Page.More> more) {
    this.isAhead = isAhead;
    this.more = more;
    this.order = order;
    this.limit = limit;
    rows = new PriorityQueue<>(Comparator.comparing((Row<K> row) -> row.key, order).reversed());
  }

  /**
   * Adds a thing.
   *
   * @param lasting what is told of it
   * @param passing what changes all the time, which is no reason to answer again
   */
  public void add(K key, Supplier<Object> lasting, Supplier<Object> passing) {
    total++;
    if (!isAhead.test(key)) {
      return;
    }
    ahead++;
    if (rows.size() == limit) {
      if (limit == 0 || order.compare(key, rows.element().key) >= 0) {
        return;
      }
      rows.remove();
    }
    byte[] first = Json.write(RecordJson.of((Record) lasting.get()));
    byte[] rest = Json.write(RecordJson.of((Record) passing.get()));
    rows.add(new Row<>(key, Bytes.wrap(joined(first, rest)), first.length - 1));
  }

  /** Returns one object with the fields of both; the first has some. */
  private static byte[] joined(byte[] first, byte[] rest) {
    if (rest.length == "{}".length()) {
      return first;
    }
    byte[] json = Arrays.copyOf(first, first.length - 1 + rest.length);
    System.arraycopy(rest, 0, json, first.length - 1, rest.length);
    json[first.length - 1] = ',';
    return json;
  }

  /** Returns how many things were added, listed or not. */
  public int total() {
    return total;
  }

  /**
   * Returns the answer, with a weak tag of what lasts.
   *
   * @param whole with a list that is still empty as its last component
   */
  public Reply reply(Record whole) {
    List<Row<K>> found = new ArrayList<>(rows);
    found.sort(Comparator.comparing(Row::key, order));
    Page.More next =
        ahead > limit && limit > 0 ? more.apply(found.get(limit - 1).key) : Page.More.NONE;
    byte[] start = opened(whole, next).getBytes(StandardCharsets.UTF_8);
    Tag tag = new Tag().add(start, start.length);
    found.forEach(row -> tag.add(row.json.array(), row.lasting));
    int length = found.stream().mapToInt(row -> row.json.length() + 1).sum() + start.length + 2;
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(Math.min(length, LONG));
    try (OutputStream out = length > LONG ? new Packer(bytes) : bytes) {
      out.write(start);
      for (int i = 0; i < found.size(); i++) {
        if (i > 0) {
          out.write(',');
        }
        out.write(found.get(i).json.array());
      }
      out.write(']');
      out.write('}');
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Reply reply =
        new Reply(200, "application/json", bytes.toByteArray()).with("ETag", "W/" + tag.end());
    return length > LONG ? reply.with("Content-Encoding", "gzip") : reply;
  }

  /** Returns an answer up to where the list begins that is its last component. */
  public static String opened(Record whole, Page.More more) {
    String text = Json.text(RecordJson.of(more).setAll(RecordJson.of(whole)));
    return text.substring(0, text.length() - "]}".length());
  }

  /** Packs quickly: the text is very regular. */
  private static final class Packer extends GZIPOutputStream {
    Packer(OutputStream out) throws IOException {
      super(out, 8192);
      def.setLevel(Deflater.BEST_SPEED);
    }
  }
}
