package community.cloudy.services.spi.peer;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A request to another node.
 *
 * @param target the path with its query, percent-encoded
 * @param content {@code length} bytes; above 64 KiB none is read if the request is refused
 * @param silence how long the other node may send nothing
 * @param deadline for the whole exchange once connected, reading the answer included
 */
public record PeerRequest(
    String method,
    String target,
    Map<String, String> fields,
    InputStream content,
    long length,
    Duration silence,
    Optional<Duration> deadline) {
  private static final int SHORT = 64 * 1024;

  /** Checks the target. */
  public PeerRequest {
    fields = Map.copyOf(fields);
    if (!target.matches("/[!-~]*")) {
      throw new IllegalArgumentException("a target begins with / and is percent-encoded");
    }
  }

  /** Returns one without content, which tolerates 30 seconds of silence. */
  public static PeerRequest of(String method, String target) {
    return new PeerRequest(
        method,
        target,
        Map.of(),
        InputStream.nullInputStream(),
        0,
        Duration.ofSeconds(30),
        Optional.empty());
  }

  /** Returns a copy with these header fields. */
  public PeerRequest withFields(Map<String, String> other) {
    return new PeerRequest(method, target, other, content, length, silence, deadline);
  }

  /** Returns a copy with content. */
  public PeerRequest withContent(InputStream stream, long bytes) {
    return new PeerRequest(method, target, fields, stream, bytes, silence, deadline);
  }

  /** Returns a copy with content. */
  public PeerRequest withContent(byte[] bytes) {
    return withContent(new ByteArrayInputStream(bytes), bytes.length);
  }

  /** Returns a copy with another read timeout. */
  public PeerRequest withSilence(Duration most) {
    return new PeerRequest(method, target, fields, content, length, most, deadline);
  }

  /** Returns a copy with a deadline. */
  public PeerRequest within(Duration most) {
    return new PeerRequest(method, target, fields, content, length, silence, Optional.of(most));
  }

  /** The host names the module, so that paths are the same at the peer port and at its own. */
  Map<String, String> fieldsFor(String module) {
    Map<String, String> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    all.putAll(fields);
    all.put("Host", module);
    if (length > SHORT) {
      all.put("Expect", "100-continue");
      // Its reports keep a slow upload from counting as silence.
      all.put("Prefer", "processing");
    }
    return all;
  }
}
