package community.cloudy.services.spi.web;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Response;

/**
 * A request's content, whose sender is told that it is still being read. Sockets and tunnels buffer
 * megabytes, so a slow upload goes on for minutes after the sender's last write, and the sender
 * could not tell that from a server that hangs.
 */
final class ReportedInput extends FilterInputStream {
  private final Response response;
  private final Duration every;
  private long reported = System.nanoTime();

  ReportedInput(InputStream content, Response response, Duration every) {
    super(content);
    this.response = response;
    this.every = every;
  }

  @Override
  public int read(byte[] buffer, int from, int length) throws IOException {
    int read = super.read(buffer, from, length);
    if (read > 0 && System.nanoTime() - reported >= every.toNanos() && !response.isCommitted()) {
      reported = System.nanoTime();
      try {
        response.writeInterim(HttpStatus.PROCESSING_102, HttpFields.EMPTY).join();
      } catch (CompletionException e) {
        throw new IOException("the sender is gone", e);
      }
    }
    return read;
  }
}
