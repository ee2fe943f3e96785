package community.cloudy.agent.cli;

import community.cloudy.containers.compose.EnvFile;
import community.cloudy.containers.compose.NeededFiles;
import community.cloudy.containers.compose.ProjectFile;
import community.cloudy.containers.stacks.StackFiles;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A Compose project among files of this machine.
 *
 * @param reader gives a file's text by its path in the project
 * @param set variables that count before those of {@code .env}
 */
record LocalProject(
    Predicate<String> isFile, Function<String, Optional<String>> reader, Map<String, String> set) {

  /** Returns the Compose files that Compose would take if it were given none. */
  List<String> discover() {
    return ProjectFile.discover(isFile, variables());
  }

  /** Tells whether that is one file, which a request calls compose.yaml. */
  boolean isOneUsualFile() {
    return discover().size() == 1 && variables().getOrDefault("COMPOSE_FILE", "").isBlank();
  }

  /** Reads what the project of these Compose files reads, and returns what it needs. */
  NeededFiles needed(String stack, List<String> files) {
    Function<String, Optional<String>> whole =
        file ->
            file.equals(ProjectFile.NAME)
                ? reader.apply(file).or(() -> Optional.of(ProjectFile.of(files).text()))
                : reader.apply(file);
    return new NeededFiles(stack, ProjectFile.NAME, isFile, whole, set);
  }

  private Map<String, String> variables() {
    Map<String, String> all = new HashMap<>(EnvFile.read(reader.apply(StackFiles.ENV).orElse("")));
    all.putAll(set);
    return all;
  }
}
