package community.cloudy.services.spi.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.Message;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Writes records as JSON, in the order of their components. An empty {@link Optional} is left out,
 * but is null in a list, in another and {@link OrNull where marked}; constants are written as
 * words, times as {@code 60000ms}, and what JSON has no kind for as text.
 */
public final class RecordJson {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  // Some lists have a hundred thousand records.
  private static final ClassValue<List<Part>> PARTS =
      new ClassValue<>() {
        @Override
        protected List<Part> computeValue(Class<?> type) {
          return Field.of(type).stream().map(Part::of).toList();
        }
      };

  private RecordJson() {}

  private record Part(
      String name, boolean isFlat, boolean isNullable, Optional<String> said, Method accessor) {
    static Part of(Field field) {
      Method accessor = field.component().getAccessor();
      accessor.setAccessible(true);
      return new Part(field.name(), field.isFlat(), field.isNullable(), field.said(), accessor);
    }

    Object in(Record record) {
      try {
        return accessor.invoke(record);
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException("a record hides " + name, e);
      }
    }
  }

  /** Returns a record as JSON. */
  public static ObjectNode of(Record record) {
    ObjectNode json = NODES.objectNode();
    put(json, record);
    return json;
  }

  private static void put(ObjectNode json, Record record) {
    for (Part part : PARTS.get(record.getClass())) {
      Object value = part.in(record);
      if (value instanceof Optional<?> maybe && !part.isNullable) {
        if (maybe.isEmpty()) {
          continue;
        }
        value = maybe.get();
      }
      if (part.isFlat) {
        put(json, (Record) value);
      } else {
        json.set(part.name, value(value));
        if (part.said.isPresent()) {
          said(value).ifPresent(said -> json.set(part.said.get(), said));
        }
      }
    }
  }

  private static Optional<JsonNode> said(Object value) {
    if (value instanceof Collection<?> texts) {
      // With their texts, for it may be known of some alone what they say.
      return Optional.of(value(texts.stream().map(one -> Said.Value.of(message(one))).toList()));
    } else if (value instanceof Map<?, ?> texts) {
      ObjectNode all = NODES.objectNode();
      texts.forEach((key, one) -> said(one).ifPresent(said -> all.set(text(key), said)));
      return all.isEmpty() ? Optional.empty() : Optional.of(all);
    }
    return Said.of(message(value)).map(RecordJson::of);
  }

  private static Message message(Object value) {
    return value instanceof Message message ? message : Message.uncoded(text(value));
  }

  private static JsonNode value(Object value) {
    if (value instanceof JsonNode json) {
      return json;
    } else if (value instanceof Optional<?> maybe) {
      return maybe.map(RecordJson::value).orElseGet(NODES::nullNode);
    } else if (value instanceof Record record) {
      return of(record);
    } else if (value instanceof Collection<?> items) {
      ArrayNode list = NODES.arrayNode(items.size());
      items.forEach(item -> list.add(value(item)));
      return list;
    } else if (value instanceof Map<?, ?> entries) {
      ObjectNode object = NODES.objectNode();
      entries.forEach((key, entry) -> object.set(text(key), value(entry)));
      return object;
    } else if (value instanceof Boolean flag) {
      return NODES.booleanNode(flag);
    } else if (value instanceof Double number) {
      return NODES.numberNode(number);
    } else if (value instanceof Number number) {
      return NODES.numberNode(number.longValue());
    }
    return NODES.textNode(text(value));
  }

  private static String text(Object value) {
    if (value instanceof Enum<?> constant) {
      return word(constant);
    }
    return value instanceof Duration time ? time.toMillis() + "ms" : value.toString();
  }

  /** Returns how a constant is written, such as {@code ldap-offline}. */
  public static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
