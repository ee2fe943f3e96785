package community.cloudy.containers.stores;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import community.cloudy.base.Mappers;
import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.apps.AppException;
import community.cloudy.containers.policy.PolicyException;
import community.cloudy.containers.policy.Refusal;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.policy.YamlReader;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Looks into YAML or JSON that may lack anything; nothing found is an empty tree.
 *
 * @param text a single value as it is spelled
 * @param plain whether it was written without quotes, so that it may be a number
 */
record Tree(Map<String, Tree> children, List<Tree> items, Optional<String> text, boolean plain) {
  static final Tree NOTHING = new Tree(Map.of(), List.of(), Optional.empty(), false);
  private static final ObjectMapper JSON =
      JsonMapper.builder(Mappers.withTokenLimit(400_000)).build();
  private static final String MERGE = "<<";

  /**
   * Reads the one document in {@code text}, in which anchors are unfolded.
   *
   * @throws AppException if it is not one; says the line
   */
  static Tree yaml(String file, String text) {
    try {
      return of(YamlReader.read(file, text));
    } catch (PolicyException e) {
      Refusal first = e.refusals().get(0);
      throw new AppException(
          RefusedException.Code.INVALID,
          Message.of(
              "part-yaml-not-read",
              file,
              first.line() > 0 ? Message.of("part-line", first.line()) : "",
              first.why()),
          e);
    }
  }

  /**
   * Reads JSON, which may be longer than YAML.
   *
   * @throws AppException if it is none; says the line
   */
  static Tree json(String file, String text) {
    try {
      return of(JSON.readTree(text));
    } catch (JsonProcessingException e) {
      int line = Optional.ofNullable(e.getLocation()).map(it -> it.getLineNr()).orElse(0);
      throw new AppException(
          RefusedException.Code.INVALID,
          Message.of("line-is-not-json", file, line, e.getOriginalMessage()),
          e);
    }
  }

  static Tree of(String text) {
    return new Tree(Map.of(), List.of(), Optional.of(text), false);
  }

  static Tree of(Map<String, Tree> children) {
    return new Tree(children, List.of(), Optional.empty(), false);
  }

  static Tree of(List<Tree> items) {
    return new Tree(Map.of(), items, Optional.empty(), false);
  }

  private static Tree of(Yaml yaml) {
    if (yaml instanceof Yaml.Fields fields) {
      Map<String, Tree> children = new LinkedHashMap<>();
      fields.fields().forEach((key, field) -> children.put(key, of(field.value())));
      Tree merged = children.getOrDefault(MERGE, NOTHING);
      children.remove(MERGE);
      Stream.concat(Stream.of(merged), merged.items().stream())
          .forEach(other -> other.children().forEach(children::putIfAbsent));
      return of(children);
    } else if (yaml instanceof Yaml.Items list) {
      return of(list.items().stream().map(Tree::of).toList());
    } else if (yaml instanceof Yaml.Scalar scalar && !scalar.isNull()) {
      return new Tree(Map.of(), List.of(), Optional.of(scalar.text()), scalar.plain());
    }
    return NOTHING;
  }

  private static Tree of(JsonNode json) {
    if (json.isObject()) {
      Map<String, Tree> children = new LinkedHashMap<>();
      json.properties().forEach(field -> children.put(field.getKey(), of(field.getValue())));
      return of(children);
    } else if (json.isArray()) {
      List<Tree> items = new ArrayList<>();
      json.forEach(item -> items.add(of(item)));
      return of(items);
    } else if (json.isNull() || json.isMissingNode()) {
      return NOTHING;
    }
    return new Tree(Map.of(), List.of(), Optional.of(json.asText()), !json.isTextual());
  }

  boolean isEmpty() {
    return children.isEmpty() && items.isEmpty() && text.isEmpty();
  }

  Tree child(String key) {
    return children.getOrDefault(key, NOTHING);
  }

  Optional<String> text(String key) {
    return child(key).text();
  }

  /** Returns a single value, or each of a list. */
  List<String> texts() {
    return Stream.concat(text.stream(), items.stream().flatMap(item -> item.text().stream()))
        .toList();
  }

  /** Returns a single value, or all there is in lists and maps. */
  Stream<String> allTexts() {
    return Stream.concat(
        text.stream(),
        Stream.concat(items.stream(), children.values().stream()).flatMap(Tree::allTexts));
  }

  /**
   * Returns a map of single values, or a list of {@code NAME=value}; what has no value is {@code
   * unset}.
   */
  Map<String, String> pairs(UnaryOperator<String> unset) {
    Map<String, String> pairs = new LinkedHashMap<>();
    children.forEach(
        (name, value) -> pairs.put(name, value.text().orElseGet(() -> unset.apply(name))));
    for (Tree item : items) {
      String[] parts = item.text().orElse("").split("=", 2);
      pairs.put(parts[0], parts.length > 1 ? parts[1] : unset.apply(parts[0]));
    }
    return pairs;
  }

  /** Returns the value as Java has it, each text through {@code change}. */
  Object plain(UnaryOperator<String> change) {
    if (!children.isEmpty()) {
      Map<String, Object> map = new LinkedHashMap<>();
      children.forEach((key, value) -> map.put(key, value.plain(change)));
      return map;
    } else if (!items.isEmpty()) {
      List<Object> list = new ArrayList<>();
      items.forEach(item -> list.add(item.plain(change)));
      return list;
    }
    return plain ? typed(text.orElse(""), change) : change.apply(text.orElse(""));
  }

  private static Object typed(String text, UnaryOperator<String> change) {
    if (text.matches("(?i)true|false")) {
      return text.equalsIgnoreCase("true");
    } else if (text.matches("0[0-7]{1,9}")) {
      // A mode such as 0444, which is octal in every Compose.
      return Long.parseLong(text, 8);
    } else if (text.matches("0|-?[1-9][0-9]{0,14}")) {
      return Long.parseLong(text);
    } else if (text.matches("-?[0-9]{1,9}\\.[0-9]{1,9}")) {
      return new BigDecimal(text);
    }
    return change.apply(text);
  }
}
