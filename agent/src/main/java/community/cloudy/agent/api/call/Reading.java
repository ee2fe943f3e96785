package community.cloudy.agent.api.call;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import community.cloudy.agent.events.EventId;
import community.cloudy.auth.Secret;
import community.cloudy.base.Message;
import community.cloudy.containers.apps.Language;
import community.cloudy.containers.policy.Grant;
import community.cloudy.gossip.serf.wire.Bytes;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.json.Field;
import community.cloudy.services.spi.json.RecordJson;
import community.cloudy.settings.Spelling;
import community.cloudy.settings.Values;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Makes a record of what a caller gives, within the bounds that {@link Doc} names, and collects all
 * that is wrong with it.
 *
 * <p>These may be left out: what has a fallback, what is optional, a {@code boolean}, which is
 * false then (a {@code Boolean} must be given), and lists and maps that have no least size. {@link
 * Bytes} are a text of any length and many lines.
 */
public final class Reading {
  private static final int MAX_TEXT = 400;
  private static final Map<Class<?>, Function<String, Object>> PARSERS =
      Map.of(
          boolean.class, Values::flag,
          Boolean.class, Values::flag,
          Duration.class, Query::time,
          Instant.class,
              text -> time(() -> Instant.parse(text), "time such as 2026-11-24T10:00:00Z"),
          LocalTime.class, text -> time(() -> LocalTime.parse(text), "time of day such as 03:30"),
          Language.class, Reading::language,
          EventId.class, EventId::parse,
          Grant.class, Grant::parse);

  private final boolean isQuery;
  private final List<Problem.Fault> faults = new ArrayList<>();
  private int refusals;

  private Reading(boolean isQuery) {
    this.isQuery = isQuery;
  }

  /**
   * Makes a record of type {@code type}.
   *
   * @param isQuery whether {@code given} are parameters and not the content of a request
   * @throws ApiException with all that is wrong, unknown fields included
   */
  public static <T extends Record> T of(Class<T> type, ObjectNode given, boolean isQuery) {
    Reading reading = new Reading(isQuery);
    Optional<Object> made = reading.object(type, isQuery ? "" : "#", given);
    return type.cast(made.orElseThrow(() -> ApiException.badRequest(reading.faults)));
  }

  /** Tells whether a type is written as a text, though it may be a record. */
  public static boolean isText(Class<?> type) {
    return PARSERS.containsKey(type);
  }

  private Optional<Object> object(Class<?> type, String at, JsonNode given) {
    if (!given.isObject()) {
      return refuse(at, Message.of("object-form"));
    }
    int before = refusals;
    Set<String> known = new TreeSet<>();
    Optional<Object> made = fields(type, at, given, known);
    given
        .fieldNames()
        .forEachRemaining(
            name -> {
              // Guessing what was meant is slow, so it stops once the list is full and this is
              // refused.
              boolean counts = refusals < Body.MAX_FAULTS || refusals == before;
              if (counts && !known.contains(name)) {
                refuse(at + "/" + escaped(name), Spelling.unknownKey(name, known));
              }
            });
    return refusals == before ? made : Optional.empty();
  }

  private Optional<Object> fields(Class<?> type, String at, JsonNode given, Set<String> known) {
    Field.flat(Field.doc(type).told()).forEach(field -> known.addAll(field.names()));
    List<Object> values = new ArrayList<>();
    List<Field> fields = Field.of(type);
    for (Field field : fields) {
      Optional<Object> value;
      if (field.isFlat()) {
        value = fields(field.record(), at, given, known);
      } else {
        known.addAll(field.names());
        value = field(field, at, given);
      }
      value.ifPresent(values::add);
    }
    return values.size() == fields.size()
        ? Optional.of(Field.make(type, values))
        : Optional.empty();
  }

  private Optional<Object> field(Field field, String at, JsonNode given) {
    JsonNode value = given.path(field.name());
    String[] fallback = field.doc().fallback();
    if (value.isMissingNode() && field.type() == boolean.class && fallback.length == 0) {
      return Optional.of(false);
    }
    return value(
        field.type(),
        field.doc(),
        isQuery ? field.name() : at + "/" + field.name(),
        value.isMissingNode() && fallback.length > 0 ? TextNode.valueOf(fallback[0]) : value);
  }

  private Optional<Object> value(Type type, Doc doc, String at, JsonNode given) {
    if (!(type instanceof ParameterizedType generic)) {
      return single((Class<?>) type, doc, at, given);
    }
    Type[] of = generic.getActualTypeArguments();
    if (generic.getRawType() == List.class) {
      return items(of[0], doc, at, given);
    } else if (generic.getRawType() == Map.class) {
      return entries(of[1], doc, at, given);
    }
    boolean isEmpty = given.isTextual() && given.asText().isEmpty() && of[0] != Bytes.class;
    boolean isNothing = given.isMissingNode() || isEmpty;
    return isNothing
        ? Optional.of(Optional.empty())
        : value(of[0], doc, at, given).map(Optional::of);
  }

  private Optional<Object> items(Type of, Doc doc, String at, JsonNode given) {
    long least = Math.max(0, doc.min());
    if (given.isMissingNode() && least == 0) {
      return Optional.of(List.of());
    } else if (!given.isArray() || given.size() < least || given.size() > doc.max()) {
      String what = of instanceof Class<?> type && type.isRecord() ? "objects" : "texts";
      return refuse(at, Message.of("list-bounds", least, doc.max(), what));
    }
    List<Object> items = new ArrayList<>();
    for (int i = 0; i < given.size(); i++) {
      value(of, doc, isQuery ? at : at + "/" + i, given.get(i)).ifPresent(items::add);
    }
    return Optional.of(items);
  }

  private Optional<Object> entries(Type of, Doc doc, String at, JsonNode given) {
    if (!given.isMissingNode() && (!given.isObject() || given.size() > doc.max())) {
      return refuse(at, Message.of("object-too-large", doc.max()));
    }
    Map<String, Object> entries = new LinkedHashMap<>();
    for (Map.Entry<String, JsonNode> entry : given.properties()) {
      String key = entry.getKey();
      String place = at + "/" + escaped(key);
      text(place, 1, TextNode.valueOf(key));
      (of == String.class
              ? text(place, 0, entry.getValue())
              : value(of, doc, place, entry.getValue()))
          .ifPresent(value -> entries.put(key, value));
    }
    return Optional.of(entries);
  }

  private Optional<Object> single(Class<?> type, Doc doc, String at, JsonNode given) {
    if (type == JsonNode.class) {
      return Optional.of(given);
    } else if (type.isRecord() && !isText(type)) {
      return object(type, at, given);
    } else if (type == String.class) {
      return text(at, doc.fallback().length > 0 ? 0 : 1, given);
    } else if (type == Bytes.class && given.isTextual()) {
      return doc.base64()
          ? made(at, () -> base64(given.textValue()))
          : Optional.of(Bytes.utf8(given.textValue()));
    } else if (type == Bytes.class) {
      return refuse(at, Message.of("text-form"));
    } else if (type == Secret.class) {
      // What is wrong with it never quotes it.
      return given.isTextual() && !given.textValue().isEmpty()
          ? Optional.of(Secret.of(given.textValue()))
          : refuse(at, Message.of("text-is-empty"));
    }
    return given.isMissingNode() && type.isRecord()
        ? refuse(at, Message.of("text-form"))
        : made(at, () -> parsed(type, doc, given.asText()));
  }

  private Optional<Object> text(String at, int least, JsonNode given) {
    if (!given.isTextual()) {
      return refuse(at, Message.of("text-form"));
    }
    String text = given.textValue();
    boolean isBounded =
        text.length() >= least
            && text.length() <= MAX_TEXT
            && text.chars().noneMatch(Character::isISOControl);
    return isBounded || isQuery
        ? Optional.of(text)
        : refuse(at, Message.of("text-bounds", least, MAX_TEXT));
  }

  private static Object parsed(Class<?> type, Doc doc, String text) {
    Function<String, Object> parser = PARSERS.get(type);
    if (parser != null) {
      return parser.apply(text);
    } else if (type.isEnum()) {
      List<String> words =
          Stream.of(type.getEnumConstants()).map(one -> RecordJson.word((Enum<?>) one)).toList();
      return type.getEnumConstants()[words.indexOf(Values.word(words, text))];
    }
    long number = Values.whole(text, doc.min(), doc.max());
    if (type == long.class || type == Long.class) {
      return number;
    }
    return (int) number;
  }

  private static Object time(Supplier<Object> parser, String what) {
    try {
      return parser.get();
    } catch (DateTimeException e) {
      throw new IllegalArgumentException("must be a " + what, e);
    }
  }

  private static Bytes base64(String text) {
    try {
      return Bytes.wrap(Base64.getDecoder().decode(text));
    } catch (IllegalArgumentException e) {
      // Its own message may hold some of a key.
      throw new IllegalArgumentException("must be base64");
    }
  }

  private static Language language(String text) {
    return Language.of(text)
        .orElseThrow(() -> new IllegalArgumentException("must be ca, es or en"));
  }

  private Optional<Object> made(String at, Supplier<Object> maker) {
    try {
      return Optional.of(maker.get());
    } catch (IllegalArgumentException e) {
      return refuse(at, Message.from(e));
    }
  }

  private Optional<Object> refuse(String at, Message detail) {
    if (refusals++ < Body.MAX_FAULTS) {
      faults.add(isQuery ? Problem.Fault.parameter(at, detail) : Problem.Fault.pointer(at, detail));
    }
    return Optional.empty();
  }

  private static String escaped(String name) {
    return name.replace("~", "~0").replace("/", "~1");
  }
}
