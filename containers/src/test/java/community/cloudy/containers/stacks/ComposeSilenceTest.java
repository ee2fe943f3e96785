package community.cloudy.containers.stacks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.containers.process.Command;
import community.cloudy.containers.stacks.deploy.ComposeProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ComposeSilenceTest {
  private static Command.Result run(String script, Duration silence) throws IOException {
    Path root = Path.of("/");
    return new ComposeProgram(root, Map.of())
        .run(List.of("sh"), List.of("-c", script), root, silence, 1024);
  }

  @Test
  void aBuildThatPrintsOutlastsTheLimit() throws IOException {
    String steps = "for step in $(seq 45); do echo $step >&2; sleep 0.1; done";
    assertThat(run(steps, Duration.ofSeconds(4)).errors()).endsWith("45\n");
  }

  @Test
  void aSilentOneIsEnded() {
    assertThatThrownBy(() -> run("echo 1; sleep 60", Duration.ofMillis(200)))
        .hasMessageContaining("no progress");
  }
}
