package community.cloudy.services.web.acme;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.base.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LegoTest {
  @TempDir private Path folder;

  private Optional<String> obstacle(String version) throws IOException {
    Path program = folder.resolve(version);
    Files.writeString(program, "#!/bin/sh\necho lego version " + version + " linux/amd64\n");
    assertThat(program.toFile().setExecutable(true)).isTrue();
    return Lego.obstacle(program).map(Message::toString);
  }

  @Test
  void refusesOnlyAVersionThatIsKnownToBeLater() throws IOException {
    assertThat(obstacle("4.9.1")).isEmpty();
    assertThat(obstacle("dev")).isEmpty();
    assertThat(obstacle("v5.3.0").orElseThrow()).contains("needs lego 4", "has version 5");
  }
}
