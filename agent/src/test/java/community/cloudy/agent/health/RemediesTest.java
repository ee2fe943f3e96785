package community.cloudy.agent.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import community.cloudy.agent.IdleAgent;
import community.cloudy.agent.cli.Cloudy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import picocli.CommandLine;

/** What the doctor advises is there: each command, and each key of the configuration. */
final class RemediesTest {
  private static final CommandLine CLOUDY = Cloudy.commands(new IdleAgent());

  @ParameterizedTest
  @EnumSource(Diagnosis.class)
  void namesWhatThereIs(Diagnosis diagnosis) throws IOException {
    String remedy =
        diagnosis.fix(Map.of("stack", "notes", "module", "web", "service", "shop")).toString();

    Pattern.compile("cloudy ([a-z].*?)(?:[.:](?: |$)|$| to | and | reports )")
        .matcher(remedy)
        .results()
        .forEach(
            found ->
                assertThatCode(() -> CLOUDY.parseArgs(found.group(1).split(" ", -1)))
                    .as(found.group())
                    .doesNotThrowAnyException());
    String reference = Files.readString(Path.of("../docs/reference/configuration.md"));
    Pattern.compile("\\b(?:node|gossip|api|auth)(?:\\.[a-z_]+)+")
        .matcher(remedy)
        .results()
        .forEach(key -> assertThat(reference).contains("`" + key.group()));
  }
}
