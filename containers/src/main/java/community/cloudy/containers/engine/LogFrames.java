package community.cloudy.containers.engine;

import com.github.dockerjava.api.model.Frame;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Makes lines of a log's frames. Without a terminal the engine sends each line, or 16 KiB of one,
 * with its time before it, and docker-java hands that on in pieces: of 1 KiB, or as much as had
 * arrived. With a terminal, frames are cut anywhere, and so are lines found in them.
 */
final class LogFrames {
  private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[\\d:]{8}\\.\\d{9}Z ");
  private static final int TIME_LENGTH = 31;

  private final Consumer<LogLine> lines;
  private final ByteArrayOutputStream pending = new ByteArrayOutputStream();
  private LogLine.Stream pendingStream = LogLine.Stream.STDOUT;
  private Instant last = Instant.EPOCH;

  LogFrames(Consumer<LogLine> lines) {
    this.lines = lines;
  }

  void next(Frame frame) {
    byte[] bytes = frame.getPayload();
    switch (frame.getStreamType()) {
      case STDERR -> piece(bytes, LogLine.Stream.STDERR);
      case STDOUT, STDIN -> piece(bytes, LogLine.Stream.STDOUT);
      case RAW -> terminal(bytes);
    }
  }

  /** Gives out what is left without an end of line. */
  void end() {
    if (pending.size() > 0) {
      message(pending.toByteArray(), pendingStream);
      pending.reset();
    }
  }

  private void piece(byte[] bytes, LogLine.Stream stream) {
    if (bytes.length == 0) {
      return;
    }
    if (stream != pendingStream || beginsWithATime(bytes)) {
      end();
    }
    pendingStream = stream;
    pending.writeBytes(bytes);
    if (bytes[bytes.length - 1] == '\n' || pending.size() >= TIME_LENGTH + LogLine.MAX_LENGTH) {
      end();
    }
  }

  private static boolean beginsWithATime(byte[] bytes) {
    return bytes.length >= TIME_LENGTH
        && TIME.matcher(new String(bytes, 0, TIME_LENGTH, StandardCharsets.ISO_8859_1)).matches();
  }

  private void terminal(byte[] bytes) {
    for (byte next : bytes) {
      if (next == '\n' || pending.size() >= LogLine.MAX_LENGTH) {
        end();
      }
      if (next != '\n') {
        pending.write(next);
      }
    }
  }

  private void message(byte[] bytes, LogLine.Stream stream) {
    String text = new String(bytes, StandardCharsets.UTF_8);
    int space = text.indexOf(' ');
    if (space > 0) {
      try {
        last = Instant.parse(text.substring(0, space));
        text = text.substring(space + 1);
      } catch (DateTimeException e) {
        // A further piece of a line of a terminal: it has no time of its own.
      }
    }
    give(stream, text);
  }

  private void give(LogLine.Stream stream, String text) {
    String line = withoutEnd(text);
    int from = 0;
    do {
      int to = Math.min(line.length(), from + LogLine.MAX_LENGTH);
      lines.accept(new LogLine(last, stream, line.substring(from, to)));
      from = to;
    } while (from < line.length());
  }

  private static String withoutEnd(String text) {
    int end = text.length();
    while (end > 0 && (text.charAt(end - 1) == '\n' || text.charAt(end - 1) == '\r')) {
      end--;
    }
    return text.substring(0, end);
  }
}
