package community.cloudy.agent.api.call;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import community.cloudy.auth.Role;
import community.cloudy.base.Message;
import community.cloudy.services.spi.json.Json;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Hides from viewers what may hold secrets. Compose fills a stack's variables into commands, labels
 * and options, and programs write them into their logs.
 *
 * @param applies whether the caller is less than an operator
 */
public record Redaction(boolean applies) {
  /** Stands in place of a value. */
  public static final String HIDDEN = "(hidden)";

  private static final Pattern OPEN_LABELS =
      Pattern.compile(
          "com\\.docker\\.compose\\.(project|service|volume|network)|cloudy\\.service\\.(type|name|port)");

  /**
   * What stands before the output of a program in the node's messages: the current phrases,
   * Compose's own, and those that releases stored.
   */
  private static final List<String> QUOTES =
      List.of(
          beforeOutput(Message.of("quoted-log", HIDDEN)),
          beforeOutput(Message.of("quoted-health-check", HIDDEN)),
          beforeOutput(Message.of("compose-says", HIDDEN)),
          "container is unhealthy:",
          "It wrote last:",
          "Its health check said:",
          "Compose says:");

  private static final Pattern QUOTE =
      Pattern.compile(QUOTES.stream().map(Pattern::quote).collect(Collectors.joining("|")));

  /** A cached answer is sent many times, and searching it took a quarter of each request. */
  private static volatile WeakReference<byte[]> lastWithoutQuote = new WeakReference<>(new byte[0]);

  /** Several times faster than the pattern, and every answer to a viewer is searched. */
  private static boolean hasQuote(String text) {
    return QUOTES.stream().anyMatch(text::contains);
  }

  private static String beforeOutput(Message quote) {
    String text = quote.toString();
    return text.substring(0, text.indexOf(HIDDEN)).strip();
  }

  /** Returns the one for a caller. */
  public static Redaction of(Caller caller) {
    return new Redaction(
        !caller.isTenant()
            && caller.person().filter(person -> person.role().includes(Role.OPERATOR)).isEmpty());
  }

  /** Tells whether the caller may know the value of that label. */
  public boolean showsLabel(String name) {
    return !applies || OPEN_LABELS.matcher(name).matches();
  }

  /** Returns labels or driver options, by name. */
  public Map<String, String> labels(Map<String, String> labels) {
    Map<String, String> shown = new TreeMap<>(labels);
    shown.replaceAll((name, value) -> showsLabel(name) ? value : HIDDEN);
    return shown;
  }

  /** Returns a text that a container or its engine wrote. */
  public String text(String text) {
    return applies ? HIDDEN : text;
  }

  /** Returns a command line. */
  public List<String> arguments(List<String> arguments) {
    return applies && !arguments.isEmpty() ? List.of(HIDDEN) : arguments;
  }

  /** Cuts quoted output from an answer; failures reach jobs, stacks, backups and modules alike. */
  public Answer answer(Answer answer) {
    if (!applies
        || !(answer instanceof Reply reply)
        || !reply.contentType().equals("application/json")) {
      return answer;
    }
    byte[] body = reply.body().array();
    if (lastWithoutQuote.refersTo(body)) {
      return reply;
    } else if (hasQuote(new String(body, StandardCharsets.UTF_8))) {
      return reply.withBody(Json.write(cut(Json.read(body))));
    }
    lastWithoutQuote = new WeakReference<>(body);
    return reply;
  }

  /** Cuts quoted output from an event. */
  public String json(String json) {
    return applies && hasQuote(json)
        ? Json.text(cut(Json.read(json.getBytes(StandardCharsets.UTF_8))))
        : json;
  }

  private static JsonNode cut(JsonNode json) {
    if (json.isArray()) {
      ArrayNode items = Json.array();
      json.forEach(item -> items.add(cut(item)));
      return items;
    } else if (json.isObject()) {
      ObjectNode fields = Json.object();
      json.properties().forEach(field -> fields.set(field.getKey(), cut(field.getValue())));
      // The parts for translation repeat the text.
      json.properties().stream()
          .filter(field -> !field.getValue().equals(fields.get(field.getKey())))
          .forEach(field -> fields.remove(field.getKey() + "_said"));
      return fields;
    }
    Matcher quote = QUOTE.matcher(json.asText());
    return quote.find()
        ? TextNode.valueOf(json.asText().substring(0, quote.end()) + " " + HIDDEN)
        : json;
  }
}
