package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.services.spi.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The sentences that have a code are those that the node says, and the dashboard knows them all.
 */
final class SaidTest {
  private static final Path PHRASES =
      Path.of("src/main/resources/community/cloudy/agent/text/phrases.json");

  private static JsonNode read(Path file) throws IOException {
    return Json.read(Files.readAllBytes(file));
  }

  private static List<String> codes(Path file) throws IOException {
    return read(file).properties().stream().map(Map.Entry::getKey).toList();
  }

  @Test
  void everySentenceIsStillSaid() throws IOException {
    Set<String> said = Sentences.of(Path.of(".."));

    assertThat(read(PHRASES).properties())
        .extracting(Map.Entry::getValue)
        .extracting(JsonNode::textValue)
        .isSubsetOf(said);
  }

  @Test
  void codesAreWordsInOrder() throws IOException {
    assertThat(codes(PHRASES)).isSorted().allMatch(code -> code.matches("[a-z0-9]+(-[a-z0-9]+)*"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ca", "es"})
  void everySentenceIsTranslated(String language) throws IOException {
    assertThat(codes(Path.of("dashboard/src/said", language + ".json"))).isEqualTo(codes(PHRASES));
  }
}
