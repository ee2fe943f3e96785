package community.cloudy.agent.setup;

import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.agent.config.ConfigValue;
import community.cloudy.settings.Origin;
import community.cloudy.settings.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The setting {@code containers.engine} of a node that is set up already. */
public record EngineSetting(ConfigFiles files) {
  /** As setup writes it: on a line of its own. */
  private static final Pattern LINE = Pattern.compile("(\\s+engine:)[^,{}]*");

  /** Returns where the value that counts is written; empty if it is the default. */
  public static Optional<Origin> origin(List<ConfigValue> values) {
    return values.stream()
        .filter(it -> it.key().equals("containers.engine"))
        .findFirst()
        .flatMap(ConfigValue::origin);
  }

  /**
   * Changes the line that counts, and nothing else.
   *
   * @param socket empty for no containers
   * @return whether the node is set so now; not if the setting has no line of its own
   */
  public boolean set(Optional<Path> socket) throws IOException {
    Optional<Origin> at = origin(files.values());
    if (at.isEmpty()) {
      return false;
    }
    Path file = Path.of(at.get().source());
    String[] lines = TextFile.read(file, ConfigFiles.MOST).lines().toArray(String[]::new);
    Matcher line = LINE.matcher(lines[at.get().line() - 1]);
    if (!line.matches()) {
      return false;
    }
    lines[at.get().line() - 1] =
        line.group(1) + socket.map(it -> " " + Answers.quoted("unix://" + it)).orElse("");
    new FirstConfig(file).replace(String.join("\n", lines) + "\n");
    return true;
  }
}
