package community.cloudy.settings;

import community.cloudy.base.Message;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A map while its keys are read. A key that {@link #end} finds unread is unknown. A parser refuses
 * a text with {@link IllegalArgumentException}; its message becomes the problem's. After a problem,
 * reading goes on with what would be if nothing were written, so that all are found at once. Not
 * final, so that a reference can be made of what is asked for.
 */
public class Section {
  private final String path;
  private final Yaml.Fields fields;
  private final Problems problems;
  private final Reading reading;
  private final Set<String> known = new TreeSet<>();
  private final Map<String, Section> children = new TreeMap<>();

  /** Is told what is read. */
  @FunctionalInterface
  public interface Reading {
    /** Listens to nothing. */
    Reading UNHEARD = (key, written, fallback) -> {};

    /**
     * Takes note of a value.
     *
     * @param key the whole of it, such as {@code gossip.bind}
     * @param written what counts, if it is written
     * @param fallback what counts otherwise
     */
    void read(String key, Optional<Yaml.Field> written, Object fallback);

    /** Takes note of what a key means, whether it is written or has its default. */
    default void parsed(String key, Object value) {}
  }

  /** Begins to read a map at {@code path}, which is empty for the whole. */
  public Section(String path, Yaml.Fields fields, Problems problems, Reading reading) {
    this.path = path;
    this.fields = fields;
    this.problems = problems;
    this.reading = reading;
  }

  /** Reads a value that must be written. */
  public <T> Optional<T> needed(String key, Function<String, T> parser) {
    if (written(key).isNull()) {
      problems.add(fields.origin(), name(key) + " is missing.");
      return Optional.empty();
    }
    return given(key, parser);
  }

  /** Reads a value that may be left out; an empty text is one. */
  public <T> Optional<T> given(String key, Function<String, T> parser) {
    return written(key).isNull()
        ? Optional.empty()
        : scalar(key).flatMap(scalar -> parsed(key, scalar, parser));
  }

  /** Reads a value that is always there; nothing written means {@code fallback}. */
  public <T> T value(String key, T fallback, Function<String, T> parser) {
    note(key, fallback, true);
    return result(
        key,
        scalar(key)
            .filter(scalar -> !scalar.isNull())
            .flatMap(scalar -> parsed(key, scalar, parser))
            .orElse(fallback));
  }

  /** Reads a value that is always there; nothing written means that {@code fallback} is. */
  public <T> T valueOr(String key, String fallback, Function<String, T> parser) {
    T value = value(key, parser.apply(fallback), parser);
    note(key, fallback, true);
    return value;
  }

  /**
   * Reads a value that may be switched off by leaving it empty; nothing written means that {@code
   * fallback} is.
   */
  public <T> Optional<T> optionalOr(String key, String fallback, Function<String, T> parser) {
    Optional<T> value = optional(key, Optional.of(parser.apply(fallback)), parser);
    note(key, fallback, false);
    return value;
  }

  /** Reads a value that may be switched off by leaving it empty. */
  public <T> Optional<T> optional(String key, Optional<T> fallback, Function<String, T> parser) {
    note(key, fallback, false);
    Optional<Yaml.Scalar> scalar = scalar(key);
    if (scalar.isEmpty()) {
      return result(key, fallback);
    }
    boolean off = scalar.get().isNull() || scalar.get().text().isEmpty();
    return result(key, off ? Optional.empty() : parsed(key, scalar.get(), parser));
  }

  /** Reads a value that is not there unless written. */
  public <T> Optional<T> optional(String key, Function<String, T> parser) {
    return optional(key, Optional.empty(), parser);
  }

  /** Reads true or false. */
  public boolean flag(String key, boolean fallback) {
    return value(key, fallback, Values::flag);
  }

  /** Reads a list, or one value, or some with commas between; nothing written means none. */
  public <T> List<T> list(String key, Function<String, T> parser) {
    note(key, List.of(), true);
    return result(key, values(key, parser));
  }

  private <T> List<T> values(String key, Function<String, T> parser) {
    if (written(key) instanceof Yaml.Scalar scalar) {
      return scalar.text().isEmpty() || scalar.isNull() ? List.of() : line(key, scalar, parser);
    }
    List<T> values = new ArrayList<>();
    for (Yaml item : items(key)) {
      if (item instanceof Yaml.Scalar scalar) {
        parsed(key, scalar, parser).ifPresent(values::add);
      } else {
        wrongKind(key, item, "a list of single values");
      }
    }
    return values;
  }

  /** Reads a list on one line. There are values that hold commas. */
  private <T> List<T> line(String key, Yaml.Scalar scalar, Function<String, T> parser) {
    try {
      return List.of(parser.apply(scalar.text()));
    } catch (IllegalArgumentException e) {
      return Stream.of(scalar.text().split(",", -1))
          .map(part -> new Yaml.Scalar(scalar.origin(), part.strip(), scalar.plain()))
          .flatMap(part -> parsed(key, part, parser).stream())
          .toList();
    }
  }

  /** Reads a list; nothing written means {@code fallback}. */
  public <T> List<T> list(String key, List<T> fallback, Function<String, T> parser) {
    note(key, fallback, false);
    List<T> values = values(key, parser);
    return result(key, has(key) ? values : fallback);
  }

  /** Reads a list; nothing written means that {@code fallback} is. */
  public <T> List<T> listOr(String key, List<String> fallback, Function<String, T> parser) {
    List<T> values = list(key, fallback.stream().map(parser).toList(), parser);
    note(key, fallback, false);
    return values;
  }

  /** Reads a map of texts; nothing written means an empty one. */
  public Map<String, String> texts(String key) {
    note(key, "", true);
    Map<String, String> texts = new LinkedHashMap<>();
    fields(key)
        .fields()
        .forEach(
            (name, field) -> {
              if (field.value() instanceof Yaml.Scalar scalar) {
                texts.put(name, scalar.text());
              } else {
                wrongKind(key + "." + name, field.value(), "a single value");
              }
            });
    return result(key, texts);
  }

  /** Opens the map under {@code key}; nothing written means an empty one. */
  public Section section(String key) {
    Section child = new Section(name(key), fields(key), problems, reading);
    children.put(key, child);
    return child;
  }

  /** Opens the maps in the list under {@code key}. */
  public List<Section> sections(String key) {
    List<Section> sections = new ArrayList<>();
    for (Yaml item : items(key)) {
      if (item instanceof Yaml.Fields map) {
        String at = name(key) + "[" + sections.size() + "]";
        sections.add(new Section(at, map, problems, reading));
      } else {
        wrongKind(key, item, "a list of maps");
      }
    }
    return sections;
  }

  /** Tells whether anything is written under {@code key}, if only that it is empty. */
  public boolean has(String key) {
    return fields.fields().containsKey(key);
  }

  /** Makes something of values that must fit together; what it refuses is a problem of the map. */
  public <T> Optional<T> made(Supplier<T> maker) {
    try {
      return Optional.of(maker.get());
    } catch (IllegalArgumentException e) {
      problems.add(fields.origin(), Problem.sentence(path, String.valueOf(e.getMessage())));
      return Optional.empty();
    }
  }

  /** Makes something of values that must fit together; what it refuses is a problem at a key. */
  public <T> Optional<T> made(String key, Supplier<T> maker) {
    try {
      return Optional.of(maker.get());
    } catch (IllegalArgumentException e) {
      problem(key, String.valueOf(e.getMessage()));
      return Optional.empty();
    }
  }

  /** Reports that the list under {@code key} is longer than {@code most}. */
  public void most(String key, int most) {
    if (items(key).size() > most) {
      problem(key, Message.of("too-many-items", most).toString());
    }
  }

  /** Returns everything as it is written, and takes every key for known. */
  public Yaml.Fields all() {
    known.addAll(fields.fields().keySet());
    return fields;
  }

  /** Reports {@code message} at {@code key}. */
  public void problem(String key, String message) {
    Yaml.Field field = fields.fields().get(key);
    Origin origin = field == null ? fields.origin() : field.value().origin();
    problems.add(origin, Problem.sentence(name(key), message));
  }

  /** Reports every key that was not read. */
  public void end() {
    fields
        .fields()
        .forEach(
            (key, field) -> {
              if (!known.contains(key)) {
                problems.add(field.key(), Problem.sentence(name(key), unknown(key)));
              }
            });
  }

  /** A key of a map that is written here has most likely lost its indentation. */
  private String unknown(String key) {
    return children.entrySet().stream()
        .filter(child -> has(child.getKey()) && child.getValue().known.contains(key))
        .findFirst()
        .map(child -> Message.of("key-unknown-indent", child.getKey()).toString())
        .orElseGet(() -> Spelling.unknown(key, known));
  }

  private <T> T result(String key, T value) {
    reading.parsed(name(key), value);
    return value;
  }

  private void note(String key, Object fallback, boolean emptyIsNothing) {
    Optional<Yaml.Field> written = Optional.ofNullable(fields.fields().get(key));
    reading.read(
        name(key), written.filter(field -> !emptyIsNothing || !field.value().isNull()), fallback);
  }

  /** Returns what is written; where that is nothing, what YAML takes for nothing. */
  private Yaml written(String key) {
    known.add(key);
    Yaml.Field field = fields.fields().get(key);
    return field == null ? new Yaml.Scalar(fields.origin(), "", true) : field.value();
  }

  private List<Yaml> items(String key) {
    Yaml value = written(key);
    if (value instanceof Yaml.Items list) {
      return list.items();
    } else if (!value.isNull()) {
      wrongKind(key, value, "a list");
    }
    return List.of();
  }

  private Yaml.Fields fields(String key) {
    Yaml value = written(key);
    if (value instanceof Yaml.Fields map) {
      return map;
    } else if (!value.isNull()) {
      wrongKind(key, value, "a map");
    }
    return Yaml.Fields.empty(fields.origin());
  }

  private Optional<Yaml.Scalar> scalar(String key) {
    known.add(key);
    Yaml.Field field = fields.fields().get(key);
    if (field == null) {
      return Optional.empty();
    }
    if (field.value() instanceof Yaml.Scalar scalar) {
      return Optional.of(scalar);
    }
    wrongKind(key, field.value(), "a single value");
    return Optional.empty();
  }

  private <T> Optional<T> parsed(String key, Yaml.Scalar scalar, Function<String, T> parser) {
    try {
      return Optional.of(parser.apply(scalar.text()));
    } catch (IllegalArgumentException e) {
      problems.add(scalar.origin(), Problem.sentence(name(key), String.valueOf(e.getMessage())));
      return Optional.empty();
    }
  }

  private void wrongKind(String key, Yaml value, String wanted) {
    problems.add(value.origin(), name(key) + " must be " + wanted + ", not " + value.kind() + ".");
  }

  private String name(String key) {
    return path.isEmpty() ? key : path + "." + key;
  }
}
