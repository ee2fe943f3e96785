package community.cloudy.services.copies.http;

import community.cloudy.gossip.serf.DaemonThreads;
import community.cloudy.services.spi.peer.PeerClient;
import community.cloudy.services.spi.peer.PeerRequest;
import community.cloudy.services.spi.peer.PeerResponse;
import community.cloudy.services.spi.peer.Peers;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Calls one store, over connections that are used again. It asks before it sends long contents, so
 * a refusal costs nothing. Thread-safe.
 */
public final class Caller implements AutoCloseable {
  /** A content up to this size is sent without asking. */
  public static final int SHORT = 64 * 1024;

  private static final Duration CONNECT = Duration.ofSeconds(15);
  private static final Duration SILENCE = Duration.ofMinutes(5);
  private static final long LOOK_SECONDS = 5;

  private final Supplier<PeerClient.Destination> to;
  private final PeerClient client;
  private final AtomicBoolean watched = new AtomicBoolean();
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile Duration uploadSilence = SILENCE;

  /** Makes one for a store's own port; {@code to} is asked at each call, because nodes move. */
  public Caller(Supplier<InetSocketAddress> to) {
    this(Peers.NONE, "", to);
  }

  /** Makes one that prefers the node's peer port. */
  public Caller(Peers peers, String node, Supplier<InetSocketAddress> fallback) {
    to = () -> new PeerClient.Destination(node, fallback.get());
    client = new PeerClient(peers, "copies", CONNECT);
  }

  /** What is sent with a request. */
  public record Sent(InputStream content, long length) {}

  /** An answer. It must be closed; what was not read of it is lost. */
  public static final class Answer implements AutoCloseable {
    private final PeerResponse response;

    private Answer(PeerResponse response) {
      this.response = response;
    }

    /** Returns the status, such as 200. */
    public int status() {
      return response.status();
    }

    /** Returns a field of the head. */
    public Optional<String> field(String name) {
      return response.field(name);
    }

    /** Returns how many bytes there are. */
    public long length() throws IOException {
      return Math.max(0, response.length());
    }

    /** Returns the content. */
    public InputStream content() {
      return response.length() < 0 ? InputStream.nullInputStream() : response;
    }

    /** Returns the content as a text, at most 64 KiB of it. */
    public String text() throws IOException {
      return new String(content().readNBytes(SHORT), StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
      response.close();
    }
  }

  /** Sets how long the store may be silent during an upload. */
  public void awaitUploads(Duration silence) {
    uploadSilence = silence;
  }

  /** Asks; blocks until the answer begins. */
  public Answer call(String method, String path, Map<String, String> fields, Optional<Sent> sent)
      throws IOException {
    if (watched.compareAndSet(false, true)) {
      DaemonThreads.start("copies-moves", this::follow);
    }
    PeerRequest request = PeerRequest.of(method, path).withFields(fields).withSilence(SILENCE);
    return new Answer(
        client.call(
            to.get(),
            sent.map(
                    it -> request.withContent(it.content(), it.length()).withSilence(uploadSilence))
                .orElse(request)));
  }

  /** After either node has moved, the kernel would wait a quarter of an hour for an answer. */
  private void follow() {
    try {
      while (!closed.await(LOOK_SECONDS, TimeUnit.SECONDS)) {
        client.keepOnly(to.get());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() throws IOException {
    closed.countDown();
    client.close();
  }
}
