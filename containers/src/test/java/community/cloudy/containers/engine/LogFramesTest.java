package community.cloudy.containers.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.Frame;
import com.github.dockerjava.api.model.StreamType;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogFramesTest {
  private static final String TIME = "2026-11-24T10:00:00.000000001Z";

  private final List<LogLine> lines = new ArrayList<>();
  private final LogFrames frames = new LogFrames(lines::add);

  private void hear(StreamType stream, String text) {
    frames.next(new Frame(stream, text.getBytes(StandardCharsets.UTF_8)));
  }

  @Test
  void keepsTheStreamsApart() {
    hear(StreamType.STDOUT, TIME + " out\n");
    hear(StreamType.STDERR, TIME + " err\n");
    assertThat(lines)
        .containsExactly(
            new LogLine(Instant.parse(TIME), LogLine.Stream.STDOUT, "out"),
            new LogLine(Instant.parse(TIME), LogLine.Stream.STDERR, "err"));
  }

  @Test
  void findsTheLinesOfATerminalInWhateverPieces() {
    hear(StreamType.RAW, TIME + " fi");
    hear(StreamType.RAW, "rst\r\n" + TIME + " second");
    frames.end();
    assertThat(lines).extracting(LogLine::text).containsExactly("first", "second");
  }

  @Test
  void joinsALineWhereverItWasCut() {
    byte[] line = (TIME + " añadió 151\n").getBytes(StandardCharsets.UTF_8);
    for (int cut = 1; cut < line.length; cut++) {
      lines.clear();
      frames.next(new Frame(StreamType.STDERR, Arrays.copyOfRange(line, 0, cut)));
      frames.next(new Frame(StreamType.STDERR, Arrays.copyOfRange(line, cut, line.length)));
      assertThat(lines)
          .containsExactly(new LogLine(Instant.parse(TIME), LogLine.Stream.STDERR, "añadió 151"));
    }
  }

  @Test
  void lastWordsWithoutAnEndOfLineAreALineOfTheirOwn() {
    hear(StreamType.STDOUT, TIME + " bye");
    hear(StreamType.STDOUT, TIME + " hello");
    hear(StreamType.STDERR, TIME + " oh");
    frames.end();
    assertThat(lines)
        .extracting(line -> line.stream() + " " + line.text())
        .containsExactly("STDOUT bye", "STDOUT hello", "STDERR oh");
  }

  @Test
  void cutsALineWithoutEnd() {
    hear(StreamType.RAW, "x".repeat(3 * LogLine.MAX_LENGTH));
    hear(StreamType.STDOUT, TIME + " " + "y".repeat(LogLine.MAX_LENGTH + 1));
    frames.end();
    assertThat(lines).hasSize(5).allMatch(line -> line.text().length() <= LogLine.MAX_LENGTH);
  }

  @Test
  void keepsAnEmptyLine() {
    hear(StreamType.STDOUT, TIME + " \n");
    assertThat(lines).extracting(LogLine::text).containsExactly("");
  }
}
