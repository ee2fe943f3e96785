package community.cloudy.containers.compose;

import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.policy.YamlReader;
import community.cloudy.containers.policy.YamlWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What Compose is told on its command line, kept as {@value #NAME}. Where a stack has that file, it
 * is the main one. As a file it is in every version, backup and replica, and a release that cannot
 * merge refuses it instead of dropping the overrides.
 *
 * @param files the Compose files, in order
 * @param directory what their relative paths refer to; empty for the stack's folder
 * @param envFiles those that are read instead of {@code .env}, as with {@code --env-file}
 * @param profiles those that are on beside {@code COMPOSE_PROFILES}
 */
public record ProjectFile(
    List<String> files, String directory, List<String> envFiles, List<String> profiles) {
  public static final String NAME = "compose.cloudy.yaml";

  /** The names that Compose looks for, in its order. */
  public static final List<String> USUAL =
      List.of("compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml");

  private static final List<String> OVERRIDES =
      List.of(
          "compose.override.yml",
          "compose.override.yaml",
          "docker-compose.override.yml",
          "docker-compose.override.yaml");
  private static final String ENV = ".env";
  private static final String PROFILES = "x-cloudy-profiles";

  /** Copies the lists. */
  public ProjectFile {
    files = List.copyOf(files);
    envFiles = List.copyOf(envFiles);
    profiles = List.copyOf(profiles);
  }

  /** Returns the project of these files, as repeated {@code -f} gives it. */
  public static ProjectFile of(List<String> files) {
    return new ProjectFile(files, RelativePaths.parent(files.get(0)), List.of(), List.of());
  }

  /** Returns the project of one file, whose paths refer to the stack's folder. */
  public static ProjectFile alone(String file) {
    return new ProjectFile(List.of(file), "", List.of(), List.of());
  }

  /** Returns the name of a stack's main file, given the one that it was created with. */
  public static String main(String created, Predicate<String> isFile) {
    return isFile.test(NAME) ? NAME : created;
  }

  /**
   * Returns the project of a main file.
   *
   * @throws community.cloudy.containers.policy.PolicyException if it is this file, and no YAML
   */
  public static ProjectFile read(String main, Function<String, Optional<String>> reader) {
    Yaml.Fields root =
        Optional.of(main)
            .filter(NAME::equals)
            .flatMap(reader)
            .map(text -> YamlReader.readTagged(NAME, text))
            .orElse(Each.NOTHING);
    Yaml.Fields entry =
        root.items("include").stream()
            .findFirst()
            .flatMap(Yaml::asFields)
            .filter(any -> root.get("services").isEmpty())
            .orElse(Each.NOTHING);
    List<String> files = paths(entry, "path");
    if (files.isEmpty()) {
      return new ProjectFile(List.of(main), "", List.of(), root.texts(PROFILES));
    }
    String directory =
        paths(entry, "project_directory").stream().findFirst().orElse(of(files).directory);
    return new ProjectFile(files, directory, paths(entry, "env_file"), root.texts(PROFILES));
  }

  /** Returns the files that Compose takes in a folder if it is given none; empty if it fails. */
  public static List<String> discover(Predicate<String> isFile, Map<String, String> variables) {
    String listed = variables.getOrDefault("COMPOSE_FILE", "");
    if (!listed.isBlank()) {
      String separator = variables.getOrDefault("COMPOSE_PATH_SEPARATOR", "");
      return Stream.of(listed.split(Pattern.quote(separator.isEmpty() ? ":" : separator), -1))
          .filter(it -> !it.isBlank())
          .map(ProjectFile::normal)
          .toList();
    }
    Optional<String> base = USUAL.stream().filter(isFile).findFirst();
    return Stream.concat(
            base.stream(), OVERRIDES.stream().filter(it -> base.isPresent() && isFile.test(it)))
        .limit(2)
        .toList();
  }

  /** Returns the same project of other files; its data stay where they are. */
  public ProjectFile withFiles(List<String> others) {
    return new ProjectFile(others, directory, envFiles, profiles);
  }

  /** Returns the file to which variables are added. */
  public String variablesFile() {
    return envFiles.isEmpty() ? ENV : envFiles.get(envFiles.size() - 1);
  }

  /** Returns the text of all its variables. Those of the node are in {@code .env} in any case. */
  public String variablesText(Function<String, Optional<String>> reader) {
    return envFiles.isEmpty()
        ? reader.apply(ENV).orElse("")
        : envFiles.stream()
            .flatMap(file -> RelativePaths.inside("", file).flatMap(reader).stream())
            .collect(Collectors.joining("\n", EnvFile.with("", supplied(reader)), "\n"));
  }

  private static Map<String, String> supplied(Function<String, Optional<String>> reader) {
    Map<String, String> supplied = new LinkedHashMap<>(EnvFile.read(reader.apply(ENV).orElse("")));
    supplied.keySet().removeIf(name -> !name.startsWith("CLOUDY_"));
    return supplied;
  }

  /** Returns its variables, with its profiles. */
  public Map<String, String> variables(
      Function<String, Optional<String>> reader, EnvValues values) {
    Map<String, String> all = envFiles.isEmpty() ? new LinkedHashMap<>() : supplied(reader);
    for (String file : envFiles.isEmpty() ? List.of(ENV) : envFiles) {
      String text = RelativePaths.inside("", file).flatMap(reader).orElse("");
      all.putAll(values.ofProject(file, text, name -> Optional.ofNullable(all.get(name))));
    }
    profiles.forEach(it -> all.merge(Profiles.VARIABLE, it, (old, more) -> old + "," + more));
    return all;
  }

  /** Returns the file's content. */
  public String text() {
    Yaml.Fields entry = Each.single("path", list(files));
    if (!directory.equals(of(files).directory)) {
      entry = entry.with("project_directory", Yaml.quoted("./" + directory));
    }
    if (!envFiles.isEmpty()) {
      entry = entry.with("env_file", list(envFiles));
    }
    Yaml.Fields root = Each.single("include", new Yaml.Items(0, List.of(entry)));
    return "# Cloudy merges these Compose files, in this order.\n"
        + YamlWriter.write(profiles.isEmpty() ? root : root.with(PROFILES, list(profiles)));
  }

  private static Yaml list(List<String> texts) {
    return new Yaml.Items(0, texts.stream().<Yaml>map(Yaml::quoted).toList());
  }

  private static List<String> paths(Yaml.Fields fields, String key) {
    return fields.texts(key).stream().map(ProjectFile::normal).toList();
  }

  /** A path that leads outside stays as it is, to be refused by that name. */
  private static String normal(String path) {
    return RelativePaths.inside("", path.strip()).orElse(path);
  }
}
