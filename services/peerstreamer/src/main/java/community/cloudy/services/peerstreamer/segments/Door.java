package community.cloudy.services.peerstreamer.segments;

import community.cloudy.base.Message;
import community.cloudy.services.spi.web.Exchange;
import community.cloudy.services.spi.web.Listener;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives segments to other nodes of the community, and to nobody else. Thread-safe.
 *
 * <p>A node asks for what comes after the segment it has, and is answered as soon as there is one:
 * 200 with it, 204 if none came for {@link #WAIT}, 503 with the nodes that get the channel from
 * here if there is no room for one more.
 */
public final class Door implements AutoCloseable {
  /** How long a node waits here for the next segment. */
  static final Duration WAIT = Duration.ofMillis(1500);

  /** Where films are, which are not for nodes alone. */
  public static final String FILMS = "/films/";

  static final String SEGMENT = "Cloudy-Segment";
  static final String VIA = "Cloudy-Via";
  static final String NEWEST = "Cloudy-Newest";

  private static final int SPARE_THREADS = 8;

  private final Neighbour self;
  private final int copies;
  private final InstantSource clock;
  private final Map<String, Offer> offers = new ConcurrentHashMap<>();
  private final AtomicLong sent = new AtomicLong();
  private final Listener server;
  private volatile Listener.Handler films = exchange -> exchange.answer(404);

  /** A channel that others get here. */
  public static final class Offer {
    private final Shelf shelf;
    private final Places places;
    private volatile List<String> via = List.of();

    private Offer(Shelf shelf, Places places) {
      this.shelf = shelf;
      this.places = places;
    }

    /** Says by which nodes the channel has come here, its source first. */
    public void cameBy(List<String> nodes) {
      via = List.copyOf(nodes);
    }

    /** Returns how many nodes get it from here. */
    public int copies() {
      return places.taken().size();
    }
  }

  /**
   * Opens it.
   *
   * @param self this node, and the port to open for films
   * @param copies how many nodes may get a channel from here at once
   * @param channels how many there may be
   * @throws IOException if the port cannot be had
   */
  public Door(Neighbour self, int copies, int channels, InstantSource clock) throws IOException {
    this.self = self;
    this.copies = copies;
    this.clock = clock;
    server =
        Listener.at(
            new InetSocketAddress(self.port()), SPARE_THREADS + copies * channels, this::answer);
  }

  /** Says who answers below {@link #FILMS}. */
  public void films(Listener.Handler handler) {
    films = handler;
  }

  /** Returns this node as others find it. */
  public Neighbour self() {
    return self;
  }

  /** Offers what comes to {@code shelf}. */
  public Offer offer(String channel, Shelf shelf) {
    Offer offer = new Offer(shelf, new Places(copies, clock));
    offers.put(channel, offer);
    return offer;
  }

  /** Offers it no longer. */
  public void withdraw(String channel) {
    Optional.ofNullable(offers.remove(channel)).ifPresent(offer -> offer.shelf.close());
  }

  /** Returns how many bytes of segments have gone out. */
  public long sent() {
    return sent.get();
  }

  private void answer(Exchange exchange) throws IOException {
    if (exchange.path().startsWith(FILMS)) {
      films.answer(exchange);
    } else {
      exchange.answer(404);
    }
  }

  /** Answers a request for a segment from the node {@code caller}. */
  public void answer(String caller, Exchange exchange) throws IOException {
    try {
      String channel = exchange.target().replaceFirst("\\?.*", "").replaceFirst("^/", "");
      Question question;
      try {
        question = Question.read(exchange.query());
      } catch (IllegalArgumentException e) {
        refuse(exchange, 400, "Ask as " + Question.FORM);
        return;
      }
      Optional<Offer> offer = Optional.ofNullable(offers.get(channel));
      if (!caller.equals(question.who().node())) {
        refuse(exchange, 403, "A node gets video only under its own name.");
      } else if (offer.isEmpty()) {
        refuse(exchange, 404, Message.of("channel-not-here").toString());
      } else if (offer.get().places.take(question.who())) {
        try {
          give(exchange, offer.get(), question.after());
        } finally {
          offer.get().places.done(question.who());
        }
      } else {
        exchange.with(NEWEST, String.valueOf(offer.get().shelf.newest()));
        refuse(exchange, 503, others(offer.get(), question.who()));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static String others(Offer offer, Neighbour who) {
    return offer.places.taken().stream()
        .filter(one -> !one.equals(who))
        .map(Neighbour::word)
        .collect(Collectors.joining("\n"));
  }

  private void give(Exchange exchange, Offer offer, long after)
      throws IOException, InterruptedException {
    Optional<Segment> next = offer.shelf.next(after, WAIT);
    String via =
        Stream.concat(offer.via.stream(), Stream.of(self.node()))
            .map(Neighbour::encoded)
            .collect(Collectors.joining(","));
    exchange.with(VIA, via);
    if (next.isEmpty()) {
      exchange.answer(204);
      return;
    }
    try (InputStream content = offer.shelf.open(next.get().number())) {
      exchange.with(SEGMENT, next.get().line());
      exchange.with("Content-Type", "video/mp2t");
      sent.addAndGet(content.transferTo(exchange.answer(200, Map.of(), next.get().length())));
    }
  }

  private static void refuse(Exchange exchange, int status, String text) throws IOException {
    exchange.answer(status, text + "\n");
  }

  @Override
  public void close() {
    List.copyOf(offers.keySet()).forEach(this::withdraw);
    server.close();
  }
}
