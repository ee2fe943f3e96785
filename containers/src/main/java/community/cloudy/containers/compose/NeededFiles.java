package community.cloudy.containers.compose;

import community.cloudy.containers.policy.Exceptions;
import community.cloudy.containers.policy.Mount;
import community.cloudy.containers.policy.PolicyException;
import community.cloudy.containers.policy.Source;
import community.cloudy.containers.policy.Yaml;
import java.nio.file.Path;
import java.util.HashMap;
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
  /** Stands for the stack's folder, which only its node knows. */
  private static final Path FOLDER = Path.of("/.stacks/stack");

  private static final String ENV = ".env";

  private final Function<String, Optional<String>> reader;
  private final Variables variables;
  private final CommonForm form;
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
    Map<String, String> given = new HashMap<>(EnvFile.read(text(ENV).orElse("")));
    given.putAll(set);
    variables = new Variables(stack, FOLDER, given, Map.of(), () -> "password");
    form = new CommonForm(FOLDER, Exceptions.NONE, variables, path -> false, isFile, false);
    try {
      Source unused = Source.read(main, this::text, this::scan);
    } catch (PolicyException e) {
      // The node gets all that was read, and says the same with its remedies.
    }
    if (variables.seen().stream().anyMatch(this::hidesPath)) {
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

  private Optional<String> text(String file) {
    paths.add(FOLDER.resolve(file));
    return reader.apply(file);
  }

  private Yaml.Fields scan(String file, Yaml.Fields written) {
    String folder = Source.beside(file, ".");
    if (!folder.isEmpty()) {
      text(folder + "/" + ENV).ifPresent(env -> variables.know(folder, EnvFile.read(env)));
    }
    Yaml.Fields root = form.of(file, written);
    Stream.of(
            each(root, "services").flatMap(NeededFiles::mounted),
            each(root, "services").flatMap(NeededFiles::built),
            each(root, "volumes").flatMap(it -> it.object("driver_opts").text("device").stream()),
            each(root, "configs").flatMap(it -> it.text("file").stream()),
            each(root, "secrets").flatMap(it -> it.text("file").stream()))
        .flatMap(Function.identity())
        .map(path -> FOLDER.resolve(folder).resolve(path.replace("\0", "")).normalize())
        .filter(path -> path.startsWith(FOLDER))
        .forEach(paths::add);
    return root;
  }

  private static Stream<Yaml.Fields> each(Yaml.Fields root, String part) {
    return root.object(part).fields().keySet().stream().map(root.object(part)::object);
  }

  private static Stream<String> mounted(Yaml.Fields service) {
    return service.get("volumes").map(Each::of).orElse(List.of()).stream()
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
