package community.cloudy.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.agent.IdleAgent;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PlainLineTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"ps", "members", "services", "status"})
  void isTheCommandThatTheParserFindsAndFailsAsThatDoes(String word) {
    var parser = Cloudy.commands(new IdleAgent());
    Object found = parser.getSubcommands().get(word).getCommand();
    Shell plain = new Shell(folder.resolve("sock"));
    Shell parsed = new Shell(folder.resolve("sock"));

    assertThat(PlainLine.parse(parser.getCommand(), word)).containsInstanceOf(found.getClass());
    assertThat(PlainLine.parse(parser.getCommand(), word, "--help")).isEmpty();
    assertThat(plain.run(word)).isEqualTo(parsed.run(word, "-o", "table")).isEqualTo(3);
    assertThat(plain.err()).isEqualTo(parsed.err()).startsWith("Could not reach the agent");
  }
}
