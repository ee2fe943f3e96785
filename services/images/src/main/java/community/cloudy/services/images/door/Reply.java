package community.cloudy.services.images.door;

import community.cloudy.base.Mappers;
import community.cloudy.services.spi.web.Exchange;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Answers in the words of a registry. */
final class Reply {
  private static final Pattern RANGE = Pattern.compile("bytes=(\\d{1,18})-");
  private static final int UNSATISFIABLE = 416;

  private final Exchange exchange;

  Reply(Exchange exchange) {
    this.exchange = exchange;
  }

  Reply with(String header, String value) {
    exchange.with(header, value);
    return this;
  }

  boolean isHead() {
    return exchange.isHead();
  }

  /** Says why not: engines try no second time after DENIED, and ask the registry. */
  void refuse(int status, String reason) throws IOException {
    Map<String, ?> errors = Map.of("errors", List.of(Map.of("code", "DENIED", "message", reason)));
    with("Content-Type", "application/json");
    bytes(status, Mappers.STRICT.writeValueAsString(errors).getBytes(StandardCharsets.UTF_8));
  }

  void bytes(int status, byte[] content) throws IOException {
    exchange.answer(status, Map.of(), content.length).write(content);
  }

  /** Answers without content, which would have had that length. */
  void empty(int status, long length) {
    exchange.answer(status, Map.of(), length);
  }

  /** Sends bytes from one on. */
  interface Content {
    void write(long from, OutputStream out) throws IOException;
  }

  /** Sends a content, or what follows the part of it that the other side has. */
  void content(long total, Content content) throws IOException {
    with("Accept-Ranges", "bytes");
    if (isHead()) {
      empty(200, total);
      return;
    }
    long from = from();
    if (from > 0 && from >= total) {
      refuse(UNSATISFIABLE, "there is no more");
      return;
    }
    if (from > 0) {
      with("Content-Range", "bytes %d-%d/%d".formatted(from, total - 1, total));
    }
    content.write(from, exchange.answer(from > 0 ? 206 : 200, Map.of(), total - from));
  }

  private long from() {
    String range = exchange.field("Range").orElse("");
    Matcher first = RANGE.matcher(range);
    return first.matches() ? Long.parseLong(first.group(1)) : 0;
  }

  /** Writes a file from one byte on. */
  static void copy(Path file, long from, OutputStream out) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      in.skipNBytes(from);
      long unused = in.transferTo(out);
    }
  }
}
