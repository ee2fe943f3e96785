package community.cloudy.containers.compose;

import community.cloudy.base.InvalidValueException;
import community.cloudy.base.Message;
import community.cloudy.containers.policy.YamlReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A text with references to variables, as the Compose specification has them: {@code $NAME}, {@code
 * ${NAME}}, defaults, demands and replacements, which may hold others, and {@code $$} for a dollar.
 */
public final class Template {
  private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");
  // A text in which each dollar begins a reference or is one of two.
  private static final Pattern REFERENCES = Pattern.compile("(?:[^$]|\\$[$A-Za-z_{])*+");
  private static final Pattern BARE = Pattern.compile("\\$[A-Za-z_]");
  private static final int MAX_DEPTH = 16;

  private final Values values;

  /** What references stand for. */
  public interface Values {
    /** Returns what a variable was set to. */
    Optional<String> get(String name);

    /** Returns what is taken for one that is not set. */
    String otherwise(String name, String standard);

    /** Returns what stands for one that must be set, and is not; {@code message} may say why. */
    String missing(String name, String message);

    /** Returns what stands for {@code $NAME} or <code>${NAME}</code> if it is not set. */
    default String unset(String name, boolean braced) {
      return missing(name, "");
    }

    /** Returns what stands for a dollar before no name, in a text that also has {@code $NAME}. */
    default String lone() {
      return stray(Message.of("stray-dollar").toString());
    }

    /** Returns what stands for a dollar that is written as two. */
    default String dollar() {
      return "$";
    }

    /**
     * Returns what stands for a dollar that begins no reference.
     *
     * @param reason says so, as a predicate
     */
    default String stray(String reason) {
      throw new InvalidValueException(Message.uncoded(reason));
    }
  }

  /** Creates one that takes {@code values}. */
  public Template(Values values) {
    this.values = values;
  }

  /**
   * Returns {@code text} with the variables' values.
   *
   * @throws IllegalArgumentException if a reference is broken or in doubt; the message is a
   *     predicate
   */
  public String fill(String text) {
    return fill(text, 0);
  }

  /** Returns {@code text} such that no variable is seen in it. */
  public static String literal(String text) {
    return text.replace("$", "$$");
  }

  /** Splits at colons, but not at those within a reference. */
  public static List<String> split(String text) {
    List<String> parts = new ArrayList<>();
    int depth = 0;
    int from = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '{' || c == '}') {
        depth += c == '{' ? 1 : -1;
      } else if (c == ':' && depth == 0) {
        parts.add(text.substring(from, i));
        from = i + 1;
      }
    }
    parts.add(text.substring(from));
    return parts;
  }

  private String fill(String text, int depth) {
    if (depth > MAX_DEPTH) {
      String reason = "nests variables more than " + MAX_DEPTH + " levels deep";
      return text.replace("$", values.stray(reason));
    }
    StringBuilder out = new StringBuilder();
    // Compose 2 takes a lone dollar as it stands. Beside $name it is rather a hash, of which
    // Compose would silently drop a part.
    boolean lenient = !BARE.matcher(text.replace("$$", "")).find();
    int at = 0;
    for (int dollar = text.indexOf('$'); dollar >= 0; dollar = text.indexOf('$', at)) {
      out.append(text, at, dollar);
      at = dollar + 1;
      if (lenient && !text.startsWith("{", at) && !text.startsWith("$", at)) {
        out.append(values.dollar());
      } else {
        at = reference(text, at, depth, out);
      }
      if (out.length() > YamlReader.MAX_LENGTH) {
        throw new InvalidValueException(Message.of("variables-too-long"));
      }
    }
    return out.append(text, at, text.length()).toString();
  }

  /** Appends what the reference after a dollar stands for, and returns where it ends. */
  private int reference(String text, int at, int depth, StringBuilder out) {
    if (text.startsWith("$", at)) {
      out.append(values.dollar());
      return at + 1;
    }
    boolean braced = text.startsWith("{", at);
    Matcher name = NAME.matcher(text).region(braced ? at + 1 : at, text.length());
    if (!name.lookingAt()) {
      out.append(braced ? values.stray(Message.of("stray-dollar").toString()) : values.lone());
      return at;
    }
    if (!braced) {
      out.append(values.get(name.group()).orElseGet(() -> values.unset(name.group(), false)));
      return name.end();
    }
    int end = end(text, name.end());
    if (end < 0) {
      out.append(values.stray("has a ${ without its }"));
      return at;
    }
    out.append(value(name.group(), text.substring(name.end(), end), depth));
    return end + 1;
  }

  private static int end(String text, int from) {
    int open = 1;
    for (int i = from; i < text.length(); i++) {
      if (text.startsWith("${", i)) {
        open++;
      } else if (text.charAt(i) == '}' && --open == 0) {
        return i;
      }
    }
    return -1;
  }

  private String value(String name, String rest, int depth) {
    boolean filled = rest.startsWith(":");
    Optional<String> value = values.get(name).filter(v -> !filled || !v.isEmpty());
    if (rest.isEmpty()) {
      return value.orElseGet(() -> values.unset(name, true));
    }
    String action = filled ? rest.substring(1) : rest;
    String word = action.isEmpty() ? "" : action.substring(1);
    return switch (action.isEmpty() ? ' ' : action.charAt(0)) {
      case '-' -> value.orElseGet(() -> values.otherwise(name, word(word, depth)));
      case '?' -> value.orElseGet(() -> values.missing(name, word(word, depth)));
      case '+' -> value.isPresent() ? word(word, depth) : "";
      default ->
          values.stray("has ${" + name + " with something that is no default")
              + ("{" + name + rest + "}");
    };
  }

  /**
   * Returns what stands in a reference with its own variables filled in. One with a dollar that
   * begins none, such as the hash of a password, is taken as it stands, as Compose does.
   */
  private String word(String text, int depth) {
    return REFERENCES.matcher(text).matches()
        ? fill(text, depth + 1)
        : text.replace("$", values.dollar());
  }
}
