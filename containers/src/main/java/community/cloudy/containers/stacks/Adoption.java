package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.Links;
import community.cloudy.containers.compose.ProjectFile;
import community.cloudy.containers.compose.ProjectPreview;
import community.cloudy.containers.engine.Container;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Where the files of a stack are that others made: all that is in that folder its containers may
 * have, so it must be one made for such a thing.
 *
 * @param project what it was started from
 * @param plain whether that is one file, and nothing beside it that Compose would merge
 * @param ended the services that do not run while others do
 * @param copies those of its files of variables that lie above the folder
 * @param origins where each of these is from
 */
record Adoption(
    Path folder,
    ProjectFile project,
    boolean plain,
    boolean up,
    Set<String> ended,
    StackFiles copies,
    Map<String, Path> origins) {
  private static final Set<String> SYSTEM =
      Set.of("bin", "boot", "dev", "etc", "lib", "proc", "root", "run", "sbin", "sys", "usr");

  static Adoption of(String name, List<Container> containers, Path root) {
    Path folder =
        Projects.folder(containers)
            .map(Links::follow)
            .orElseThrow(() -> refused(name, Message.of("adopt-no-folder")));
    boolean system = folder.getNameCount() < 2 || SYSTEM.contains(folder.getName(0).toString());
    if (system || root.startsWith(folder) || folder.startsWith(root)) {
      throw refused(name, Message.of("adopt-folder-too-full", folder));
    }
    Function<String, Optional<byte[]>> reader = new StackFolder(folder)::read;
    List<String> found = ProjectLayout.discover(reader);
    List<String> labelled = labelled(name, containers, folder);
    List<String> files = labelled.isEmpty() ? found : labelled;
    if (files.isEmpty()) {
      throw refused(name, Message.of("adopt-no-single-file", folder));
    }
    AdoptedVariables variables = AdoptedVariables.of(newest(containers), folder, files.get(0));
    ProjectFile started = new ProjectFile(files, "", envFiles(name, variables, folder), List.of());
    List<String> profiles =
        profiles(
            name,
            started,
            file -> variables.copies().read(file).or(() -> reader.apply(file)),
            containers);
    ProjectFile project = new ProjectFile(files, "", started.envFiles(), profiles);
    boolean plain =
        project.equals(ProjectFile.alone(files.get(0)))
            && (found.size() < 2 || !found.contains(files.get(0)));
    boolean up = containers.stream().anyMatch(container -> container.state().isUp());
    Set<String> ended =
        containers.stream().filter(any -> up).map(Container::service).collect(Collectors.toSet());
    ended.removeAll(Projects.running(containers));
    return new Adoption(folder, project, plain, up, ended, variables.copies(), variables.origins());
  }

  /** A container that a later override did not change still has the shorter list. */
  private static List<String> labelled(String name, List<Container> containers, Path folder) {
    List<List<Path>> all = containers.stream().map(Projects::files).toList();
    List<Path> files = Collections.max(all, Comparator.comparingInt(List::size));
    if (!all.stream().allMatch(it -> files.stream().filter(it::contains).toList().equals(it))) {
      // The newest container was made from the files as they are meant now.
      return inside(name, Projects.files(newest(containers)), folder);
    }
    return inside(name, files, folder);
  }

  private static List<String> envFiles(String name, AdoptedVariables variables, Path folder) {
    List<String> files = inside(name, variables.files(), folder);
    return files.equals(List.of(StackFiles.ENV)) ? List.of() : files;
  }

  private static Container newest(List<Container> containers) {
    return Collections.max(containers, Comparator.comparing(Container::created));
  }

  private static List<String> inside(String name, List<Path> files, Path folder) {
    for (Path file : files) {
      if (file.isAbsolute()) {
        throw refused(name, Message.of("adopt-file-elsewhere", file, folder));
      }
      StackFiles.checkPath(file.toString());
    }
    return files.stream().map(Path::toString).toList();
  }

  /**
   * No label tells of profiles, so they follow from the services that run. One that has ended may
   * be a task for once, such as a restore.
   */
  private static List<String> profiles(
      String name,
      ProjectFile project,
      Function<String, Optional<byte[]>> folder,
      List<Container> containers) {
    StackFiles added = StackFiles.NONE.with(ProjectFile.NAME, project.text());
    return new ProjectPreview(
            name,
            ProjectFile.NAME,
            Resolver.texts(file -> added.read(file).or(() -> folder.apply(file))),
            Map.of())
        .profilesFor(Projects.running(containers));
  }

  private static StackException refused(String name, Message reason) {
    return new StackException(Code.INVALID, Message.of("stack-not-adopted", name, reason));
  }

  /** Refuses a project that would not run as it does now. */
  StackException unfaithful(String name, Message reason) {
    String file = project.variablesFile();
    return new StackException(
        Code.INVALID,
        Message.of(
            "adopt-would-change", name, reason, origins.getOrDefault(file, folder.resolve(file))));
  }

  /** Returns the files that its folder gets. */
  StackFiles added() {
    return needsNoFile() ? copies : copies.with(ProjectFile.NAME, project.text());
  }

  /** Returns which files are copied. */
  List<Message> notes() {
    return origins.entrySet().stream()
        .map(it -> Message.of("adopt-variables-copied", it.getValue(), folder.resolve(it.getKey())))
        .toList();
  }

  Journal journal() {
    return Journal.of(
            up, folder.toString(), needsNoFile() ? project.files().get(0) : ProjectFile.NAME)
        .ended(ended);
  }

  /** One that was started by hand from an earlier adoption's file has that file already. */
  private boolean needsNoFile() {
    return plain || project.files().contains(ProjectFile.NAME);
  }
}
