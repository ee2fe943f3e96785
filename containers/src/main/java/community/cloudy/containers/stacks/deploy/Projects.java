package community.cloudy.containers.stacks.deploy;

import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.stacks.ServiceState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What the engine has of Compose projects, told by the labels Compose sets. */
public final class Projects {
  private static final String FOLDER = "com.docker.compose.project.working_dir";
  private static final String FILES = "com.docker.compose.project.config_files";
  private static final String VARIABLES = "com.docker.compose.project.environment_file";

  private final Engine engine;

  public Projects(Engine engine) {
    this.engine = engine;
  }

  public List<Container> containers(String project) {
    return engine.containers().list(Map.of(ComposeLabels.PROJECT, project)).stream()
        .filter(container -> !ComposeLabels.isOneOff(container))
        .toList();
  }

  /** Returns the containers of each project there is. */
  public Map<String, List<Container>> all() {
    Map<String, List<Container>> projects = new TreeMap<>();
    for (Container container : engine.containers().list(Map.of(ComposeLabels.PROJECT, ""))) {
      String project = container.labels().getOrDefault(ComposeLabels.PROJECT, "");
      projects.computeIfAbsent(project, name -> new ArrayList<>()).add(container);
    }
    return projects;
  }

  /** Returns the services that have containers, and those of {@code expected} that have none. */
  public static List<ServiceState> services(List<Container> containers, Iterable<String> expected) {
    return services(containers, expected, name -> true);
  }

  /** Returns the same, where only those may end of which {@code jobs} says so. */
  public static List<ServiceState> services(
      List<Container> containers, Iterable<String> expected, Predicate<String> jobs) {
    Map<String, List<Container>> services = new TreeMap<>();
    expected.forEach(name -> services.put(name, new ArrayList<>()));
    for (Container container : containers) {
      String service = container.labels().getOrDefault(ComposeLabels.SERVICE, container.name());
      services.computeIfAbsent(service, name -> new ArrayList<>()).add(container);
    }
    return services.entrySet().stream()
        .map(e -> new ServiceState(e.getKey(), e.getValue(), jobs.test(e.getKey())))
        .toList();
  }

  /** Returns the folder that a project's labels name. */
  public static Optional<Path> folder(List<Container> containers) {
    return label(containers, FOLDER).filter(path -> path.startsWith("/")).map(Path::of);
  }

  /** Returns the Compose files that a container was made from, in order. */
  public static List<Path> files(Container container) {
    List<Path> files = paths(container, FILES);
    Path folder = folder(List.of(container)).orElse(Path.of("/"));
    // Compose 1 records them as they were typed, perhaps in another folder than the first one's.
    boolean typedElsewhere =
        !files.isEmpty() && !files.get(0).isAbsolute() && !isWithin(folder, files.get(0));
    Path typedFrom = typedElsewhere ? files.get(0).resolveSibling("") : Path.of("");
    return files.stream()
        .map(it -> it.startsWith(typedFrom) ? typedFrom.relativize(it) : it)
        .map(it -> within(folder, it))
        .toList();
  }

  /** Returns the files of variables that a container was made with, if its labels name any. */
  public static List<Path> variableFiles(Container container) {
    Path folder = folder(List.of(container)).orElse(Path.of("/"));
    return paths(container, VARIABLES).stream().map(it -> within(folder, it)).toList();
  }

  private static boolean isWithin(Path folder, Path file) {
    return !within(folder, file).isAbsolute() && Files.exists(folder.resolve(file));
  }

  /** Returns a path relative to the folder; an absolute one if it is outside. */
  private static Path within(Path folder, Path file) {
    Path whole = folder.resolve(file).normalize();
    return whole.startsWith(folder) ? folder.relativize(whole) : whole;
  }

  private static List<Path> paths(Container container, String label) {
    return Stream.of(container.labels().getOrDefault(label, "").replace("\0", "").split(",", -1))
        .filter(it -> !it.isEmpty())
        .map(Path::of)
        .toList();
  }

  private static Optional<String> label(List<Container> containers, String name) {
    return containers.stream()
        .flatMap(container -> Optional.ofNullable(container.labels().get(name)).stream())
        .findFirst();
  }
}
