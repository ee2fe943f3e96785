package community.cloudy.containers.compose;

import community.cloudy.containers.compose.EnvFile.Entry;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Other readings of an env file than Compose 2's, from which stored stacks have their values. */
public enum FormerSyntax {
  /** How released versions read {@code .env}. */
  RELEASED {
    @Override
    String value(Entry entry, Function<String, Optional<String>> above) {
      return entry.quote() == '\''
          ? entry.text().split("'", 2)[0]
          : EnvFile.replaced(OWN, entry.uncommented(), it -> released(it, entry, above));
    }
  },

  /** How Compose 1 reads an {@code env_file}. */
  COMPOSE_1 {
    @Override
    String value(Entry entry, Function<String, Optional<String>> above) {
      if (entry.hasColon()) {
        // It skips a line in the form NAME: VALUE.
        return "";
      }
      String text =
          switch (entry.quote()) {
            case '\'' -> entry.text().replaceAll("\\\\([\\\\'])", "$1");
            case '"' ->
                EnvFile.replaced(ESCAPE, entry.text(), it -> EnvFile.unescaped(it.group(1)));
            default -> entry.text().replaceFirst("\\s#.*", "").strip();
          };
      return EnvFile.replaced(BRACED, text, it -> above.apply(it.group(1)).orElse(standard(it, 2)));
    }
  };

  private static final Pattern OWN =
      Pattern.compile("\\\\(.)|\\$(?:\\{([A-Za-z0-9_]+)(?::?-([^}]*))?}|([A-Za-z_][A-Za-z0-9_]*))");
  private static final Pattern ESCAPE = Pattern.compile("\\\\([\\\\'\"abfnrtv])");
  private static final Pattern BRACED = Pattern.compile("\\$\\{([^${}:]*+)(?::-([^}]*))?}");

  /** Returns an entry's value, given those that stand above it. */
  abstract String value(Entry entry, Function<String, Optional<String>> above);

  /** Returns the variables that {@code text} sets, in its order. */
  public Map<String, String> read(String text) {
    return EnvFile.read(
        text, name -> Optional.empty(), (entry, known, above) -> value(entry, above));
  }

  private static String released(
      MatchResult found, Entry entry, Function<String, Optional<String>> above) {
    String escaped = found.group(1);
    if (escaped == null) {
      return found.group(2) == null
          ? above.apply(found.group(4)).orElse(found.group())
          : above.apply(found.group(2)).orElse(standard(found, 3));
    }
    if (entry.quote() != '"') {
      return found.group();
    }
    return "nrt".contains(escaped) ? EnvFile.unescaped(escaped) : escaped;
  }

  private static String standard(MatchResult found, int group) {
    return Optional.ofNullable(found.group(group)).orElse("");
  }
}
