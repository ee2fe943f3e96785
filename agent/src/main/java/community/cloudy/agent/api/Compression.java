package community.cloudy.agent.api;

import community.cloudy.agent.api.call.Answer;
import community.cloudy.agent.api.call.Reply;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Set;
import java.util.zip.GZIPOutputStream;

/**
 * Compresses the largest answers that the dashboard's Home reads, for slow links. Not all answers:
 * the compressed length of one with a secret in it can give that away.
 */
final class Compression {
  private static final Set<String> PATHS =
      Set.of("/v1/modules", "/v1/doctor", "/v1/services", "/v1/events");

  /** Longer lists are cached, and would be compressed anew for each caller. */
  private static final int MOST_BYTES = 128 * 1024;

  private Compression() {}

  /** Returns the answer to a GET of {@code path}, for a caller who accepts gzip. */
  static Answer of(String path, Answer answer) {
    if (!PATHS.contains(path)
        || !(answer instanceof Reply reply)
        || reply.status() != 200
        || reply.headers().containsKey("Content-Encoding")
        || reply.body().length() > MOST_BYTES) {
      return answer;
    }
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(packed)) {
      out.write(reply.body().array());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return reply
        .withBody(packed.toByteArray())
        .with("Content-Encoding", "gzip")
        .with("Vary", "Accept-Encoding");
  }
}
