package community.cloudy.containers.compose;

import community.cloudy.containers.compose.EnvFile.Entry;
import community.cloudy.settings.TextFile;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells which entries of a stack's env files got their values from a {@link FormerSyntax}. Those
 * must keep them: a database knows only the password that it was first given.
 *
 * <p>A stack that has other entries which the syntaxes read differently names them in {@value
 * #FILE}. As a file of the stack that is in every version, backup and replica.
 */
public final class EnvHistory {
  public static final String FILE = ".cloudy-env";

  private static final String HEAD =
      "# Cloudy reads these variables as Compose 2 does. Keep this file.\n";

  private final Map<String, byte[]> files;
  private final boolean compose1;
  private final Set<String> named;
  private @Nullable Set<String> entries;

  private EnvHistory(Map<String, byte[]> files, boolean compose1) {
    this.files = files;
    this.compose1 = compose1;
    named =
        decoded(files.getOrDefault(FILE, new byte[0]))
            .lines()
            .filter(it -> it.matches("[\\w.-]+"))
            .collect(Collectors.toSet());
  }

  /** Returns that of a new stack. */
  public static EnvHistory none() {
    return of(Map.of());
  }

  /** Returns that of a stack which has run with these files. */
  public static EnvHistory of(Map<String, byte[]> files) {
    return new EnvHistory(files, false);
  }

  /** Returns that of a project which Compose 1 has started: its dollars mean what they did. */
  public static EnvHistory ofCompose1() {
    return new EnvHistory(Map.of(), true);
  }

  boolean isFormer(Entry entry) {
    if (compose1) {
      return entry.text().contains("$");
    }
    if (entries == null) {
      entries =
          files.values().stream()
              .flatMap(bytes -> EnvFile.entries(decoded(bytes)).stream())
              .map(EnvHistory::key)
              .collect(Collectors.toSet());
    }
    return !named.contains(entry.name()) && entries.contains(key(entry));
  }

  /** Returns the text of the file with {@code more} names; empty if there are none at all. */
  String text(Set<String> more) {
    String names =
        Stream.concat(named.stream(), more.stream())
            .distinct()
            .sorted()
            .map(it -> it + "\n")
            .collect(Collectors.joining());
    return names.isEmpty() ? "" : HEAD + names;
  }

  /** An entry stays the same with another comment, other line ends or in another file. */
  private static String key(Entry entry) {
    return entry.name() + "=" + entry.uncommented().replace("\r", "");
  }

  private static String decoded(byte[] bytes) {
    try {
      return TextFile.text(bytes);
    } catch (IllegalArgumentException e) {
      // A picture or a key, which sets no variables.
      return "";
    }
  }
}
