package community.cloudy.services.copies.neighbours;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import community.cloudy.base.Mappers;
import community.cloudy.base.Message;
import community.cloudy.containers.backup.SavedStack;
import community.cloudy.services.spi.restore.Copy;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A copy of one thing at a neighbour.
 *
 * @param id by which restic knows it
 * @param what of what it is: {@link #NODE}, or {@code stacks/NAME}
 * @param node whose it is; of a copy that has the files themselves, the stack
 * @param made when the backup was made that it is of, by the clock of then
 * @param arrival rises with each copy that arrives; 0 for those of the first versions
 * @param file what restic calls its content, a tar; of a copy that has the files themselves, as the
 *     repository of backups has them, the ID of the backup
 * @param bytes of the whole; 0 if restic does not say
 */
public record Snapshot(
    String id, String what, String node, Instant made, long arrival, String file, long bytes)
    implements Copy {
  private static final String ARRIVAL = "arrival:";
  // With "stacks/NAME.tar" the first versions wrote a folder, which restic 0.18 does not take.
  private static final Pattern FILE = Pattern.compile("/(?:(node)|stacks[-/]([a-z0-9_-]+))\\.tar");
  private static final ObjectMapper MAPPER = Mappers.STRICT;

  /** Returns what a copy of a stack is called. */
  public static String ofStack(String stack) {
    return STACKS + stack;
  }

  @Override
  public String name() {
    return name(what);
  }

  static String name(String what) {
    return what.startsWith(STACKS)
        ? what.substring(STACKS.length())
        : Message.of("node-itself").toString();
  }

  /** Returns what new tars of a thing are called. */
  static String file(String what) {
    return what.replace('/', '-') + ".tar";
  }

  /** Returns the mark by which the order of arrival is known, whatever clocks say. */
  static String mark(long arrival) {
    return ARRIVAL + arrival;
  }

  /** Reads restic's list; returns it in order of arrival, the newest last. */
  static List<Snapshot> read(String json, Instant now) throws IOException {
    List<Snapshot> all = new ArrayList<>();
    try {
      for (JsonNode one : MAPPER.readTree(json)) {
        of(one).ifPresent(all::add);
      }
    } catch (DateTimeException e) {
      throw new IOException("its list of copies cannot be read", e);
    }
    // Of those without a mark, a clock that was ahead made what is of a day to come.
    all.sort(
        Comparator.comparingLong(Snapshot::arrival)
            .thenComparing(one -> !one.made().isAfter(now))
            .thenComparing(Snapshot::made));
    return all;
  }

  private static Optional<Snapshot> of(JsonNode one) {
    String file = one.path("paths").path(0).asText();
    Matcher tar = FILE.matcher(file);
    if (tar.matches()) {
      String what = Optional.ofNullable(tar.group(2)).map(Snapshot::ofStack).orElse(NODE);
      return Optional.of(of(one, what, file));
    }
    for (JsonNode tag : one.path("tags")) {
      Optional<String> stack = SavedStack.stackOf(tag.asText());
      if (stack.isPresent()) {
        return Optional.of(of(one, ofStack(stack.get()), tag.asText()));
      }
    }
    return Optional.empty();
  }

  private static Snapshot of(JsonNode one, String what, String file) {
    return new Snapshot(
        one.path("id").asText(),
        what,
        one.path("hostname").asText(),
        OffsetDateTime.parse(one.path("time").asText()).toInstant(),
        numbered(one.path("tags")),
        file,
        one.path("summary").path("total_bytes_processed").asLong());
  }

  private static long numbered(JsonNode tags) {
    for (JsonNode tag : tags) {
      if (tag.asText().matches(ARRIVAL + "[0-9]{1,18}")) {
        return Long.parseLong(tag.asText().substring(ARRIVAL.length()));
      }
    }
    return 0;
  }

  /** Returns the newest of each thing; {@code all} are in order of arrival. */
  static Collection<Snapshot> newest(List<Snapshot> all) {
    Map<String, Snapshot> newest = new TreeMap<>();
    all.forEach(one -> newest.put(one.what(), one));
    return newest.values();
  }
}
