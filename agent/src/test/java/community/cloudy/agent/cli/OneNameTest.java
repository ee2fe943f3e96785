package community.cloudy.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.agent.IdleAgent;
import community.cloudy.agent.modules.EchoModule;
import community.cloudy.agent.plugins.Plugins;
import community.cloudy.services.spi.ServiceModule;
import community.cloudy.services.spi.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** A thing has the same name in the dashboard, in the manual and in commands. */
final class OneNameTest {
  private static final CommandLine CLOUDY = Cloudy.commands(new IdleAgent());

  private final List<ServiceModule<?, ?>> modules =
      Plugins.load(Optional.empty()).modules().values().stream()
          .filter(module -> !(module instanceof EchoModule))
          .toList();

  private static String file(ServiceModule<?, ?> module, String name) throws IOException {
    return Files.readString(Path.of("../services", module.descriptor().id(), name));
  }

  @Test
  void aModulesNameIsInItsTitleAndIsItsCommand() {
    assertThat(modules).extracting(ServiceModule::name).isNotEmpty().doesNotHaveDuplicates();
    for (ServiceModule<?, ?> module : modules) {
      String title = module.descriptor().titles().getOrDefault("en", "");
      assertThat(title.toLowerCase(Locale.ROOT).replace("-", "").split(" ", -1))
          .containsSequence(module.name().split("-", -1));
      assertThat(CLOUDY.getSubcommands())
          .hasEntrySatisfying(
              module.name(),
              it ->
                  assertThat(it.getCommand().getClass().getName())
                      .contains(".services." + module.descriptor().id() + "."));
    }
  }

  @Test
  void theMenuAndTheManualHaveAModulesTitle() throws IOException {
    for (ServiceModule<?, ?> module : modules) {
      Map<String, String> title = module.descriptor().titles();
      assertThat(file(module, "README.md")).startsWith("# " + title.get("en"));
      String room = file(module, "dashboard/index.ts").replaceAll("\\s+", " ");
      if (room.contains(" page: ")) {
        assertThat(room)
            .contains(
                "title: texts('%s', '%s', '%s')"
                    .formatted(title.get("en"), title.get("ca"), title.get("es")));
      }
    }
  }

  @Test
  void theStepsOfJobsAreToldAsInTheDashboard() throws IOException {
    Cloudy cloudy = CLOUDY.getCommand();
    Path phrases = Path.of("../gossip/base/src/main/resources/META-INF/cloudy/phrases.json");
    assertThat(Json.read(Files.readAllBytes(phrases)).propertyStream().map(Map.Entry::getKey))
        .filteredOn(code -> code.startsWith("step-"))
        .isNotEmpty()
        .allSatisfy(code -> assertThat(step(cloudy, code)).matches("[A-Z][a-z]+ing.*"));
    assertThat(step(cloudy, "step-save")).isEqualTo("Saving data");
    assertThat(step(cloudy, "of-a-plug-in")).isEqualTo("as it is");
  }

  private static String step(Cloudy cloudy, String code) {
    String job =
        """
        {"step": "as it is", "step_said": {"code": "%s", "values": [{"text": "data"}]}}"""
            .formatted(code);
    return cloudy.step(Json.read(job.getBytes(StandardCharsets.UTF_8)));
  }
}
