package community.cloudy.containers.stacks.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A stand-in for Compose 1 that tells what it loads distutils from; there is no other Compose. */
class ComposeProgramTest {
  private static final String COMPOSE =
      """
      #!/bin/sh
      FIRST
      echo "docker-compose version 1.29.2, by ${SETUPTOOLS_USE_DISTUTILS:-setuptools}"
      """;

  @TempDir Path folder;

  private String said(String first) throws IOException {
    Path file =
        Files.writeString(folder.resolve("docker-compose"), COMPOSE.replace("FIRST", first));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    Path unused = Files.createSymbolicLink(folder.resolve("setpriv"), Path.of("/usr/bin/setpriv"));
    ComposeProgram program = new ComposeProgram(folder, Map.of("PATH", folder.toString()));
    List<String> command = program.get().command();
    assertThat(command).containsExactly("docker-compose");
    assertThat(program.get().major()).isEqualTo(1);
    return program
        .run(command, List.of("version"), folder, Duration.ofMinutes(1), 1000)
        .output()
        .strip();
  }

  @Test
  void startsWithoutSetuptools() throws Exception {
    assertThat(said("")).endsWith(", by stdlib");
  }

  @Test
  void startsWithSetuptoolsWherePythonHasNoDistutils() throws Exception {
    assertThat(said("[ -z \"$SETUPTOOLS_USE_DISTUTILS\" ] || exit 1")).endsWith(", by setuptools");
  }
}
