package community.cloudy.containers.compose;

import community.cloudy.containers.policy.Yaml;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Values of a Compose file, changed one by one. */
final class Each {
  static final Yaml.Fields NOTHING = new Yaml.Fields(0, Map.of());

  private Each() {}

  /** Returns an object of one field, which stands where its value does. */
  static Yaml.Fields single(String key, Yaml value) {
    return with(new Yaml.Fields(value.line(), Map.of()), key, value);
  }

  /** Returns an object with another field, which stands where its value does. */
  static Yaml.Fields with(Yaml.Fields fields, String key, Yaml value) {
    Map<String, Yaml.Field> all = new LinkedHashMap<>(fields.fields());
    all.put(key, new Yaml.Field(value.line(), value));
    return new Yaml.Fields(fields.line(), all);
  }

  /** Returns an object with what {@code change} makes of one field, if that is not null. */
  static Yaml at(Yaml value, String key, UnaryOperator<Yaml> change) {
    if (!(value instanceof Yaml.Fields fields) || fields.get(key).isEmpty()) {
      return value;
    }
    Map<String, Yaml.Field> all = new LinkedHashMap<>(fields.fields());
    all.computeIfPresent(key, (any, it) -> new Yaml.Field(it.line(), change.apply(it.value())));
    return new Yaml.Fields(fields.line(), all);
  }

  /** Returns a list with what {@code change} makes of each item. */
  static Yaml map(Yaml value, UnaryOperator<Yaml> change) {
    return item(value, it -> Optional.of(change.apply(it)));
  }

  /** Counts values and keys, and one more for each {@code characters} of their texts. */
  static int count(Yaml value, int characters) {
    if (value instanceof Yaml.Items items) {
      return 1 + items.items().stream().mapToInt(it -> count(it, characters)).sum();
    }
    if (value instanceof Yaml.Fields fields) {
      return 1
          + fields.fields().entrySet().stream()
              .mapToInt(
                  it ->
                      1
                          + it.getKey().length() / characters
                          + count(it.getValue().value(), characters))
              .sum();
    }
    return 1 + ((Yaml.Scalar) value).text().length() / characters;
  }

  /** Returns the lines of all keys and single values. */
  static Stream<Integer> lines(Yaml value) {
    if (value instanceof Yaml.Fields fields) {
      return fields.fields().values().stream()
          .flatMap(it -> Stream.concat(Stream.of(it.line()), lines(it.value())));
    }
    return value instanceof Yaml.Items items
        ? items.items().stream().flatMap(Each::lines)
        : Stream.of(value.line());
  }

  /** Returns the items of {@code value}; itself, if it is one alone. */
  static List<Yaml> of(Yaml value) {
    return value instanceof Yaml.Items items ? items.items() : List.of(value);
  }

  /** Returns a list with what {@code change} makes of each item, if anything. */
  static Yaml item(Yaml value, Function<Yaml, Optional<Yaml>> change) {
    return new Yaml.Items(
        value.line(), of(value).stream().flatMap(item -> change.apply(item).stream()).toList());
  }

  /** Returns an object with what {@code change} makes of each field; anything else stays. */
  static Yaml field(Yaml value, Function<Yaml, Yaml> change) {
    if (!(value instanceof Yaml.Fields fields)) {
      return value;
    }
    Map<String, Yaml.Field> changed = new LinkedHashMap<>();
    fields
        .fields()
        .forEach(
            (key, field) ->
                changed.put(key, new Yaml.Field(field.line(), change.apply(field.value()))));
    return new Yaml.Fields(fields.line(), changed);
  }

  /** Returns an object without {@code keys}; anything else stays. */
  static Yaml without(Yaml value, java.util.Set<String> keys) {
    if (!(value instanceof Yaml.Fields fields)) {
      return value;
    }
    Map<String, Yaml.Field> kept = new LinkedHashMap<>(fields.fields());
    kept.keySet().removeAll(keys);
    return new Yaml.Fields(fields.line(), kept);
  }
}
