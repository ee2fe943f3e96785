package community.cloudy.containers.compose;

import community.cloudy.base.InvalidValueException;
import community.cloudy.base.Message;
import community.cloudy.containers.policy.PolicyException;
import community.cloudy.containers.policy.Refusal;
import community.cloudy.containers.policy.YamlReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads and adds to {@code .env}, in the syntax of Compose 2. */
public final class EnvFile {
  private static final String END = "[ \\t\\r]*+(?:#|\\n|\\z)";

  /**
   * A backslash escapes a single quote only if the line then ends well: released versions wrote
   * {@code 'C:\'}.
   */
  private static final Pattern ENTRY =
      Pattern.compile(
          "(?m)^[ \\t]*(?:export[ \\t]+)?([A-Za-z_][A-Za-z0-9_.-]*)[ \\t]*[=:][ \\t]*"
              + "(?:'((?:[^'\\\\]|\\\\.)*+)'(?="
              + END
              + ")|\"((?:[^\"\\\\]|\\\\.)*+)\"|'([^']*+)'|([^\\n]*))",
          Pattern.DOTALL);

  private static final Pattern LINE_END = Pattern.compile(END);
  private static final Pattern SPECIAL = Pattern.compile("[$\\\\#\\h&&[^ ]]");
  private static final Pattern COMMENT = Pattern.compile("(^|\\s)#.*");
  private static final Pattern ESCAPE =
      Pattern.compile("\\\\([abfnrtv$\"\\\\]|0(?:[0-3][0-7]{2})?)");

  private EnvFile() {}

  /**
   * One variable as it is written.
   *
   * @param quote a space if it has none
   * @param text what stands between the quotes, or the rest of the line
   * @param closed whether a quote that it opens is closed, with at most a comment after it
   * @param source all of it
   */
  record Entry(String name, char quote, String text, boolean closed, int line, String source) {
    /** Tells whether a colon stands for its equals sign. */
    boolean hasColon() {
      int colon = source.indexOf(':');
      return colon >= 0 && source.lastIndexOf('=', colon) < 0;
    }

    /** Returns its value if every syntax gives the same, as for most. */
    Optional<String> plain() {
      return closed && !hasColon() && !SPECIAL.matcher(text).find()
          ? Optional.of(quote == ' ' ? text.strip() : text)
          : Optional.empty();
    }

    String uncommented() {
      return quote == ' ' ? COMMENT.matcher(text).replaceFirst("").strip() : text;
    }

    /** Returns the value with Compose 2's escapes resolved, and its references still in it. */
    String template() {
      return switch (quote) {
        case '\'' -> Template.literal(text.replace("\\'", "'"));
        case '"' ->
            replaced(ESCAPE, text, it -> it.group(1).equals("$") ? "$$" : unescaped(it.group(1)));
        default -> text.split(" #", 2)[0].strip().replaceAll("^\\h++|(?<!\\h)\\h++$", "");
      };
    }
  }

  /** Gives an entry its value. */
  interface Syntax {
    /**
     * Returns it.
     *
     * @param known gives the variables from outside the file, and then those above the entry
     * @param above gives only the latter
     */
    String value(
        Entry entry,
        Function<String, Optional<String>> known,
        Function<String, Optional<String>> above);
  }

  /**
   * Returns the variables that {@code text} sets, in its order; what is wrong with them is said
   * when the stack is resolved.
   *
   * @throws PolicyException if references make them too long: each line could double the last
   */
  public static Map<String, String> read(String text) {
    return new EnvValues().ofProject(".env", text, name -> Optional.empty());
  }

  static Map<String, String> read(
      String text, Function<String, Optional<String>> outer, Syntax syntax) {
    Map<String, String> values = new LinkedHashMap<>();
    AtomicLong inserted = new AtomicLong();
    Function<String, Optional<String>> above =
        name -> Optional.ofNullable(values.get(name)).map(it -> counted(it, inserted));
    Function<String, Optional<String>> known =
        name -> outer.apply(name).map(it -> counted(it, inserted)).or(() -> above.apply(name));
    entries(text)
        .forEach(
            entry ->
                values.put(
                    entry.name(),
                    entry.plain().orElseGet(() -> syntax.value(entry, known, above))));
    return values;
  }

  private static String counted(String value, AtomicLong inserted) {
    // An entry is read in two syntaxes.
    if (inserted.addAndGet(value.length()) > 2L * YamlReader.MAX_LENGTH) {
      Message reason = Message.of("variables-too-long");
      throw new PolicyException(
          List.of(new Refusal("", ".env", 0, reason, Message.of("fix-shorten"))));
    }
    return value;
  }

  static List<Entry> entries(String text) {
    List<Entry> entries = new ArrayList<>();
    Matcher found = ENTRY.matcher(text);
    int line = 1;
    for (int from = 0; found.find(); from = found.start()) {
      for (int i = from; i < found.start(); i++) {
        line += text.charAt(i) == '\n' ? 1 : 0;
      }
      int group = 2;
      while (found.start(group) < 0) {
        group++;
      }
      String value = found.group(group);
      boolean closed =
          switch (group) {
            case 2 -> true;
            case 3 -> LINE_END.matcher(text).region(found.end(), text.length()).lookingAt();
            case 4 -> false;
            default -> !value.startsWith("'") && !value.startsWith("\"");
          };
      char quote = group == 5 ? ' ' : text.charAt(found.end() - 1);
      entries.add(new Entry(found.group(1), quote, value, closed, line, found.group()));
    }
    return entries;
  }

  /** Returns the entries of these names as they are written, which keeps their values. */
  public static String only(String text, Set<String> names) {
    return entries(text).stream()
        .filter(it -> names.contains(it.name()))
        .map(it -> it.source().strip() + "\n")
        .collect(Collectors.joining());
  }

  /** Returns {@code text} without the entries of that name. */
  public static String without(String text, String name) {
    return replaced(ENTRY, text, it -> it.group(1).equals(name) ? "" : it.group());
  }

  /** Returns the variables of a file of {@code format: raw}, in which nothing is interpreted. */
  static Map<String, String> raw(String text) {
    Map<String, String> values = new LinkedHashMap<>();
    text.lines()
        .map(line -> line.stripLeading().split("=", 2))
        .filter(parts -> parts.length == 2 && !parts[0].startsWith("#"))
        .forEach(parts -> values.put(parts[0], parts[1]));
    return values;
  }

  /**
   * Tells whether {@code text} has only variables and comments to {@link FormerSyntax#RELEASED}.
   */
  public static boolean isWellFormed(String text) {
    return entries(text).stream().noneMatch(it -> it.quote() == '\'' && it.text().contains("'"))
        && ENTRY
            .matcher(text)
            .replaceAll("")
            .lines()
            .allMatch(line -> line.isBlank() || line.strip().startsWith("#"));
  }

  /** Returns the same as text for a Compose file: what it refers to is put in there. */
  public static Map<String, String> templates(String text) {
    Map<String, String> values = new LinkedHashMap<>();
    entries(text)
        .forEach(
            it -> values.put(it.name(), it.quote() == '\'' ? it.template() : it.uncommented()));
    return values;
  }

  static String replaced(Pattern pattern, String text, Function<MatchResult, String> by) {
    return pattern.matcher(text).replaceAll(found -> Matcher.quoteReplacement(by.apply(found)));
  }

  /** Returns what a backslash and {@code escape} stand for. */
  static String unescaped(String escape) {
    if (escape.startsWith("0")) {
      return escape.length() == 1 ? "\\" : Character.toString(Integer.parseInt(escape, 8));
    }
    int control = "abfnrtv".indexOf(escape);
    return control < 0 ? escape : "\007\b\f\n\r\t\013".substring(control, control + 1);
  }

  /**
   * Returns {@code text} with {@code more} set at its end, such that every Compose reads it back.
   *
   * @throws IllegalArgumentException if a name or a value cannot be written
   */
  public static String with(String text, Map<String, String> more) {
    StringBuilder all = new StringBuilder(text);
    if (!text.isEmpty() && !text.endsWith("\n")) {
      all.append('\n');
    }
    more.forEach((name, value) -> all.append(line(name, value)));
    return all.toString();
  }

  private static String line(String name, String value) {
    if (!name.matches("[A-Za-z_][A-Za-z0-9_]*")) {
      throw new InvalidValueException(Message.of("env-name-form", name));
    }
    if (value.chars().anyMatch(c -> c < ' ' || c == 0x7f)) {
      throw new InvalidValueException(Message.of("env-value-one-line", name));
    }
    // It would escape the closing quote.
    if (value.endsWith("\\")) {
      if (!value.matches("[^\\s'\"#$][^#$]*")) {
        throw new InvalidValueException(Message.of("env-value-backslash", name));
      }
      return name + '=' + value + '\n';
    }
    boolean single = value.indexOf('\'') < 0;
    if (!single && (value.contains("$") || value.contains("\\"))) {
      throw new InvalidValueException(Message.of("env-value-quote", name));
    }
    String quoted = single ? '\'' + value + '\'' : '"' + value.replace("\"", "\\\"") + '"';
    return name + '=' + quoted + '\n';
  }
}
