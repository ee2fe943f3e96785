package community.cloudy.settings;

import community.cloudy.base.Message;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** Reads settings: one document without tags, and with anchors only on request. */
public final class YamlReader {
  private static final int DEPTH = 16;
  private static final int MAX_EXPANDED = 200_000;
  private static final String MERGE = "<<";
  private static final char NO_BREAK = '\u00a0';

  /** Ends the reading: what follows would be misread. */
  private static final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private YamlReader() {}

  /**
   * Reads one document; empty if there is none or it cannot be read, which is then among {@code
   * problems}.
   *
   * @param source a file, or an option that begins with {@code --}, in which lines mean nothing
   * @param text as long as the caller allows
   */
  public static Optional<Yaml> read(String source, String text, Problems problems) {
    return read(source, text, Integer.MAX_VALUE, problems);
  }

  /** Reads the same of a text that somebody else has sent, with at most so many values. */
  public static Optional<Yaml> read(String source, String text, int values, Problems problems) {
    return read(source, text, new YamlTree.Bounds(DEPTH, values, false, true), problems);
  }

  private static Optional<Yaml> read(
      String source, String text, YamlTree.Bounds bounds, Problems problems) {
    // Text from web pages brings blanks that YAML takes for letters.
    String plain = text.replace(NO_BREAK, ' ');
    try {
      return YamlTree.read(
          source,
          plain,
          bounds,
          fault -> {
            problems.add(fault.origin(), words(fault, bounds));
            if (fault.kind() != YamlTree.Kind.KEY_TWICE
                && fault.kind() != YamlTree.Kind.KEY_NOT_SINGLE) {
              throw new Refusal();
            }
          });
    } catch (Refusal e) {
      return Optional.empty();
    } catch (YamlEngineException e) {
      Problem problem = YamlTree.explained(source, plain, e);
      problems.add(problem.origin(), "not YAML: " + problem.message() + ".");
      return Optional.empty();
    }
  }

  /** Reads a document with anchors, aliases and merge keys, which may expand to 200,000 values. */
  public static Optional<Yaml> readWithAnchors(String source, String text, Problems problems) {
    return read(source, text, new YamlTree.Bounds(DEPTH, MAX_EXPANDED, true, true), problems)
        .map(root -> merged(root, problems));
  }

  /** A map's own keys win over merged ones, and earlier merged maps over later ones. */
  private static Yaml merged(Yaml value, Problems problems) {
    if (value instanceof Yaml.Items list) {
      return new Yaml.Items(
          list.origin(), list.items().stream().map(it -> merged(it, problems)).toList());
    }
    if (!(value instanceof Yaml.Fields map)) {
      return value;
    }
    Map<String, Yaml.Field> all = new LinkedHashMap<>();
    map.fields()
        .forEach((key, it) -> all.put(key, new Yaml.Field(it.key(), merged(it.value(), problems))));
    Yaml.Field merge = all.remove(MERGE);
    if (merge != null) {
      for (Yaml base :
          merge.value() instanceof Yaml.Items list ? list.items() : List.of(merge.value())) {
        if (base instanceof Yaml.Fields fields) {
          fields.fields().forEach(all::putIfAbsent);
        } else {
          problems.add(merge.key(), "<< must name a map, not " + base.kind() + ".");
        }
      }
    }
    return new Yaml.Fields(map.origin(), all);
  }

  private static String words(YamlTree.Fault fault, YamlTree.Bounds bounds) {
    return switch (fault.kind()) {
      case SECOND_DOCUMENT -> "multiple YAML documents are not supported. Keep one per file.";
      case ANCHOR -> "YAML anchors are not supported here. Write the value out instead.";
      case ALIAS ->
          bounds.aliases()
              ? "found an alias without an anchor before it in this file."
                  + " Quote text that begins with *."
              : "YAML aliases are not supported here."
                  + " Write the value out, or quote text that begins with *.";
      case TAG -> "the YAML tag " + fault.what() + " is not supported. Remove it.";
      case TOO_MANY -> Message.of("yaml-too-many-values", bounds.values()) + ".";
      case UNFOLDS -> "aliases expand to too much. Use fewer of them.";
      case TOO_DEEP -> "nested more than " + DEPTH + " levels deep.";
      case KEY_NOT_SINGLE -> "a key must be a single value, not " + fault.what() + ".";
      case KEY_TWICE ->
          "key " + fault.what() + " is set twice, first at " + fault.first() + ". Keep one.";
    };
  }
}
