package community.cloudy.containers.stacks;

import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.Engine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the engine has of Compose projects, told by the labels Compose sets. */
final class Projects {
  private static final String FOLDER = "com.docker.compose.project.working_dir";
  private static final String VARIABLES = "com.docker.compose.project.environment_file";
  private static final String VERSION = "com.docker.compose.version";
  private static final int MAX_CHILDREN = 1000;

  private final Engine engine;

  Projects(Engine engine) {
    this.engine = engine;
  }

  List<Container> containers(String project) {
    return engine.containers().list(Map.of(ComposeLabels.PROJECT, project)).stream()
        .filter(container -> !ComposeLabels.isOneOff(container))
        .toList();
  }

  /** Returns the containers of each project there is. */
  Map<String, List<Container>> all() {
    Map<String, List<Container>> projects = new TreeMap<>();
    for (Container container : engine.containers().list(Map.of(ComposeLabels.PROJECT, ""))) {
      String project = container.labels().getOrDefault(ComposeLabels.PROJECT, "");
      if (!ComposeLabels.isOneOff(container)) {
        projects.computeIfAbsent(project, name -> new ArrayList<>()).add(container);
      }
    }
    return projects;
  }

  /** Returns the services that have containers, and those of {@code expected} that have none. */
  static List<ServiceState> services(List<Container> containers, Iterable<String> expected) {
    return services(containers, expected, name -> true);
  }

  /** Returns the same, where only those may end of which {@code jobs} says so. */
  static List<ServiceState> services(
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

  /** Returns the services of which a container runs. */
  static Set<String> running(List<Container> containers) {
    return containers.stream()
        .filter(it -> it.state().isUp())
        .map(Container::service)
        .collect(Collectors.toSet());
  }

  /** Tells whether Compose 1 has made a container. */
  static boolean isOfCompose1(Container container) {
    return container.labels().getOrDefault(VERSION, "").startsWith("1.");
  }

  /** Returns the folder that a project's labels name. */
  static Optional<Path> folder(List<Container> containers) {
    return label(containers, FOLDER).filter(path -> path.startsWith("/")).map(Path::of);
  }

  /** Returns the Compose files that a container was made from, in order. */
  static List<Path> files(Container container) {
    List<Path> files = paths(container, ComposeLabels.FILES);
    Path folder = folder(List.of(container)).orElse(Path.of("/"));
    Optional<Path> typedIn = typedIn(container, folder);
    // Without such a folder, as when it was reached by a link, the first file lies in the
    // project's.
    Path prefix =
        files.stream()
            .findFirst()
            .filter(it -> !it.isAbsolute())
            .map(it -> it.resolveSibling(""))
            .orElse(Path.of(""));
    return files.stream()
        .map(
            it ->
                typedIn
                    .map(from -> from.resolve(it))
                    .orElseGet(() -> it.startsWith(prefix) ? prefix.relativize(it) : it))
        .map(it -> within(folder, it))
        .toList();
  }

  /** Returns the files of variables that a container was made with, if its labels name any. */
  static List<Path> variableFiles(Container container) {
    Path folder = folder(List.of(container)).orElse(Path.of("/"));
    Path from = typedIn(container, folder).orElse(folder);
    return paths(container, VARIABLES).stream()
        .map(it -> within(folder, from.resolve(it)))
        .toList();
  }

  /**
   * Compose 1 records paths as they were typed, and not where: in the project's folder, above it,
   * or in one of its folders with {@code --project-directory ..}.
   */
  private static Optional<Path> typedIn(Container container, Path folder) {
    Path first = paths(container, ComposeLabels.FILES).stream().findFirst().orElse(folder);
    if (first.isAbsolute()) {
      return Optional.empty();
    }
    Predicate<Path> leads =
        from ->
            !within(folder, from.resolve(first)).isAbsolute() && Files.exists(from.resolve(first));
    return Stream.iterate(folder, Objects::nonNull, Path::getParent)
        .filter(leads)
        .findFirst()
        .or(() -> onlyChild(folder, leads));
  }

  private static Optional<Path> onlyChild(Path folder, Predicate<Path> wanted) {
    try (Stream<Path> children = Files.list(folder)) {
      List<Path> found = children.limit(MAX_CHILDREN).filter(wanted).limit(2).toList();
      return found.stream().findFirst().filter(any -> found.size() == 1);
    } catch (IOException | UncheckedIOException e) {
      // Reading its files says what is wrong.
      return Optional.empty();
    }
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
