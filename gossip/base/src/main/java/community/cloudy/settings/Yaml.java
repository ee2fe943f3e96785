package community.cloudy.settings;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A YAML value that remembers where it was written. */
public sealed interface Yaml {
  /** Returns where the value begins. */
  Origin origin();

  /** Returns a word for this kind of value, for messages. */
  String kind();

  /** Tells whether nothing was written: {@code key:}, {@code key: ~} or {@code key: null}. */
  default boolean isNull() {
    return false;
  }

  /**
   * A single value.
   *
   * @param text as written, without quotes
   * @param plain whether it was written without quotes
   */
  record Scalar(Origin origin, String text, boolean plain) implements Yaml {
    @Override
    public boolean isNull() {
      return plain && (text.isEmpty() || text.equals("~") || text.equalsIgnoreCase("null"));
    }

    @Override
    public String kind() {
      return plain && Slip.lacksBlank(text) ? "a single value: " + Slip.NO_BLANK : "a single value";
    }
  }

  /** A list. */
  record Items(Origin origin, List<Yaml> items) implements Yaml {
    /** Copies the list. */
    public Items {
      items = List.copyOf(items);
    }

    @Override
    public String kind() {
      return "a list";
    }
  }

  /** A map, in the order written. */
  record Fields(Origin origin, Map<String, Field> fields) implements Yaml {
    /** Copies the map. */
    public Fields {
      fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
    }

    /** Returns a map in which nothing is written. */
    public static Fields empty(Origin origin) {
      return new Fields(origin, Map.of());
    }

    @Override
    public String kind() {
      return "a map";
    }
  }

  /**
   * A key and its value.
   *
   * @param key where the key is written
   * @param value what it is set to
   */
  record Field(Origin key, Yaml value) {}
}
