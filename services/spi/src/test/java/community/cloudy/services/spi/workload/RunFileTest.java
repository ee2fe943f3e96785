package community.cloudy.services.spi.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The next agent finds what the last one started, and takes nothing else for it. */
final class RunFileTest {
  @TempDir Path folder;
  private RunFile file;

  @BeforeEach
  void write() {
    file = new RunFile(folder.resolve("named.run"));
    file.write(ProcessHandle.current(), RunFile.hash(List.of("named")));
  }

  private static void replace(Path path, String pattern, String by) throws IOException {
    Files.writeString(path, Files.readString(path).replaceFirst(pattern, by));
  }

  private Optional<ProcessHandle> found() {
    return file.read().orElseThrow().process();
  }

  @Test
  void findsWhatWasStartedWhileTheClockSaid1970() throws IOException {
    replace(file.path(), " [0-9]+ ", " 12000 ");

    assertThat(found()).contains(ProcessHandle.current());
  }

  @Test
  void takesNoProcessOfAnotherBootForIt() throws IOException {
    replace(file.path(), " [0-9]+ ", " 12000 ");
    replace(folder.resolve("named.run.boot"), "-.*", "-another");

    assertThat(found()).isEmpty();
  }

  @Test
  void findsWhatAnOlderVersionStarted() throws IOException {
    Files.delete(folder.resolve("named.run.boot"));

    assertThat(found()).contains(ProcessHandle.current());
  }
}
