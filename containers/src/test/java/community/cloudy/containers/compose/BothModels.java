package community.cloudy.containers.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.containers.policy.MergedModel;
import community.cloudy.containers.policy.YamlWriter;
import community.cloudy.containers.process.Command;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Has Compose 2 resolve a project twice: from its files, and from the one file that we merge them
 * into. {@code BothModels HOME FOLDER...} does so for real projects, of which it writes into each;
 * HOME has the Compose plugin.
 */
final class BothModels {
  private static final String MERGED = "merged-for-comparison.yaml";

  private BothModels() {}

  public static void main(String[] arguments) throws IOException {
    for (String folder : List.of(arguments).subList(1, arguments.length)) {
      try {
        System.out.println(folder + ": " + differences(Path.of(arguments[0]), Path.of(folder)));
      } catch (RuntimeException e) {
        System.out.println(folder + ": " + e.getMessage());
      }
    }
  }

  static List<String> differences(Path home, Path folder) throws IOException {
    Function<String, Optional<String>> files = file -> read(folder.resolve(file));
    Map<String, String> env = EnvFile.read(files.apply(".env").orElse(""));
    String project =
        ProjectFile.of(ProjectFile.discover(it -> files.apply(it).isPresent(), env)).text();
    Variables variables = new Variables("s", folder, env, Map.of(), () -> "");
    MergedModel all =
        ComposeLoader.load(
            ProjectFile.NAME,
            file -> file.equals(ProjectFile.NAME) ? Optional.of(project) : files.apply(file),
            variables);
    MergedModel started = Profiles.selected(all, variables);
    Files.writeString(
        folder.resolve(MERGED),
        YamlWriter.write(ServiceEnvFiles.checked(started, files, variables, false)));
    List<String> found = new ArrayList<>();
    compare("", config(home, folder), config(home, folder, "-f", MERGED), found);
    return found;
  }

  private static Optional<String> read(Path file) {
    try {
      return Files.isRegularFile(file) ? Optional.of(Files.readString(file)) : Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static JsonNode config(Path home, Path folder, String... options) throws IOException {
    List<String> command = new ArrayList<>(List.of("/usr/bin/docker", "compose", "-p", "s"));
    command.addAll(List.of(options));
    command.addAll(List.of("config", "--format", "json"));
    Command.Result result =
        Command.run(
            command, Map.of("HOME", home.toString()), folder, Duration.ofMinutes(5), 1 << 24);
    if (!result.succeeded()) {
      throw new IllegalStateException(command + ": " + result.errors());
    }
    JsonNode model = new ObjectMapper().readTree(result.output());
    // A service that is started has no use for its profiles.
    model.path("services").forEach(service -> ((ObjectNode) service).remove("profiles"));
    return model;
  }

  private static void compare(String path, JsonNode theirs, JsonNode ours, List<String> found) {
    if (theirs.isObject() && ours.isObject()) {
      Set<String> keys = new TreeSet<>();
      theirs.fieldNames().forEachRemaining(keys::add);
      ours.fieldNames().forEachRemaining(keys::add);
      keys.removeIf(key -> key.startsWith("x-"));
      keys.forEach(key -> compare(path + "/" + key, theirs.path(key), ours.path(key), found));
    } else if (!theirs.equals(ours)) {
      found.add(path + ": Compose has " + theirs + ", and we have " + ours);
    }
  }
}
