package community.cloudy.containers.compose;

import community.cloudy.base.InvalidValueException;
import community.cloudy.base.Message;
import community.cloudy.containers.policy.PolicyException;
import community.cloudy.containers.policy.Refusal;
import community.cloudy.containers.policy.YamlReader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads and adds to {@code .env}. Of values between double quotes or none only references to what
 * stands above are replaced: a dollar in a password stays one.
 */
public final class EnvFile {
  private static final Pattern ENTRY =
      Pattern.compile(
          "(?m)^[ \\t]*(?:export[ \\t]+)?([A-Za-z_][A-Za-z0-9_.-]*)[ \\t]*[=:][ \\t]*"
              + "(?:'([^']*+)'|\"((?:[^\"\\\\]|\\\\.)*+)\"|([^\\n]*))",
          Pattern.DOTALL);
  private static final Pattern COMMENT = Pattern.compile("(^|\\s)#.*");
  private static final Pattern REFERENCE =
      Pattern.compile("\\\\(.)|\\$(?:\\{([A-Za-z0-9_]+)(?::?-([^}]*))?}|([A-Za-z_][A-Za-z0-9_]*))");

  private EnvFile() {}

  /**
   * Returns the variables that {@code text} sets, in its order.
   *
   * @throws PolicyException if references make them too long: each line could double the last
   */
  public static Map<String, String> read(String text) {
    Map<String, String> values = new LinkedHashMap<>();
    Matcher entry = ENTRY.matcher(text);
    AtomicLong inserted = new AtomicLong();
    while (entry.find()) {
      boolean escapes = entry.group(3) != null;
      values.put(
          entry.group(1),
          entry.group(2) != null ? entry.group(2) : filled(open(entry), escapes, values, inserted));
    }
    return values;
  }

  /** Tells whether {@code text} has nothing but variables and comments. */
  public static boolean isWellFormed(String text) {
    return ENTRY
        .matcher(text)
        .replaceAll("")
        .lines()
        .allMatch(line -> line.isBlank() || line.strip().startsWith("#"));
  }

  /** Returns the same as text for a Compose file: what it refers to is put in there. */
  public static Map<String, String> templates(String text) {
    Map<String, String> values = new LinkedHashMap<>();
    Matcher entry = ENTRY.matcher(text);
    while (entry.find()) {
      values.put(
          entry.group(1), entry.group(2) != null ? Template.literal(entry.group(2)) : open(entry));
    }
    return values;
  }

  /** Returns a value in which references count: between double quotes or none. */
  private static String open(Matcher entry) {
    return Optional.ofNullable(entry.group(3))
        .orElseGet(
            () ->
                COMMENT
                    .matcher(Optional.ofNullable(entry.group(4)).orElse(""))
                    .replaceFirst("")
                    .strip());
  }

  private static String filled(
      String text, boolean escapes, Map<String, String> above, AtomicLong inserted) {
    return REFERENCE
        .matcher(text)
        .replaceAll(
            found -> {
              String value = value(found, escapes, above);
              if (inserted.addAndGet(value.length()) > YamlReader.MAX_LENGTH) {
                Message reason = Message.of("variables-too-long");
                throw new PolicyException(
                    List.of(new Refusal("", ".env", 0, reason, Message.of("fix-shorten"))));
              }
              return Matcher.quoteReplacement(value);
            });
  }

  private static String value(
      java.util.regex.MatchResult found, boolean escapes, Map<String, String> above) {
    if (found.group(1) != null) {
      return escapes ? unescaped(found.group(1)) : found.group();
    }
    if (found.group(2) != null) {
      String standard = Optional.ofNullable(found.group(3)).orElse("");
      return above.getOrDefault(found.group(2), standard);
    }
    return above.getOrDefault(found.group(4), found.group());
  }

  private static String unescaped(String character) {
    return switch (character) {
      case "n" -> "\n";
      case "r" -> "\r";
      case "t" -> "\t";
      default -> character;
    };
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
    boolean single = value.indexOf('\'') < 0;
    if (!single && (value.contains("$") || value.contains("\\"))) {
      throw new InvalidValueException(Message.of("env-value-quote", name));
    }
    String quoted = single ? '\'' + value + '\'' : '"' + value.replace("\"", "\\\"") + '"';
    return name + '=' + quoted + '\n';
  }
}
