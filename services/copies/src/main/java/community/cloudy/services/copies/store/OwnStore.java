package community.cloudy.services.copies.store;

import community.cloudy.services.copies.http.Wire;
import community.cloudy.services.spi.json.RecordJson;
import community.cloudy.services.spi.web.Exchange;
import community.cloudy.services.spi.web.Listener;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * A place of this node's own for its copies, behind the same door as those at a neighbour: whatever
 * is done there is done here in the same way. Only while it is open somebody answers, on loopback.
 */
public final class OwnStore implements AutoCloseable {
  /** Rclone buffers a file and is silent while it sends it. It ends a stalled transfer itself. */
  public static final Duration REMOTE_UPLOAD = Duration.ofDays(1);

  private final String name;
  private final String access;
  private final Nonce nonce;
  private final Place place;
  private final Listener listener;

  /** Where the copies lie. */
  interface Place extends AutoCloseable {
    /** Returns how many bytes there may be. */
    long room() throws IOException;

    /** Returns how many there are. */
    long used() throws IOException;

    /** Returns how many of these are of files that were given up. */
    long removed() throws IOException;

    /** Answers restic; {@code path} is what follows the repository's own. */
    void answer(Exchange exchange, String path) throws IOException;

    @Override
    void close() throws IOException;
  }

  /**
   * Opens one.
   *
   * @param at a folder on a disk, or an address of {@link RcloneStore}
   * @param name by which requests are signed for it
   * @param access the public half of the owner's key
   * @throws java.nio.file.NoSuchFileException if the disk is not there
   * @throws IOException if the address cannot be reached
   */
  public OwnStore(String at, String name, String access, RandomGenerator random)
      throws IOException {
    this.name = name;
    this.access = access;
    nonce = Nonce.next(name, random);
    place =
        RcloneStore.isAddress(at)
            ? new RcloneStore(at, access, random)
            : new DiskStore(Path.of(at), access);
    listener =
        Listener.at(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Wire.AT_ONCE, this::answer);
  }

  /** Returns where it answers. */
  public InetSocketAddress at() {
    return listener.places().get(0);
  }

  /** Returns how many bytes there are. */
  public long used() throws IOException {
    return place.used();
  }

  private void answer(Exchange exchange) throws IOException {
    String target = exchange.target();
    if (target.equals(Wire.NONCE)) {
      exchange.answer(200, nonce.word());
    } else if (!exchange.field(Wire.ACCESS).equals(Optional.of(access))
        || !nonce.isIn(exchange, access)) {
      exchange.answer(401, nonce.word());
    } else if (target.equals(Wire.STATE)) {
      Store.State state =
          new Store.State(name, place.room(), place.used(), place.removed(), true, "", Map.of());
      byte[] json = RecordJson.of(state).toString().getBytes(StandardCharsets.UTF_8);
      exchange.answer(200, "application/json", json);
    } else {
      place.answer(exchange, target.substring(Wire.COPIES.length()));
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    place.close();
  }
}
