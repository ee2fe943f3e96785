package community.cloudy.agent.api.call;

import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.InvalidValueException;
import community.cloudy.base.Message;
import community.cloudy.services.spi.Page;
import community.cloudy.services.spi.json.Field;
import community.cloudy.services.spi.json.Json;
import community.cloudy.settings.Spelling;
import community.cloudy.settings.Values;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/** The parameters of a request's query. */
public final class Query {
  private static final Duration LONGEST = Duration.ofMinutes(10);

  private final Map<String, List<String>> values;

  /**
   * Takes {@code values}, all of which must be among {@code known}.
   *
   * @throws ApiException naming every unknown one
   */
  public Query(Map<String, List<String>> values, Set<String> known) {
    List<Problem.Fault> faults = new ArrayList<>();
    for (String name : values.keySet()) {
      if (!known.contains(name)) {
        faults.add(Problem.Fault.parameter(name, Spelling.unknownKey(name, new TreeSet<>(known))));
      }
    }
    if (!faults.isEmpty()) {
      throw ApiException.badRequest(faults);
    }
    this.values = values;
  }

  /** Returns the values of each parameter. */
  public Map<String, List<String>> all() {
    return Map.copyOf(values);
  }

  /** Returns everything that is asked but how long the caller waits for it. */
  public Map<String, List<String>> asked() {
    Map<String, List<String>> asked = new HashMap<>(values);
    asked.remove("wait");
    return asked;
  }

  /** Returns the one value of each of {@code names} that is given. */
  public Map<String, String> each(Set<String> names) {
    Map<String, String> given = new HashMap<>();
    names.stream().filter(values::containsKey).forEach(name -> given.put(name, one(name)));
    return given;
  }

  /**
   * Returns them as a record; what it has no list for may be given once.
   *
   * @throws ApiException with all that is wrong
   */
  public <T extends Record> T as(Class<T> type) {
    ObjectNode given = Json.object();
    for (Field field : Field.flat(type)) {
      String name = field.name();
      if (values.containsKey(name)) {
        if (field.component().getType() == List.class) {
          values.getOrDefault(name, List.of()).forEach(given.putArray(name)::add);
        } else {
          given.put(name, one(name));
        }
      }
    }
    return Reading.of(type, given, true);
  }

  /**
   * Returns the page that is asked for; empty without a cursor, where a limit is the list's own.
   *
   * @param excluded parameters that would change the order
   */
  public Optional<Page> page(String list, String... excluded) {
    if (!values.containsKey("cursor")) {
      return Optional.empty();
    }
    for (String name : excluded) {
      if (values.containsKey(name)) {
        throw refusal(name, Message.of("cursor-own-order"));
      }
    }
    return Page.of(list, each(Page.PARAMETERS));
  }

  /** Returns the other parameters. */
  public Query without(Set<String> names) {
    Map<String, List<String>> rest = new HashMap<>(values);
    rest.keySet().removeAll(names);
    return new Query(rest, rest.keySet());
  }

  private String one(String name) {
    List<String> given = values.getOrDefault(name, List.of());
    if (given.size() != 1) {
      throw refusal(name, Message.of("given-twice"));
    }
    return given.get(0);
  }

  /** Reads a time such as {@code 30s}, {@code 500ms} or {@code 5m}, at most ten minutes. */
  public static Duration time(String text) {
    Duration time = Values.time(text);
    if (time.compareTo(LONGEST) > 0) {
      throw new InvalidValueException(Message.of("greatest-value", Values.written(LONGEST)));
    }
    return time;
  }

  /**
   * Makes something of a parameter.
   *
   * @throws ApiException if {@code maker} refuses
   */
  public static <T> T made(String name, Supplier<T> maker) {
    try {
      return maker.get();
    } catch (IllegalArgumentException e) {
      throw refusal(name, Message.from(e));
    }
  }

  /** Returns what says that a parameter is wrong. */
  public static ApiException refusal(String name, Message detail) {
    return ApiException.badRequest(List.of(Problem.Fault.parameter(name, detail)));
  }
}
