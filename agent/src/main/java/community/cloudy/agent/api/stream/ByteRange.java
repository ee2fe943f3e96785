package community.cloudy.agent.api.stream;

import community.cloudy.agent.api.call.Call;
import community.cloudy.gossip.discovery.store.Sha256;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Response;

/**
 * Lets a browser resume a {@link Download}. A partial answer must name the whole length, which is
 * not stored, so the content is made twice: to count it, and to send its rest.
 */
final class ByteRange {
  /** Another release may write the same backup differently, so no tag outlives the agent. */
  private static final String RUN = UUID.randomUUID().toString();

  private final String etag;
  private volatile long from;
  private volatile long total;

  ByteRange(Optional<Call.Rest> asked, String content) {
    String tag = '"' + Sha256.of((RUN + content).getBytes(StandardCharsets.UTF_8)) + '"';
    etag = tag;
    from = asked.filter(it -> it.etag().equals(tag)).map(Call.Rest::from).orElse(0L);
  }

  /** Returns what writes the part that is asked for; all, if that begins beyond the end. */
  Download.Making of(Download.Making whole) {
    return out -> {
      if (from > 0) {
        Skipping counter = new Skipping(0, OutputStream.nullOutputStream());
        whole.write(counter);
        total = counter.position;
        from = from < total ? from : 0;
      }
      whole.write(new Skipping(from, out));
    };
  }

  /** To be called once the first bytes are written. */
  void describe(Response response) {
    HttpFields.Mutable headers = response.getHeaders();
    headers.put(HttpHeader.ETAG, etag);
    headers.put(HttpHeader.ACCEPT_RANGES, "bytes");
    if (from > 0) {
      response.setStatus(HttpStatus.PARTIAL_CONTENT_206);
      headers.put(HttpHeader.CONTENT_RANGE, "bytes " + from + "-" + (total - 1) + "/" + total);
      headers.put(HttpHeader.CONTENT_LENGTH, total - from);
    }
  }

  private static final class Skipping extends OutputStream {
    private final long first;
    private final OutputStream out;
    private long position;

    Skipping(long first, OutputStream out) {
      this.first = first;
      this.out = out;
    }

    @Override
    public void write(int one) throws IOException {
      write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      int skip = (int) Math.min(length, Math.max(0, first - position));
      position += length;
      out.write(bytes, offset + skip, length - skip);
    }

    @Override
    public void flush() throws IOException {
      out.flush();
    }
  }
}
