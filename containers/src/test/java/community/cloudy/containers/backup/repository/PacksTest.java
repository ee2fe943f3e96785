package community.cloudy.containers.backup.repository;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.gossip.discovery.store.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PacksTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({"saved, 0 damaged", "rotten, 1 damaged"})
  void waitsUntilAnotherBackupHasMadeItsNewFileReadable(String content, String verdict)
      throws Exception {
    Path file = Files.writeString(folder.resolve(Sha256.of("saved".getBytes(UTF_8))), content);
    Files.setPosixFilePermissions(file, Set.of());
    List<String> command = new ArrayList<>();
    if (Files.isReadable(file)) {
      // Root would read it anyway.
      command.addAll(List.of("setpriv", "--bounding-set=-all", "--inh-caps=-all"));
    }
    command.add(Path.of(System.getProperty("java.home"), "bin/java").toString());
    command.addAll(
        List.of(
            "-cp", System.getProperty("java.class.path"), Agent.class.getName(), file.toString()));

    Process agent = new ProcessBuilder(command).redirectErrorStream(true).start();

    assertThat(new String(agent.getInputStream().readAllBytes(), UTF_8)).endsWith(verdict);
  }

  /** Checks a file, which becomes readable only once the check waits for that. */
  static final class Agent {
    private Agent() {}

    public static void main(String[] arguments) throws IOException {
      Path file = Path.of(arguments[0]);
      Thread checking = Thread.currentThread();
      Thread restic = new Thread(() -> share(file, checking));
      restic.setDaemon(true);
      restic.start();
      System.out.print(Packs.damaged(List.of(file)).size() + " damaged");
    }

    private static void share(Path file, Thread checking) {
      while (checking.getState() != Thread.State.TIMED_WAITING) {
        Thread.onSpinWait();
      }
      try {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--r-----"));
      } catch (IOException e) {
        throw new AssertionError(e);
      }
    }
  }
}
