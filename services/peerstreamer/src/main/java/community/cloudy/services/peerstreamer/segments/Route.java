package community.cloudy.services.peerstreamer.segments;

import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.services.spi.Catalogue;
import community.cloudy.services.spi.peer.PeerClient;
import community.cloudy.services.spi.peer.Peers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * From whom the segments of a channel come: from one neighbour for as long as it has news. When it
 * has none the source is asked, and where there is no room those who get the channel there, the
 * nearest first; then those who get it from these. So the nodes make a tree, and who asks who gets
 * the channel from it finds that out by the way that segments have come. Used by one thread; any
 * may close it.
 */
public final class Route implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Route.class);
  private static final Duration FAR = Duration.ofDays(1);
  private static final Duration CLIMBS = Duration.ofSeconds(60);
  private static final int MOST_ASKED = 64;
  private static final int PATIENCE = 3;
  private static final int FIRST = 3;

  private final String channel;
  private final Neighbour source;
  private final NodeKey key;
  private final Neighbour self;
  private final Catalogue catalogue;
  private final Set<Neighbour> liars = new HashSet<>();

  /** Each hop costs the time to send a segment: so the fewest hops, and of these the nearest. */
  private final Comparator<Known> order =
      Comparator.comparing(Known::hops).thenComparing(one -> distance(one.neighbour()));

  private Optional<Neighbour> current = Optional.empty();
  private List<String> via = List.of();
  private int nothing;
  private int lasts;
  private long nextClimb = System.nanoTime() + CLIMBS.toNanos();
  private final PeerClient client;
  private volatile boolean closed;

  /** A node that has the channel, so many hops from its source. */
  private record Known(Neighbour neighbour, int hops) {}

  /** A segment that is what the source made. */
  @SuppressWarnings("ArrayRecordComponent") // Nobody compares two.
  public record Checked(Segment segment, byte[] content) {}

  /**
   * Makes one that has asked nobody yet.
   *
   * @param key the source's, which signs its segments
   */
  public Route(
      String channel,
      Neighbour source,
      NodeKey key,
      Neighbour self,
      Catalogue catalogue,
      Peers peers) {
    client = new PeerClient(peers, "peerstreamer", Duration.ofMillis(1500));
    this.channel = channel;
    this.source = source;
    this.key = key;
    this.self = self;
    this.catalogue = catalogue;
  }

  /** Returns the nodes by which the channel comes here, its source first. */
  public List<String> via() {
    return via;
  }

  /** Returns from whom the last segment came; empty if from nobody. */
  public Optional<String> from() {
    return current.map(Neighbour::node);
  }

  /**
   * Returns the segment after {@code after}; empty if there is none yet. Blocks for some seconds.
   *
   * @throws IOException if nobody has it, or has room
   */
  public Optional<Checked> next(long after) throws IOException {
    Optional<Checked> higher = climb(after);
    if (higher.isPresent()) {
      return higher;
    }
    Set<Neighbour> asked = new HashSet<>(liars);
    asked.add(self);
    if (current.isPresent()) {
      Neighbour neighbour = current.get();
      try {
        Answer answer = ask(neighbour, after);
        nothing = answer instanceof Answer.Nothing ? nothing + 1 : 0;
        if (!(answer instanceof Answer.Full) && nothing < patience()) {
          return checked(answer);
        }
      } catch (IOException e) {
        asked.add(neighbour);
        log.debug("Lost a neighbour channel={} node={}", channel, neighbour.node(), e);
      }
      current = Optional.empty();
      nothing = 0;
    }
    return search(after, asked);
  }

  /** Two segments may be late. */
  private int patience() {
    return (int) Math.max(PATIENCE, 2L * lasts / Door.WAIT.toMillis());
  }

  /** Takes a place that has become free at the source: all who get the channel here gain by it. */
  private Optional<Checked> climb(long after) {
    if (via.size() < 2 || System.nanoTime() - nextClimb < 0) {
      return Optional.empty();
    }
    nextClimb = System.nanoTime() + CLIMBS.toNanos();
    List<String> before = via;
    try {
      Optional<Checked> next = checked(ask(source, after));
      if (next.isPresent()) {
        current = Optional.of(source);
        nothing = 0;
        return next;
      }
    } catch (IOException e) {
      log.debug("The source does not answer channel={}", channel, e);
    }
    via = before;
    return Optional.empty();
  }

  private Optional<Checked> search(long after, Set<Neighbour> asked) throws IOException {
    List<Known> known = new ArrayList<>(List.of(new Known(source, 0)));
    long have = after;
    String trouble = source.node() + " cannot be reached";
    for (int i = 0; i < MOST_ASKED && !known.isEmpty() && !closed; i++) {
      Known first = known.stream().min(order).orElseThrow();
      known.remove(first);
      Neighbour nearest = first.neighbour();
      if (!asked.add(nearest)) {
        continue;
      }
      try {
        Answer answer = ask(nearest, have);
        if (answer instanceof Answer.Full full) {
          full.others().forEach(one -> known.add(new Known(one, first.hops() + 1)));
          // What the source has now tells old segments from new ones.
          have = Math.max(have, nearest.equals(source) ? full.newest() - FIRST : 0);
          trouble = "no node that receives it can serve another viewer";
        } else {
          current = Optional.of(nearest);
          return checked(answer);
        }
      } catch (IOException e) {
        trouble = "%s: %s".formatted(nearest.node(), e.getMessage());
        log.debug("Not from there channel={} node={}", channel, nearest.node(), e);
      }
    }
    throw new IOException(trouble);
  }

  private Duration distance(Neighbour neighbour) {
    return catalogue.distance(neighbour.node()).orElse(FAR);
  }

  private static Optional<Checked> checked(Answer answer) {
    return answer instanceof Answer.Piece piece
        ? Optional.of(new Checked(piece.segment(), piece.content()))
        : Optional.empty();
  }

  /** Asks one; what it gives is news, genuine, and has not come by us. */
  private Answer ask(Neighbour neighbour, long after) throws IOException {
    if (catalogue.address(neighbour.node()).isEmpty()) {
      throw new IOException("it is not in the community now");
    }
    Answer answer = Request.ask(client, neighbour.node(), channel, new Question(after, self));
    if (answer.via().contains(self.node())) {
      throw new IOException("it gets the channel from here");
    }
    if (answer instanceof Answer.Piece piece
        && (piece.segment().number() <= after
            || !piece.segment().isGenuine(piece.content(), key))) {
      liars.add(neighbour);
      log.warn(
          "Rejected a segment that is out of order or not signed by the source channel={} node={}",
          channel,
          neighbour.node());
      throw new IOException("it gave what the source has not made");
    }
    via = answer.via();
    lasts = answer instanceof Answer.Piece piece ? piece.segment().millis() : lasts;
    return answer;
  }

  @Override
  public void close() throws IOException {
    closed = true;
    client.close();
  }
}
