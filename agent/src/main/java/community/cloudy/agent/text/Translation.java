package community.cloudy.agent.text;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.base.Message;
import community.cloudy.containers.apps.Language;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.json.Said;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** Renders messages in one language, from the dashboard's translations. Immutable. */
public final class Translation {
  private static final String FILE = "/community/cloudy/agent/dashboard/said/%s.json.gz";
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{([1-9]?)}");

  private final JsonNode phrases;

  private Translation(JsonNode phrases) {
    this.phrases = phrases;
  }

  /** Reads the phrases each time, because they are seldom needed. English has no file. */
  public static Translation into(Language language) {
    return read(language.code());
  }

  /** Returns the dashboard's English for the steps of jobs, whose own phrases are bare verbs. */
  public static Translation ofSteps() {
    return read("steps");
  }

  private static Translation read(String name) {
    try (InputStream packed = Translation.class.getResourceAsStream(FILE.formatted(name))) {
      if (packed == null) {
        return new Translation(Json.object());
      }
      try (InputStream in = new GZIPInputStream(packed)) {
        return new Translation(Json.read(in.readAllBytes()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the text; parts without a translation stay in English. */
  public String of(Message message) {
    return phrases.isEmpty() ? message.toString() : render(message.toString(), Said.of(message));
  }

  /** Returns the same for a text of an API answer, with its {@code _said} field. */
  public String of(String english, JsonNode said) {
    return render(english, said(said));
  }

  private static Optional<Said> said(JsonNode said) {
    List<Said.Value> values =
        said.path("values")
            .valueStream()
            .map(it -> new Said.Value(it.path("text").asText(), said(it.path("said"))))
            .toList();
    return Optional.ofNullable(said.path("code").textValue()).map(code -> new Said(code, values));
  }

  private String render(String english, Optional<Said> said) {
    if (said.isEmpty() || !phrases.has(said.get().code())) {
      return english;
    }
    List<Said.Value> values = said.get().values();
    Matcher place = PLACEHOLDER.matcher(phrases.path(said.get().code()).asText());
    StringBuilder text = new StringBuilder();
    int next = 0;
    while (place.find()) {
      int index = place.group(1).isEmpty() ? next++ : Integer.parseInt(place.group(1)) - 1;
      if (index >= values.size()) {
        return english;
      }
      Said.Value value = values.get(index);
      place.appendReplacement(text, Matcher.quoteReplacement(render(value.text(), value.said())));
    }
    return place.appendTail(text).toString();
  }
}
