package community.cloudy.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.agent.IdleAgent;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

final class UsageTest {
  private final CommandLine cloudy = Cloudy.commands(new IdleAgent());

  private static String said(String line) {
    Shell shell = new Shell(Path.of("/nonexistent/cloudy.sock"));
    return shell.run(line.split(" ", -1)) + " " + shell.out() + shell.err();
  }

  private static Stream<CommandLine> below(CommandLine command) {
    return Stream.concat(
        Stream.of(command),
        command.getSubcommands().values().stream().distinct().flatMap(UsageTest::below));
  }

  @Test
  void theFirstHelpFitsOnTwoScreensAndLeadsToTheRest() {
    assertThat(said("--help").lines()).hasSizeLessThanOrEqualTo(50);
    assertThat(said("--help"))
        .contains("First steps:", "cloudy help --all")
        .doesNotContain("keygen");
    assertThat(said("help --all")).startsWith("0 ").contains("keygen", "reverse-proxy");
  }

  @Test
  void everyArgumentAndOptionIsDescribed() {
    assertThat(below(cloudy).flatMap(it -> it.getCommandSpec().args().stream()))
        .filteredOn(it -> !it.hidden() && String.join("", it.description()).isBlank())
        .isEmpty();
  }

  @Test
  void aCommandsHelpHasAnExampleAndKeepsGlobalOptionsApart() {
    assertThat(said("config check --help"))
        .startsWith("0 Usage: cloudy config check [--for-restart]")
        .containsSubsequence(
            "--syntax-only",
            "Examples:",
            "cloudy config check --config",
            "Global options:",
            "--api")
        .containsOnlyOnce("--api");
  }

  @Test
  void noHelpBreaksAWordOrIsWiderThanATerminal() {
    assertThat(below(cloudy))
        .allSatisfy(
            command -> {
              String help = command.getUsageMessage();
              assertThat(help.lines())
                  .allMatch(it -> it.length() <= 80 || !it.strip().contains(" "));
              command.getCommandSpec().args().stream()
                  .filter(it -> !it.hidden() && !it.inherited())
                  .flatMap(it -> Stream.of(it.description()))
                  .flatMap(it -> Stream.of(it.split(" ", -1)))
                  .filter(it -> !it.contains("%"))
                  .forEach(word -> assertThat(help).contains(word));
            });
  }

  @Test
  void thirtyCommandsHaveExamplesThatTheyAccept() {
    assertThat(
            Examples.all().stream()
                .map(
                    it ->
                        cloudy
                            .parseArgs(it.substring("cloudy ".length()).split(" ", -1))
                            .asCommandLineList())
                .map(it -> it.get(it.size() - 1))
                .distinct())
        .hasSizeGreaterThanOrEqualTo(30);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "membres | There is no command membres. Did you mean cloudy members?",
        "xyzzy | There is no command xyzzy. See cloudy help --all.",
        "stack craete x | There is no command craete. Did you mean cloudy stack create?",
        "services --tpye=web | There is no option --tpye. Did you mean --type?",
        "config check my.yaml | Unexpected argument my.yaml. See cloudy config check --help."
      })
  void aTypoGetsOneSuggestionAtMost(String typed, String expected) {
    assertThat(said(typed)).isEqualTo("2 " + expected + "\n");
  }
}
