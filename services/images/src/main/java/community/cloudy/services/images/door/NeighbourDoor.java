package community.cloudy.services.images.door;

import community.cloudy.services.images.fetch.Fetcher;
import community.cloudy.services.images.fetch.Neighbour;
import community.cloudy.services.images.fetch.Transfer;
import community.cloudy.services.images.fetch.Wanted;
import community.cloudy.services.images.settings.ImagesSettings;
import community.cloudy.services.images.store.BlobStore;
import community.cloudy.services.images.store.Digest;
import community.cloudy.services.images.store.Ledger;
import community.cloudy.services.images.store.Tags;
import community.cloudy.services.spi.web.Exchange;
import community.cloudy.services.spi.web.Pace;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * What neighbours are answered: contents that are here, by digest, and what registries said that
 * tags mean. For them it also gets contents from the registries that its settings name, a few at a
 * time.
 */
public final class NeighbourDoor {
  private static final int BUFFER = 64 * 1024;
  private static final int MOST_FOR_ONE = 8;

  private final Supplier<ImagesSettings> settings;
  private final BooleanSupplier open;
  private final BlobStore store;
  private final Tags tags;
  private final Fetcher fetcher;
  private final Ledger ledger;
  private final Pace pace = new Pace();
  private final Map<String, Integer> streams = new ConcurrentHashMap<>();

  /**
   * Makes it.
   *
   * @param open whether anything is given now
   */
  public NeighbourDoor(
      Supplier<ImagesSettings> settings,
      BooleanSupplier open,
      BlobStore store,
      Tags tags,
      Fetcher fetcher,
      Ledger ledger) {
    this.settings = settings;
    this.open = open;
    this.store = store;
    this.tags = tags;
    this.fetcher = fetcher;
    this.ledger = ledger;
  }

  /** Answers a node of the community. */
  public void answer(String node, Exchange exchange) throws IOException {
    Reply reply = new Reply(exchange);
    Optional<Wanted> wanted = Wanted.parse(exchange.path(), settings.get()::source);
    if (!open.getAsBoolean()) {
      reply.refuse(503, "this node gives nothing now");
    } else if (wanted.isEmpty()) {
      reply.refuse(404, "there is no such thing, or it is not shared");
    } else if (wanted.get().digest().isEmpty()) {
      tag(reply, wanted.get());
    } else if (reply.isHead()) {
      tell(reply, wanted.get().digest().get());
    } else {
      boolean fetch = Neighbour.FETCH.equals(exchange.query());
      give(reply, node, wanted.get(), fetch);
    }
  }

  private void tag(Reply reply, Wanted wanted) throws IOException {
    Optional<Digest> digest = tags.get(wanted.toString());
    digest.ifPresent(known -> reply.with("Docker-Content-Digest", known.text()));
    reply.empty(digest.isPresent() ? 200 : 404, 0);
  }

  private void tell(Reply reply, Digest digest) throws IOException {
    Optional<Path> here = store.find(digest);
    if (here.isPresent()) {
      reply.empty(200, Files.size(here.get()));
    } else {
      reply.empty(fetcher.coming(digest).filter(Transfer::isOpen).isPresent() ? 202 : 404, 0);
    }
  }

  private void give(Reply reply, String node, Wanted wanted, boolean fetch) throws IOException {
    if (streams.merge(node, 1, Integer::sum) > MOST_FOR_ONE) {
      streams.merge(node, -1, Integer::sum);
      reply.refuse(503, "that is much at once");
      return;
    }
    try {
      Digest digest = wanted.digest().orElseThrow();
      Optional<Path> here = store.find(digest);
      Optional<Transfer> coming =
          here.isEmpty() && fetch && wanted.kind() != Wanted.Kind.FILES
              ? Optional.of(fetcher.fetch(wanted))
              : fetcher.coming(digest);
      if (here.isPresent()) {
        reply.with(Neighbour.HELD, "yes");
        whole(reply, node, here.get());
      } else if (coming.isPresent()) {
        along(reply, node, coming.get());
      } else {
        reply.refuse(404, "it is not here");
      }
    } finally {
      streams.merge(node, -1, Integer::sum);
    }
  }

  private void whole(Reply reply, String node, Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      long size = channel.size();
      reply.content(size, (from, out) -> send(node, channel, from, at -> size, size, out));
    }
  }

  private void along(Reply reply, String node, Transfer transfer) throws IOException {
    FileChannel channel;
    try {
      channel = transfer.along();
    } catch (IOException e) {
      reply.refuse(502, String.valueOf(e.getMessage()));
      return;
    }
    try (channel) {
      long total = transfer.total();
      reply.content(
          total, (from, out) -> send(node, channel, from, transfer::awaitMore, total, out));
    }
  }

  /** Waits for bytes after a place, and says up to where they are here. */
  private interface Here {
    long after(long from) throws IOException;
  }

  private void send(
      String node, FileChannel file, long from, Here here, long total, OutputStream out)
      throws IOException {
    ByteBuffer buffer = ByteBuffer.allocate(BUFFER);
    long at = from;
    try {
      while (at < total) {
        long end = Math.min(here.after(at), total);
        while (at < end) {
          buffer.clear().limit((int) Math.min(BUFFER, end - at));
          int read = file.read(buffer, at);
          if (read < 0) {
            throw new IOException("the file became shorter");
          }
          pace.pass(read, settings.get().rate() * 1_000_000 / 8);
          out.write(buffer.array(), 0, read);
          at += read;
        }
      }
    } finally {
      ledger.gave(node, at - from);
    }
  }
}
