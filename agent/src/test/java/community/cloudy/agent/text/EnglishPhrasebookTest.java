package community.cloudy.agent.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.base.Message;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.json.RecordJson;
import community.cloudy.services.spi.json.Said;
import community.cloudy.services.spi.json.Sentence;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class EnglishPhrasebookTest {
  private final EnglishPhrasebook phrases = new EnglishPhrasebook();

  /** Writes what was found as {@code code(value, code(value))}. */
  private String found(String text) {
    return phrases.find(text).map(EnglishPhrasebookTest::written).orElse("nothing");
  }

  private static String written(Said said) {
    return said.code()
        + said.values().stream()
            .map(value -> value.said().map(EnglishPhrasebookTest::written).orElse(value.text()))
            .collect(Collectors.joining(" | ", "(", ")"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '=',
      value = {
        "no answer in time = no-answer-in-time()",
        "Caddy has exited: exit 1 = caddy-has-ended(exit 1)",
        "must be a number from 1 to 9 = number-bounds(1 | 9)",
        "port 80 is in use. Choose another, or leave it empty = port-in-use(80)",
        "3 of 4 devices answer = devices-answer(3 | 4)",
        "Could not write /a: b: c. Free up disk space. = not-written-make-room(/a | b: c)",
        "answered in 5 ms = answered-in( | 5 ms)",
      })
  void findsTheValuesInOrder(String text, String expected) {
    assertThat(found(text)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '=',
      value = {
        "Could not sing: the song is long = deed-failed(sing | the song is long)",
        "Could not read the store: it is closed. = store-not-read(it is closed)",
        "Could not sing: Caddy says: no. Ask it. = caddy-refuses(sing | no | Ask it.)",
      })
  void theSentenceThatSaysMoreIsMeant(String text, String expected) {
    assertThat(found(text)).isEqualTo(expected);
  }

  @Test
  void aValueMayBeASentenceAndSoOnFourDeep() {
    assertThat(found("Could not start web: Caddy has exited: no answer"))
        .isEqualTo("not-started(web | caddy-has-ended(no-answer()))");
    assertThat(found("it failed: it failed: it failed: it failed: no answer"))
        .isEqualTo("it-failed(it-failed(it-failed(it-failed(no answer))))");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "healthy",
        "Caddy",
        "Caddy has exited",
        "My Caddy has exited: exit 1",
        "caddy has exited: exit 1",
        "No answer in time",
        "port  is in use. Choose another, or leave it",
      })
  void whatOthersSayWithSomeOfTheSameWordsIsNotKnown(String text) {
    assertThat(phrases.find(text)).isEmpty();
  }

  @Test
  void aStrangersBracesAreWhatStandsThere() {
    assertThat(found("Caddy has exited: {} {2}\n<b>")).isEqualTo("caddy-has-ended({} {2}\n<b>)");
  }

  private record Report(
      @Sentence String evidence,
      @Sentence Optional<String> problem,
      @Sentence Map<String, String> seen,
      @Sentence List<String> reasons) {}

  @Test
  void whatATextSaysStandsBesideIt() {
    JsonNode known =
        RecordJson.of(
            new Report(
                "Caddy has exited: no answer",
                Optional.of("none yet"),
                Map.of("a", "yes"),
                List.of("yes", "so be it")));
    JsonNode unknown =
        RecordJson.of(new Report("healthy", Optional.empty(), Map.of("a", "healthy"), List.of()));

    assertThat(Json.text(known))
        .isEqualTo(
            """
            {"evidence":"Caddy has exited: no answer",\
            "evidence_said":{"code":"caddy-has-ended","values":\
            [{"text":"no answer","said":{"code":"no-answer","values":[]}}]},\
            "problem":"none yet","problem_said":{"code":"none-yet","values":[]},\
            "seen":{"a":"yes"},"seen_said":{"a":{"code":"yes","values":[]}},\
            "reasons":["yes","so be it"],"reasons_said":\
            [{"text":"yes","said":{"code":"yes","values":[]}},{"text":"so be it"}]}\
            """);
    assertThat(Json.text(unknown))
        .isEqualTo(
            "{\"evidence\":\"healthy\",\"seen\":{\"a\":\"healthy\"},"
                + "\"reasons\":[],\"reasons_said\":[]}");
  }

  @Test
  void aCodedMessageIsNotParsedAndItsNamesStayNames() {
    Message coded = Message.of("not-read", "a: b", Message.of("stack-busy", "start"));
    Message stored = Message.of("not-read", "yes", Message.uncoded("no answer"));

    assertThat(Said.of(coded).map(EnglishPhrasebookTest::written))
        .hasValue("not-read(a: b | stack-busy(start))");
    assertThat(Said.of(stored).map(EnglishPhrasebookTest::written))
        .hasValue("not-read(yes | no-answer())");
  }
}
