package community.cloudy.containers.stacks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FileModesTest {
  @TempDir private Path root;

  @ParameterizedTest
  @CsvSource({
    "., rwx------",
    "www, rwxr-xr-x",
    "www/a, rwxr-xr-x",
    "www/a/page, rw-r--r--",
    "start, rwxr-xr-x",
    "tool, rwxr-xr-x",
    "secrets/key, rw-------"
  })
  void containersCanReadAndRunAllButSecrets(String file, String mode) throws IOException {
    Path home = root.resolve("stack");

    new StackFolder(home)
        .write(
            StackFiles.of("")
                .with("www/a/page", "#")
                .with("start", "#!/bin/sh")
                .with("tool", "\177ELF.")
                .with("secrets/key", "#!"));

    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(home.resolve(file))))
        .isEqualTo(mode);
  }
}
