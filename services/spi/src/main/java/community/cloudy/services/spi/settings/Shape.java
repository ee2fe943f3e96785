package community.cloudy.services.spi.settings;

import community.cloudy.settings.Network;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * What a record of settings is made of.
 *
 * @param type the record
 * @param fields its components, in order
 */
record Shape(Class<? extends Record> type, List<Field> fields) {
  /** How long a text in a list may be, whatever that may hold of them. */
  static final long TEXT = 4096;

  /**
   * A component.
   *
   * @param key in snake_case
   * @param component of the record
   * @param setting what is said of it
   * @param kind what may stand there
   */
  record Field(String key, RecordComponent component, Setting setting, Kind kind) {
    /** Tells whether it must be written. */
    boolean isRequired() {
      return (kind instanceof Kind.Single || kind instanceof Kind.Choice)
          && setting.fallback().isEmpty();
    }

    Object of(Record record) {
      return read(component, record);
    }
  }

  // Looking at a record takes long beside reading one, and some lists have ten thousand.
  private static final ClassValue<Shape> SHAPES =
      new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
          return seen(type.asSubclass(Record.class));
        }
      };

  /** Returns the shape of {@code type}; one that settings cannot have is its author's fault. */
  static Shape of(Class<? extends Record> type) {
    return SHAPES.get(type);
  }

  private static Shape seen(Class<? extends Record> type) {
    List<Field> fields = new ArrayList<>();
    for (RecordComponent component : type.getRecordComponents()) {
      Setting setting =
          Optional.ofNullable(component.getAnnotation(Setting.class))
              .orElseThrow(() -> wrong(component, "has no @Setting"));
      component.getAccessor().setAccessible(true);
      Kind kind = kind(component, setting, component.getGenericType(), setting.max());
      fields.add(new Field(key(component.getName()), component, setting, kind));
    }
    return new Shape(type, List.copyOf(fields));
  }

  private static Kind kind(RecordComponent component, Setting setting, Type type, long longest) {
    if (type instanceof ParameterizedType generic) {
      Type[] arguments = generic.getActualTypeArguments();
      long most = generic.getRawType() == Optional.class ? longest : Math.max(longest, TEXT);
      Kind of = kind(component, setting, arguments[arguments.length - 1], most);
      if (generic.getRawType() == Optional.class) {
        return new Kind.Maybe(of);
      } else if (generic.getRawType() == List.class) {
        return new Kind.Items(of);
      } else if (generic.getRawType() == Map.class && arguments[0] == String.class) {
        return new Kind.Named(of);
      }
    } else if (type instanceof Class<?> plain) {
      return kind(component, setting, plain, longest);
    }
    throw wrong(component, "is of a type that settings cannot have");
  }

  private static Kind kind(
      RecordComponent component, Setting setting, Class<?> type, long longest) {
    if (type == String.class) {
      return Kind.text(setting, longest);
    } else if (type == boolean.class || type == Boolean.class) {
      return Kind.flag();
    } else if (type == int.class || type == Integer.class) {
      return Kind.whole(setting, Long::intValue);
    } else if (type == long.class || type == Long.class) {
      return Kind.whole(setting, Long::valueOf);
    } else if (type == double.class || type == Double.class) {
      return Kind.number(setting);
    } else if (type == Duration.class) {
      return Kind.time();
    } else if (type == Path.class) {
      return Kind.path();
    } else if (type == InetAddress.class) {
      return Kind.address();
    } else if (type == Network.class) {
      return new Kind.Single("string", Network::parse, String::valueOf);
    } else if (type.isEnum()) {
      return Kind.choice(type);
    } else if (type.isRecord()) {
      return record(setting, type.asSubclass(Record.class), longest);
    }
    throw wrong(component, "is of a type that settings cannot have");
  }

  private static Kind record(Setting setting, Class<? extends Record> type, long longest) {
    RecordComponent[] components = type.getRecordComponents();
    boolean isText =
        components.length == 1
            && components[0].getName().equals("text")
            && components[0].getType() == String.class;
    if (!isText) {
      return new Kind.Group(of(type));
    }
    components[0].getAccessor().setAccessible(true);
    Kind.Single text = Kind.text(setting, longest);
    return new Kind.Single(
        "string",
        written ->
            community.cloudy.services.spi.json.Field.make(
                type, List.of(text.parser().apply(written))),
        value -> (String) read(components[0], value));
  }

  /** Returns the keys of all fields. */
  List<String> keys() {
    return fields.stream().map(Field::key).toList();
  }

  /** Makes the record; throws what its constructor refuses. */
  Record make(List<Object> values) {
    return community.cloudy.services.spi.json.Field.make(type, values);
  }

  private static Object read(RecordComponent component, Object record) {
    try {
      return component.getAccessor().invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private static String key(String name) {
    return name.replaceAll("([A-Z])", "_$1").toLowerCase(Locale.ROOT);
  }

  private static IllegalArgumentException wrong(RecordComponent component, String why) {
    return new IllegalArgumentException(
        component.getDeclaringRecord() + "." + component + " " + why);
  }
}
