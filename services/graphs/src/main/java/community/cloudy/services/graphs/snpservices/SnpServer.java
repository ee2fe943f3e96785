package community.cloudy.services.graphs.snpservices;

import community.cloudy.services.graphs.model.Inventory;
import community.cloudy.services.graphs.picture.Pictures;
import community.cloudy.services.graphs.store.Store;
import community.cloudy.services.spi.web.Exchange;
import community.cloudy.services.spi.web.Listener;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.function.Function;
import java.util.function.Supplier;

/** The door of snpservices: answers by HTTP from its start until it is closed. */
public final class SnpServer implements Closeable {
  private static final int AT_ONCE = 4;

  private final Listener listener;

  /**
   * Begins to listen.
   *
   * @param address where; port 0 takes a free one
   * @param inventory what is watched now
   * @throws IOException if the address is not free
   */
  public SnpServer(
      InetSocketAddress address,
      Supplier<Inventory> inventory,
      Store store,
      InstantSource clock,
      SnpSettings settings)
      throws IOException {
    Pictures pictures = new Pictures(store, inventory, settings.zone().id());
    Live live = new Live(clock, Live::system);
    SnpServices services = new SnpServices(inventory, store, pictures, live, clock, settings);
    this.listener = listen(address, services::answer);
  }

  static Listener listen(InetSocketAddress address, Function<Query, Reply> answers)
      throws IOException {
    return Listener.at(address, AT_ONCE, exchange -> send(exchange, reply(exchange, answers)));
  }

  private static Reply reply(Exchange exchange, Function<Query, Reply> answers) {
    if (!exchange.method().equals("GET") && !exchange.isHead()) {
      exchange.with("Allow", "GET, HEAD");
      return Reply.text(405, "ERROR: only GET and HEAD are answered\n");
    }
    try {
      return answers.apply(Query.of(exchange.target()));
    } catch (IllegalArgumentException e) {
      return Reply.text(400, "ERROR: this is no request\n");
    }
  }

  private static void send(Exchange exchange, Reply reply) throws IOException {
    if (reply.status() == 503) {
      exchange.with("Retry-After", "30");
    }
    // PHP's fopen reads until the connection ends.
    exchange
        .with("Connection", "close")
        .with("Cache-Control", "max-age=60")
        .with("X-Content-Type-Options", "nosniff")
        .with("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'")
        .with("Referrer-Policy", "no-referrer")
        .answer(reply.status(), reply.type(), reply.content());
  }

  /** Returns the port that it listens on. */
  public int port() {
    return listener.port();
  }

  @Override
  public void close() {
    listener.close();
  }
}
