package community.cloudy.containers.policy;

import community.cloudy.base.Message;
import community.cloudy.settings.Problem;
import community.cloudy.settings.YamlTree;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Reads a Compose file, within bounds.
 *
 * <p>Compose reads YAML 1.1 in one program and 1.2 in another. What the two would read differently
 * (line breaks other than LF, tags, a second document) is refused, or a key could hide from us.
 */
public final class YamlReader {
  /** The longest document read, in characters. */
  public static final int MAX_LENGTH = 512 * 1024;

  /** Each of thousands of refusals and notes repeats the keys above its value. */
  private static final int MAX_PATH = 512;

  private static final YamlTree.Bounds BOUNDS = new YamlTree.Bounds(24, 20_000, true, false);

  public static final String RESET = "!reset";
  public static final String OVERRIDE = "!override";

  private YamlReader() {}

  /**
   * Reads {@code text}, which must be an object.
   *
   * @param file its name, for messages
   * @throws PolicyException if it is not one YAML object within the bounds
   */
  public static Yaml.Fields read(String file, String text) {
    return read(file, text, Set.of());
  }

  /**
   * Reads a file that may be merged into another. A value with the tag {@link #RESET} or {@link
   * #OVERRIDE} becomes an object with that one key.
   */
  public static Yaml.Fields readTagged(String file, String text) {
    return read(file, text, Set.of(RESET, OVERRIDE));
  }

  private static Yaml.Fields read(String file, String text, Set<String> tags) {
    if (text.length() > MAX_LENGTH) {
      throw refused(file, 0, Message.of("yaml-too-long", MAX_LENGTH), Message.of("fix-shorten"));
    }
    refuseStrangeCharacters(file, text);
    try {
      return YamlTree.read(
              file,
              text,
              BOUNDS,
              tags,
              fault -> {
                throw refused(file, fault);
              })
          .map(it -> judged(it, 0))
          .flatMap(Yaml::asFields)
          .orElseThrow(
              () ->
                  refused(
                      file,
                      1,
                      Message.of("yaml-not-object"),
                      Message.of("fix-begin-with-services")));
    } catch (YamlEngineException e) {
      Problem problem = YamlTree.explained(file, text, e);
      throw refused(
          file,
          problem.origin().line(),
          Message.of("yaml-invalid", Message.uncoded(problem.message())),
          Message.of("fix-correct-it"));
    }
  }

  private static void refuseStrangeCharacters(String file, String text) {
    int line = 1;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      boolean breaks = c == '\u0085' || c == '\u2028' || c == '\u2029' || c == '\ufeff';
      boolean control = c < ' ' && c != '\n' && c != '\t' && !(c == '\r' && next(text, i) == '\n');
      if (breaks || control || c == 0x7f) {
        throw refused(
            file,
            line,
            Message.of("yaml-bad-character", "%04X".formatted((int) c)),
            Message.of("fix-omit-character"));
      }
      line += c == '\n' ? 1 : 0;
    }
  }

  private static char next(String text, int i) {
    return i + 1 < text.length() ? text.charAt(i + 1) : 0;
  }

  /** Returns the same as the policy has it: of the file that Compose gets, lines alone count. */
  private static Yaml judged(community.cloudy.settings.Yaml value, int pathLength) {
    int line = value.origin().line();
    if (pathLength > MAX_PATH) {
      throw refused(
          value.origin().source(),
          line,
          Message.of("yaml-keys-too-long", MAX_PATH),
          Message.of("fix-shorten"));
    }
    if (value instanceof community.cloudy.settings.Yaml.Scalar scalar) {
      return new Yaml.Scalar(line, scalar.text(), scalar.plain());
    } else if (value instanceof community.cloudy.settings.Yaml.Items list) {
      return new Yaml.Items(line, list.items().stream().map(it -> judged(it, pathLength)).toList());
    }
    Map<String, Yaml.Field> fields = new LinkedHashMap<>();
    ((community.cloudy.settings.Yaml.Fields) value)
        .fields()
        .forEach(
            (key, field) ->
                fields.put(
                    key,
                    new Yaml.Field(
                        field.key().line(), judged(field.value(), pathLength + key.length()))));
    return new Yaml.Fields(line, fields);
  }

  private static PolicyException refused(String file, YamlTree.Fault fault) {
    int line = fault.origin().line();
    return switch (fault.kind()) {
      case SECOND_DOCUMENT ->
          refused(file, line, Message.of("yaml-second-document"), Message.of("fix-one-document"));
      case ANCHOR, ALIAS ->
          refused(
              file,
              line,
              Message.of("yaml-alias-early", fault.what()),
              Message.of("fix-write-value"));
      case TAG ->
          refused(file, line, Message.of("yaml-tag", fault.what()), Message.of("fix-omit-tag"));
      case TOO_DEEP ->
          refused(
              file, line, Message.of("yaml-too-deep", BOUNDS.depth()), Message.of("fix-flatten"));
      case TOO_MANY ->
          refused(
              file,
              line,
              Message.of("yaml-too-many-values", BOUNDS.values()),
              Message.of("fix-shorten"));
      case UNFOLDS ->
          refused(file, line, Message.of("yaml-alias-explosion"), Message.of("fix-fewer-aliases"));
      case KEY_NOT_SINGLE ->
          refused(file, line, Message.of("yaml-complex-key"), Message.of("fix-one-word-key"));
      case KEY_TWICE ->
          refused(
              file,
              line,
              Message.of("yaml-duplicate-key", fault.what()),
              Message.of("fix-keep-one"));
    };
  }

  private static PolicyException refused(String file, int line, Message reason, Message remedy) {
    return new PolicyException(List.of(new Refusal("", file, line, reason, remedy)));
  }
}
