package community.cloudy.gossip.discovery.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class Sha256Test {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(ints = {0, 100_000, 3_000_001})
  void aFileHasTheHashOfItsBytesWhoeverReckonsIt(int size) throws IOException {
    byte[] bytes = new byte[size];
    new Random(size).nextBytes(bytes);
    Path file = Files.write(folder.resolve("-a file"), bytes);

    assertThat(Sha256.of(file)).isEqualTo(Sha256.of(bytes));
    assertThat(Sha256.by("openssl", file)).contains(Sha256.of(bytes));
  }

  @ParameterizedTest
  @ValueSource(strings = {"/no/openssl", "false", "echo"})
  void aProgramThatFailsOrSaysSomethingElseIsNotBelieved(String program) throws IOException {
    assertThat(Sha256.by(program, Files.createFile(folder.resolve("file")))).isEmpty();
  }
}
