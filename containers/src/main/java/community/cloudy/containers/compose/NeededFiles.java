package community.cloudy.containers.compose;

import community.cloudy.containers.policy.MergedModel;
import community.cloudy.containers.policy.Mount;
import community.cloudy.containers.policy.PolicyException;
import community.cloudy.containers.policy.Yaml;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Which files of its folder a Compose file reads, mounts or builds from. */
public final class NeededFiles {
  private static final Path FOLDER = ProjectPreview.FOLDER;

  private final Function<String, Optional<String>> reader;
  private final Set<Path> paths = new HashSet<>();

  /** How a file is needed. */
  public enum Need {
    /** It is read, mounted by its name, or is a Dockerfile or a secret. */
    NAMED,
    /** It lies in a folder that is mounted or built from. */
    WITHIN,
    /** Nothing leads to it. */
    NONE
  }

  /**
   * Reads the Compose file {@code main}, with those that it includes and extends.
   *
   * @param isFile tells whether the folder has a file of that relative path
   * @param reader gives the text of one
   * @param set variables that count before those of {@code .env}
   */
  public NeededFiles(
      String stack,
      String main,
      Predicate<String> isFile,
      Function<String, Optional<String>> reader,
      Map<String, String> set) {
    this.reader = reader;
    Optional<ProjectPreview> project = Optional.empty();
    try {
      project = Optional.of(new ProjectPreview(stack, main, this::text, set));
      // With the services of all profiles: one may be turned on later.
      MergedModel merged = project.get().merged();
      scan(project.get().form(isFile).common(merged));
      Yaml unused = ServiceEnvFiles.checked(merged, this::text, project.get().variables(), false);
    } catch (PolicyException e) {
      // The node gets all that was read, and says the same with its remedies.
    }
    if (project.stream().flatMap(it -> it.variables().seen().stream()).anyMatch(this::hidesPath)) {
      paths.add(FOLDER);
    }
  }

  /** Returns how the file of that relative path is needed. */
  public Need of(String file) {
    Path path = FOLDER.resolve(file);
    if (paths.contains(path)) {
      return Need.NAMED;
    }
    return paths.stream().anyMatch(path::startsWith) ? Need.WITHIN : Need.NONE;
  }

  /** Returns the files and folders that are named, by relative paths; the whole folder is ".". */
  public List<String> named() {
    return paths.stream()
        .map(it -> it.equals(FOLDER) ? "." : FOLDER.relativize(it).toString())
        .sorted()
        .toList();
  }

  private Optional<String> text(String file) {
    paths.add(FOLDER.resolve(file));
    return reader.apply(file);
  }

  private void scan(Yaml.Fields root) {
    Stream.of(
            each(root, "services").flatMap(NeededFiles::mounted),
            each(root, "services").flatMap(NeededFiles::built),
            each(root, "volumes").flatMap(it -> it.object("driver_opts").text("device").stream()),
            each(root, "configs").flatMap(it -> it.text("file").stream()),
            each(root, "secrets").flatMap(it -> it.text("file").stream()))
        .flatMap(Function.identity())
        .map(path -> FOLDER.resolve(path.replace("\0", "")).normalize())
        .filter(path -> path.startsWith(FOLDER))
        .forEach(paths::add);
  }

  private static Stream<Yaml.Fields> each(Yaml.Fields root, String part) {
    return root.object(part).fields().keySet().stream().map(root.object(part)::object);
  }

  private static Stream<String> mounted(Yaml.Fields service) {
    return service.items("volumes").stream()
        .flatMap(entry -> Mount.of(entry).stream())
        .filter(mount -> mount.kind().equals("bind"))
        .map(Mount::source);
  }

  private static Stream<String> built(Yaml.Fields service) {
    if (service.get("build").isEmpty()) {
      return Stream.of();
    }
    Yaml.Fields build = service.object("build");
    String context = service.text("build").or(() -> build.text("context")).orElse(".");
    return Stream.of(context, context + "/" + build.text("dockerfile").orElse("Dockerfile"));
  }

  /** A path with a variable that somebody is yet to set may lead to any file. */
  private boolean hidesPath(Variable variable) {
    String inMount = Variables.unsetInMount(variable.name());
    return variable.state() == Variable.State.MISSING
        && paths.stream()
            .map(path -> "/" + FOLDER.relativize(path))
            .anyMatch(path -> path.contains(inMount) || path.contains(Variables.UNSET));
  }
}
