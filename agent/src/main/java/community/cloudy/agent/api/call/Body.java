package community.cloudy.agent.api.call;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.Message;
import community.cloudy.services.spi.json.Json;
import community.cloudy.settings.Spelling;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/** The JSON object that a request carries. */
public final class Body {
  /** How many JSON values one may have. */
  public static final int MAX_VALUES = 20_000;

  /** How many faults a refusal lists: each takes far more memory than what it is about. */
  static final int MAX_FAULTS = 100;

  private static final int MAX_PEEKED = 16;

  private final ObjectNode object;

  /** Takes {@code bytes}; none at all mean an empty object. */
  public Body(byte[] bytes) {
    object = bytes.length == 0 ? Json.object() : parsed(bytes);
  }

  private static ObjectNode parsed(byte[] bytes) {
    try {
      if (Json.read(bytes, MAX_VALUES) instanceof ObjectNode object) {
        return object;
      }
    } catch (IllegalArgumentException e) {
      throw new ApiException(ProblemCode.BAD_REQUEST, Message.of("request-not-read", e));
    }
    throw new ApiException(ProblemCode.BAD_REQUEST, Message.of("request-not-object"));
  }

  /**
   * Returns it as a record.
   *
   * @throws ApiException with all that is wrong
   */
  public <T extends Record> T as(Class<T> type) {
    return Reading.of(type, object, false);
  }

  /**
   * Makes something of what was read.
   *
   * @param name of the field whose fault it is if {@code maker} refuses; empty for the whole
   * @throws ApiException if it does
   */
  public static <T> T made(String name, Supplier<T> maker) {
    try {
      return maker.get();
    } catch (IllegalArgumentException e) {
      throw refusal(name, Message.from(e));
    }
  }

  /** Returns what says that a field is wrong. */
  public static ApiException refusal(String name, Message detail) {
    return ApiException.badRequest(
        List.of(Problem.Fault.pointer(name.isEmpty() ? "#" : "#/" + name, detail)));
  }

  /** Checks that it holds nothing. */
  public void end() {
    only(Set.of());
  }

  /**
   * Leaves the reading to somebody else, who knows these fields.
   *
   * @throws ApiException if there are others
   */
  public void only(Set<String> names) {
    List<Problem.Fault> faults = new ArrayList<>();
    object
        .fieldNames()
        .forEachRemaining(
            name -> {
              if (!names.contains(name) && faults.size() < MAX_FAULTS) {
                Message detail = Spelling.unknownKey(name, new TreeSet<>(names));
                faults.add(Problem.Fault.pointer("#/" + name, detail));
              }
            });
    if (!faults.isEmpty()) {
      throw ApiException.badRequest(faults);
    }
  }

  /** Returns everything, for somebody else to check. */
  public ObjectNode whole() {
    return object;
  }

  /** Returns what is given for {@code name}, unread and unchecked, for the audit log. */
  public String peek(String name) {
    JsonNode value = object.path(name);
    if (value.isArray()) {
      return StreamSupport.stream(value.spliterator(), false)
          .limit(MAX_PEEKED)
          .map(JsonNode::asText)
          .collect(Collectors.joining(" "));
    }
    return value.asText();
  }
}
