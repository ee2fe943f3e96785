package community.cloudy.agent.api.stream;

import community.cloudy.agent.api.call.Answer;
import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.ProblemCode;
import community.cloudy.base.Message;
import community.cloudy.gossip.serf.DaemonThreads;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * An answer of any length, made on a thread of its own while it is sent. One that breaks off cuts
 * the connection, so that nobody takes a part for the whole.
 */
public final class Download implements Answer, StreamSource {
  private static final int PIECE = 64 * 1024;
  private static final Semaphore PLACES = new Semaphore(4);

  private final ByteRange range;
  private final ArrayBlockingQueue<byte[]> pieces = new ArrayBlockingQueue<>(8);
  private final CompletableFuture<Download> begun = new CompletableFuture<>();
  private volatile Optional<Exception> failure = Optional.empty();
  private volatile Runnable wake = () -> {};
  private volatile boolean made;
  private volatile boolean over;

  /** Writes the content. */
  @FunctionalInterface
  public interface Making {
    /** Writes all of it; an exception cuts the answer off. */
    void write(OutputStream out) throws IOException;
  }

  private Download(ByteRange range) {
    this.range = range;
  }

  /**
   * Begins one, or the rest of one.
   *
   * @param content names what {@code making} writes, which must be the same bytes each time
   * @return it, once there is something to send; fails as {@code making} does before that
   * @throws ApiException if too many are on the way
   */
  public static CompletableFuture<Download> begin(Call call, String content, Making making) {
    if (!PLACES.tryAcquire()) {
      throw new ApiException(ProblemCode.BUSY, Message.of("too-many-backup-files-read"));
    }
    Download download = new Download(new ByteRange(call.rest(), content));
    DaemonThreads.start("download", () -> download.make(download.range.of(making)));
    return download.begun;
  }

  private void make(Making making) {
    // Not closed where it fails: that would send what is left, and nobody would hear why.
    OutputStream out = new BufferedOutputStream(new Pieces(), PIECE);
    try {
      making.write(out);
      out.flush();
    } catch (IOException | RuntimeException e) {
      failure = Optional.of(e);
      begun.completeExceptionally(e);
    } finally {
      PLACES.release();
      made = true;
      begun.complete(this);
      wake.run();
    }
  }

  private final class Pieces extends OutputStream {
    @Override
    public void write(int one) throws IOException {
      write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
      byte[] piece = Arrays.copyOfRange(bytes, from, from + length);
      try {
        while (length > 0 && !pieces.offer(piece, 1, TimeUnit.SECONDS)) {
          if (over) {
            throw new IOException("the client stopped reading");
          }
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException(Message.of("io-cancelled").toString(), e);
      }
      begun.complete(Download.this);
      wake.run();
    }
  }

  @Override
  public byte[] next() {
    byte[] piece = pieces.poll();
    if (piece == null && made && failure.isPresent()) {
      throw new UncheckedIOException(new IOException(failure.get()));
    }
    return piece == null ? new byte[0] : piece;
  }

  @Override
  public boolean ended() {
    return made;
  }

  @Override
  public void over() {
    over = true;
    pieces.clear();
  }

  /** Begins to send. */
  public void open(Request request, Response response, Callback callback) {
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, "application/octet-stream");
    range.describe(response);
    StreamWriter writer =
        new StreamWriter(
            this,
            () -> true,
            request.getConnectionMetaData().getConnection().getEndPoint(),
            response,
            Callback.from(this::over, callback));
    wake = writer::iterate;
    writer.iterate();
  }
}
