package community.cloudy.services.images.door;

import community.cloudy.containers.network.HostNetwork;
import community.cloudy.services.images.fetch.Fetcher;
import community.cloudy.services.images.fetch.Transfer;
import community.cloudy.services.images.fetch.Wanted;
import community.cloudy.services.images.settings.Registry;
import community.cloudy.services.images.store.BlobStore;
import community.cloudy.services.images.store.Digest;
import community.cloudy.services.spi.web.Exchange;
import community.cloudy.services.spi.web.Listener;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives this machine's apps the books of an offline library: from the nearest node that has them,
 * else from their site. Only what is whole and was held against its hash is given, which takes
 * hours; so an app asks for the state of a book until it is here.
 */
public final class LibraryDoor implements Listener.Handler {
  private static final Logger log = LoggerFactory.getLogger(LibraryDoor.class);
  private static final String PATH = "/library/";
  private static final String STATE = "state";

  private final Function<String, Optional<Registry>> sites;
  private final Function<Wanted, Optional<Digest>> hashes;
  private final BlobStore store;
  private final Fetcher fetcher;
  private final Map<Digest, Transfer> coming = new ConcurrentHashMap<>();

  /**
   * Makes it.
   *
   * @param sites finds those whose books are shared
   * @param hashes finds which content a book has
   */
  public LibraryDoor(
      Function<String, Optional<Registry>> sites,
      Function<Wanted, Optional<Digest>> hashes,
      BlobStore store,
      Fetcher fetcher) {
    this.sites = sites;
    this.hashes = hashes;
    this.store = store;
    this.fetcher = fetcher;
  }

  @Override
  public void answer(Exchange exchange) throws IOException {
    Reply reply = new Reply(exchange);
    if (!isHere(exchange.from())) {
      reply.refuse(403, "this is for apps of this machine");
      return;
    }
    Optional<Wanted> book =
        Optional.of(exchange.path())
            .filter(it -> it.startsWith(PATH))
            .flatMap(it -> Wanted.book(it.substring(PATH.length()), sites));
    Optional<Digest> hash = book.flatMap(hashes);
    if (hash.isEmpty()) {
      reply.refuse(404, "there is no such book, or it is not shared");
      return;
    }
    Optional<Path> here = store.find(hash.get());
    if (STATE.equals(exchange.query())) {
      String state = here.isPresent() ? "here" : state(book.orElseThrow().at(hash.get()));
      reply.with("Content-Type", "text/plain; charset=utf-8");
      reply.bytes(200, (state + "\n").getBytes(StandardCharsets.UTF_8));
    } else if (here.isPresent()) {
      reply.content(Files.size(here.get()), (from, out) -> Reply.copy(here.get(), from, out));
    } else {
      reply.refuse(404, "it is not here; ask for its " + STATE);
    }
  }

  private String state(Wanted book) {
    Digest hash = book.digest().orElseThrow();
    Transfer transfer = coming.computeIfAbsent(hash, unused -> fetcher.begin(book));
    if (transfer.isOver()) {
      coming.remove(hash);
    }
    Optional<String> problem = transfer.problem();
    problem.ifPresent(reason -> log.info("A book does not come book={} reason={}", book, reason));
    return problem
        .map(reason -> "no: " + reason)
        .orElseGet(() -> "coming: %d of %d bytes".formatted(transfer.done(), transfer.total()));
  }

  /** Tells whether somebody is on this machine, or in one of its owner's containers. */
  private static boolean isHere(InetAddress address) throws IOException {
    return address.isLoopbackAddress() || HostNetwork.read().isOwnersContainer(address);
  }
}
