package community.cloudy.services.spi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import community.cloudy.base.Message;
import community.cloudy.services.spi.json.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the body of a call as a record; see {@link Resource.Call#as}. */
final class RequestRecord {
  private RequestRecord() {}

  static <T extends Record> T of(Class<T> type, Resource.Call call) {
    List<Object> values = new ArrayList<>();
    for (Field field : Field.of(type)) {
      values.add(
          field.isFlat() ? of(field.record().asSubclass(Record.class), call) : value(field, call));
    }
    return type.cast(Field.make(type, values));
  }

  private static Object value(Field field, Resource.Call call) {
    JsonNode given = call.body().path(field.name());
    boolean isAbsent = given.isMissingNode() || given.isNull() || "".equals(given.textValue());
    String[] fallback = field.doc().fallback();
    if (field.isOptional()) {
      Type of = ((ParameterizedType) field.type()).getActualTypeArguments()[0];
      return isAbsent ? Optional.empty() : Optional.of(read(of, field.name(), given));
    } else if (field.type() == String.class && fallback.length == 0) {
      return call.text(field.name());
    } else if (isAbsent && field.component().getType() == List.class) {
      return List.of();
    }
    boolean usesFallback = isAbsent && fallback.length > 0;
    return read(field.type(), field.name(), usesFallback ? TextNode.valueOf(fallback[0]) : given);
  }

  private static Object read(Type type, String name, JsonNode given) {
    if (type == boolean.class) {
      return given.asBoolean();
    } else if (type == int.class || type == Integer.class) {
      try {
        return Integer.parseInt(given.asText());
      } catch (NumberFormatException e) {
        throw invalid(Message.of("field-not-integer", name));
      }
    } else if (type == String.class) {
      if (!given.isValueNode()) {
        throw invalid(Message.of("field-not-text", name));
      }
      return given.asText();
    } else if (type instanceof ParameterizedType list && list.getRawType() == List.class) {
      if (!given.isArray()) {
        throw invalid(Message.of("field-not-list", name));
      }
      return given
          .valueStream()
          .map(it -> read(list.getActualTypeArguments()[0], name, it))
          .toList();
    }
    throw new IllegalStateException(name + " is of a type that no request holds: " + type);
  }

  private static ServiceException invalid(Message why) {
    return new ServiceException(ServiceException.Code.INVALID, why);
  }
}
