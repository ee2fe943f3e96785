package community.cloudy.services.tally;

import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.peer.PeerClient;
import community.cloudy.services.spi.peer.PeerRequest;
import community.cloudy.services.spi.peer.PeerResponse;
import community.cloudy.services.spi.peer.Peers;
import community.cloudy.services.spi.web.Exchange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.YearMonth;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * Both ends of passing statements on: one node says which it has, and the other answers with newer
 * ones. Nothing is ever pushed, so a node takes only what it has asked for. Thread-safe.
 */
final class Swap implements AutoCloseable {
  /** Statements in one answer; the rest comes with the next. */
  static final int MOST_AT_ONCE = 200;

  /** Answers to one node between two looks. */
  static final int MOST_ANSWERS = 8;

  private static final String PATH = "/tally/1/";
  private static final int WISH = Long.BYTES + Integer.BYTES;
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final ModuleContext context;
  private final Members members;
  private final Shelf shelf;
  private final PeerClient client;
  private final Map<String, Integer> answered = new ConcurrentHashMap<>();
  private final AtomicLong refused = new AtomicLong();

  Swap(ModuleContext context, Members members, Shelf shelf) {
    this.context = context;
    this.members = members;
    this.shelf = shelf;
    client = new PeerClient(Peers.of(context), TallyModule.ID, PATIENCE);
  }

  /** Lets everybody ask again. */
  void rest() {
    answered.clear();
  }

  /** Returns how many statements came that were forged, malformed or not asked for. */
  long refused() {
    return refused.get();
  }

  void answer(String node, Exchange exchange) throws IOException {
    Optional<YearMonth> month =
        Optional.of(exchange.target())
            .filter(it -> it.startsWith(PATH) && exchange.method().equals("POST"))
            .flatMap(it -> Members.month(it.substring(PATH.length())));
    if (month.isEmpty()) {
      exchange.answer(404, "There is no such thing here.\n");
    } else if (exchange.length() > (long) Members.MOST * WISH || exchange.length() % WISH != 0) {
      exchange.answer(400, "That is no list of statements.\n");
    } else if (answered.merge(node, 1, Integer::sum) > MOST_ANSWERS) {
      exchange.answer(429, "Ask again in a minute.\n");
    } else {
      exchange.answer(200, newer(month.get(), ByteBuffer.wrap(exchange.content().readAllBytes())));
    }
  }

  private String newer(YearMonth month, ByteBuffer wishes) {
    Map<Long, Integer> theirs = new HashMap<>();
    while (wishes.remaining() >= WISH) {
      theirs.put(wishes.getLong(), wishes.getInt());
    }
    Map<String, Shelf.Held> held = shelf.months().contains(month) ? shelf.held(month) : Map.of();
    return held.entrySet().stream()
        .filter(
            it ->
                it.getValue().revision()
                    > theirs.getOrDefault(it.getValue().mark(), Integer.MAX_VALUE))
        .limit(MOST_AT_ONCE)
        .flatMap(it -> shelf.get(month, it.getKey()).stream())
        .map(it -> it.line() + "\n")
        .collect(Collectors.joining());
  }

  /**
   * Fetches what is newer there, also of this node itself, and returns how many it kept. Blocks.
   */
  int fetch(String from, YearMonth month) throws IOException {
    Map<String, String> keys = members.keys();
    keys.put(context.node(), Statement.hex(context.key()));
    Map<String, Shelf.Held> held = shelf.held(month);
    Map<Long, Integer> have = new HashMap<>();
    keys.forEach(
        (node, key) -> {
          long mark = Statement.mark(node, key);
          Shelf.Held last = held.get(node);
          have.put(mark, last != null && last.mark() == mark ? last.revision() : 0);
        });
    ByteBuffer wishes = ByteBuffer.allocate(have.size() * WISH);
    have.forEach((mark, revision) -> wishes.putLong(mark).putInt(revision));
    int kept = 0;
    for (String line : ask(from, month, wishes.array()).lines().limit(MOST_AT_ONCE).toList()) {
      Optional<Statement> sound =
          Statement.parse(line)
              .filter(it -> it.month().equals(month) && it.key().equals(keys.get(it.node())))
              .filter(it -> it.revision() > have.getOrDefault(Shelf.Held.of(it).mark(), 0))
              .filter(Statement::isGenuine);
      if (sound.isEmpty()) {
        refused.incrementAndGet();
      } else if (shelf.put(sound.get())) {
        have.put(Shelf.Held.of(sound.get()).mark(), sound.get().revision());
        kept++;
      }
    }
    return kept;
  }

  private String ask(String node, YearMonth month, byte[] wishes) throws IOException {
    try (PeerResponse response =
        client
            .call(node, PeerRequest.of("POST", PATH + month).withContent(wishes).within(PATIENCE))
            .requireOk()) {
      return response.text(MOST_AT_ONCE * (Statement.MOST_BYTES + 1));
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
