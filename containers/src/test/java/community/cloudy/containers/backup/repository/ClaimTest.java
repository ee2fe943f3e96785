package community.cloudy.containers.backup.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who keeps others from tidying up. */
final class ClaimTest {
  @TempDir private Path folder;

  @Test
  void isHeldWhileSomethingIsDoneAndNotAfterwards() throws IOException {
    Claim claim = new Claim(folder.resolve("claimed"));
    assertThat(claim.isHeld()).isFalse();

    claim.during(() -> assertThat(claim.isHeld()).isTrue());
    assertThatThrownBy(
            () ->
                claim.during(
                    () -> {
                      throw new IOException("the link dropped");
                    }))
        .hasMessage("the link dropped");

    assertThat(claim.isHeld()).isFalse();
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void whatAKilledProcessLeftHoldsNobodyUp() throws IOException {
    Claim claim = new Claim(Files.createFile(folder.resolve("claimed")));

    assertThat(claim.isHeld()).isFalse();
  }
}
