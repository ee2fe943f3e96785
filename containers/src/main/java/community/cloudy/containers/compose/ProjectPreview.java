package community.cloudy.containers.compose;

import community.cloudy.containers.policy.Exceptions;
import community.cloudy.containers.policy.MergedModel;
import community.cloudy.containers.policy.PolicyException;
import community.cloudy.containers.policy.Yaml;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A project as far as its files tell, without Compose, the policy or the node. Its methods throw
 * {@link PolicyException} if the files cannot be merged.
 */
public final class ProjectPreview {
  /** Stands for the stack's folder, which only its node knows. */
  static final Path FOLDER = Path.of("/.stacks/stack");

  private final String main;
  private final Function<String, Optional<String>> reader;
  private final Variables variables;
  private @Nullable MergedModel merged;

  /**
   * Looks at the project of the file {@code main}.
   *
   * @param reader gives a file's text by its relative path
   * @param set variables that count before the project's own
   */
  public ProjectPreview(
      String stack,
      String main,
      Function<String, Optional<String>> reader,
      Map<String, String> set) {
    this.main = main;
    this.reader = reader;
    Map<String, String> given =
        new HashMap<>(ProjectFile.read(main, reader).variables(reader, new EnvValues()));
    given.putAll(set);
    variables = new Variables(stack, FOLDER, given, Map.of(), () -> "password");
  }

  /** Returns the Compose files that it is merged from. */
  public List<String> files() {
    return merged().files();
  }

  /** Returns the profiles that must be turned on for it to start {@code services}. */
  public List<String> profilesFor(Set<String> services) {
    return Profiles.starting(merged().model(), Profiles.active(variables), services);
  }

  /** Returns the services that it starts, in the syntax that every Compose knows. */
  public Yaml.Fields services() {
    return form(file -> true).common(Profiles.selected(merged(), variables)).object("services");
  }

  CommonForm form(Predicate<String> isFile) {
    return new CommonForm(FOLDER, Exceptions.NONE, variables, path -> false, isFile, false);
  }

  Variables variables() {
    return variables;
  }

  MergedModel merged() {
    if (merged == null) {
      merged = ComposeLoader.load(main, reader, variables);
    }
    return merged;
  }
}
