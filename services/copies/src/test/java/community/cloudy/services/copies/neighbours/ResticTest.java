package community.cloudy.services.copies.neighbours;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.services.copies.settings.OwnSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ResticTest {
  @TempDir private Path folder;

  /** Returns the arguments that a restic with that help is run with. */
  private String arguments(String help) throws IOException {
    return restic(help).run("backup");
  }

  private Restic restic(String help) throws IOException {
    Path program = folder.resolve("restic.sh");
    Files.writeString(
        program,
        "#!/bin/sh\nif [ \"$1\" = --help ]; then echo '%s'; else echo \"$@\"; exec cat; fi\n"
            .formatted(help));
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    OwnSettings settings =
        new OwnSettings(List.of(), Optional.empty(), Optional.empty(), true, program);
    return new Restic(settings, folder, () -> "rest:", "secret");
  }

  @Test
  void aResticThatGivesUpOnSlowRequestsIsToldToWait() throws IOException {
    assertThat(arguments("  --stuck-request-timeout duration"))
        .contains("--stuck-request-timeout=24h");
  }

  @Test
  void anOlderOneGetsNoOptionThatItWouldRefuse() throws IOException {
    assertThat(arguments("  --quiet")).contains("backup").doesNotContain("stuck");
  }

  @Test
  void aSourceThatFailsAtOnceIsNamedAsTheCause() throws Exception {
    Restic restic = restic("");
    for (int i = 0; i < 200; i++) {
      assertThatThrownBy(
              () ->
                  restic.feed(
                      List.of("backup"),
                      out -> {
                        throw new IOException("no key");
                      }))
          .isInstanceOf(UnreadableException.class);
    }
  }
}
