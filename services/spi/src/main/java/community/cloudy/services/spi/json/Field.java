package community.cloudy.services.spi.json;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A component of a record, as JSON has it.
 *
 * @param name in snake_case
 * @param component of the record
 */
public record Field(String name, RecordComponent component) {
  /** What follows the name of a text in the name of what it says. */
  static final String SAID = "_said";

  private static final Doc NOTHING = Objects.requireNonNull(Silent.class.getAnnotation(Doc.class));

  // Reflection took a quarter of the time of a request with parameters.
  private static final ClassValue<List<Field>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          return Stream.of(type.getRecordComponents())
              .map(component -> new Field(name(component), component))
              .toList();
        }
      };

  @Doc
  private static final class Silent {}

  /** Returns the components of a record, in order. */
  public static List<Field> of(Class<?> type) {
    return FIELDS.get(type);
  }

  /** Returns the same as JSON has them: what is flat is replaced by its own. */
  public static List<Field> flat(Class<?> type) {
    return of(type).stream()
        .flatMap(field -> field.isFlat() ? flat(field.record()).stream() : Stream.of(field))
        .toList();
  }

  private static String name(RecordComponent component) {
    String given = doc(component).name();
    return given.isEmpty()
        ? component.getName().replaceAll("([A-Z])", "_$1").toLowerCase(Locale.ROOT)
        : given;
  }

  private static Doc doc(RecordComponent component) {
    return Objects.requireNonNullElse(component.getAnnotation(Doc.class), NOTHING);
  }

  /** Returns what is said of it; what is not said is as {@link Doc} has it. */
  public Doc doc() {
    return doc(component);
  }

  /** Returns what is said of a record as a whole. */
  public static Doc doc(Class<?> type) {
    return Objects.requireNonNullElse(type.getAnnotation(Doc.class), NOTHING);
  }

  /** Tells whether the fields of what stands there stand in its place. */
  public boolean isFlat() {
    return component.isAnnotationPresent(Flat.class);
  }

  /** Tells whether null stands there if there is nothing. */
  public boolean isNullable() {
    return component.isAnnotationPresent(OrNull.class);
  }

  /** Returns under which name stands what it says, if it is a {@link Sentence}. */
  public Optional<String> said() {
    return component.isAnnotationPresent(Sentence.class)
        ? Optional.of(name + SAID)
        : Optional.empty();
  }

  /** Returns the names of all that an answer has of it. */
  public List<String> names() {
    return Stream.concat(Stream.of(name), said().stream()).toList();
  }

  /** Returns what may stand there. */
  public Type type() {
    return component.getGenericType();
  }

  /** Tells whether there may be nothing. */
  public boolean isOptional() {
    return component.getType() == Optional.class;
  }

  /** Returns the record that is there, or may be. */
  public Class<?> record() {
    return isOptional()
        ? (Class<?>) ((ParameterizedType) type()).getActualTypeArguments()[0]
        : component.getType();
  }

  /** Makes a record of the values of all its components. */
  public static Record make(Class<?> type, List<Object> values) {
    Class<?>[] types = of(type).stream().map(it -> it.component.getType()).toArray(Class<?>[]::new);
    try {
      Constructor<?> constructor = type.getDeclaredConstructor(types);
      constructor.setAccessible(true);
      return (Record) constructor.newInstance(values.toArray());
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof RuntimeException refusal) {
        throw refusal;
      }
      throw new IllegalStateException(e);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
