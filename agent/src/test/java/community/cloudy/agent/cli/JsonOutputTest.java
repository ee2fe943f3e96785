package community.cloudy.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.agent.IdleAgent;
import community.cloudy.agent.api.ApiRig;
import community.cloudy.services.spi.json.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** What {@code -o json} prints. ArchitectureTest requires each command to print a result. */
final class JsonOutputTest {
  @TempDir private Path folder;

  private static JsonNode parsed(String text) {
    return Json.read(text.getBytes(StandardCharsets.UTF_8));
  }

  private JsonNode json(int exitCode, String line) {
    Shell shell = new Shell(folder.resolve("sock"));
    assertThat(shell.run(line.split(" ", -1))).as(line + ": " + shell.err()).isEqualTo(exitCode);
    return parsed(shell.out());
  }

  private JsonNode problem(int exitCode, String type, String line) {
    JsonNode problem = json(exitCode, line);
    assertThat(problem.path("type").asText()).as(line).isEqualTo("urn:cloudy:problem:" + type);
    assertThat(problem.path("exit_code").asInt()).isEqualTo(exitCode);
    assertThat(problem.path("detail").asText()).isNotEmpty();
    return problem;
  }

  private static Stream<CommandLine> below(CommandLine command) {
    return command.getSubcommands().values().stream()
        .distinct()
        .flatMap(it -> Stream.concat(Stream.of(it), below(it)));
  }

  /** With an unknown option, so that none is run. One parser serves all: each takes a while. */
  @Test
  void everyCommandTakesItAndReportsMisuseAsAProblem() {
    CommandLine root = Cloudy.commands(new IdleAgent()).setErr(new PrintWriter(new StringWriter()));
    Cloudy cloudy = root.getCommand();
    List<String> names = below(root).map(it -> it.getCommandSpec().qualifiedName(" ")).toList();

    for (String name : names) {
      StringWriter out = new StringWriter();
      root.setOut(new PrintWriter(out, true));
      String[] words = (name.substring("cloudy ".length()) + " -o json --nonsense").split(" ", -1);

      assertThat(cloudy.execute(root, words)).as(name).isEqualTo(Cloudy.WRONG_USE);
      assertThat(parsed(out.toString()).path("type").asText()).as(name).endsWith(":usage");
    }
    assertThat(names).contains("cloudy config check", "cloudy dns export", "cloudy graphs list");
    assertThat(below(root)).allMatch(it -> it.getCommandSpec().findOption("-o").inherited());
  }

  @Test
  void reportsWhatFailsWithoutAnAgent() throws IOException {
    Path wrong = Files.writeString(folder.resolve("wrong.yaml"), "node: {nmae: attic}");

    problem(3, "agent-unreachable", "members -o json");
    problem(3, "agent-unreachable", "--output=json dns zones");
    problem(2, "usage", "members --sort -o json");
    problem(2, "usage", "nonsense -ojson");
    problem(2, "usage", "install wiki -o json");
    assertThat(
            problem(2, "configuration", "config check -o json --config " + wrong)
                .at("/errors/0/place")
                .asText())
        .contains("wrong.yaml");
  }

  @Test
  void printsResultsAndTheAgentsProblems() throws IOException {
    try (ApiRig rig = new ApiRig(folder)) {
      problem(1, "not-found", "why nope -o json");
      assertThat(
              problem(1, "bad-request", "audit --since never -o json --api unix:" + rig.socket())
                  .at("/errors/0/parameter")
                  .asText())
          .isEqualTo("since");
      assertThat(
              json(
                      0,
                      "config check --syntax-only -o json --config "
                          + folder.resolve("cloudy.yaml"))
                  .path("valid")
                  .asBoolean())
          .isTrue();
    }
    assertThat(json(0, "keygen -o json").path("key").asText()).hasSize(44);
    assertThat(json(0, "help members -o json").path("text").asText()).contains("cloudy members");
  }

  @Test
  void suggestsItForJsonAndLeavesAContainersOptionsAlone() {
    Shell shell = new Shell(folder.resolve("sock"));

    assertThat(shell.run("members", "--json")).isEqualTo(2);
    assertThat(shell.err()).contains("did you mean -o json?");
    assertThat(shell.run("exec", "--nonsense", "wiki", "ip", "-o", "json")).isEqualTo(2);
    assertThat(shell.out()).isEmpty();
  }
}
