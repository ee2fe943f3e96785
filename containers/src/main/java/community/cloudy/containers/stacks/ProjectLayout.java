package community.cloudy.containers.stacks;

import community.cloudy.containers.compose.EnvFile;
import community.cloudy.containers.compose.ProjectFile;
import community.cloudy.containers.compose.ProjectPreview;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Decides which of a stack's files are its Compose files. */
final class ProjectLayout {
  private ProjectLayout() {}

  /** Returns the name of the main file among those that {@code reader} gives. */
  static String main(Journal journal, Function<String, Optional<byte[]>> reader) {
    return ProjectFile.main(journal.file(), file -> reader.apply(file).isPresent());
  }

  /** Returns the project of the files that {@code reader} gives. */
  static ProjectFile project(Journal journal, Function<String, Optional<byte[]>> reader) {
    return ProjectFile.read(main(journal, reader), Resolver.texts(reader));
  }

  /**
   * Returns the files of a new stack, which is made of those that Compose would take among them.
   *
   * @param chosen the Compose files, as with {@code -f}; empty to find them
   */
  static StackFiles ofNew(StackFiles given, List<String> chosen) {
    List<String> found = discover(given::read);
    List<String> files = chosen.isEmpty() ? found : chosen;
    if (files.isEmpty() || (chosen.isEmpty() && given.read(ProjectFile.NAME).isPresent())) {
      return given;
    }
    return files.equals(found) && files.size() == 1 && ProjectFile.USUAL.contains(files.get(0))
        ? given.renamed(files.get(0), StackFiles.COMPOSE)
        : given.with(ProjectFile.NAME, ProjectFile.of(files).text());
  }

  /**
   * Returns the files of an update. They change which Compose files are merged only if {@code
   * chosen} names them: an override that was ignored must not take effect unasked.
   */
  static StackFiles ofUpdate(
      StackFiles given,
      List<String> chosen,
      Journal journal,
      Function<String, Optional<byte[]>> folder) {
    if (!chosen.isEmpty()) {
      return given.with(ProjectFile.NAME, project(journal, folder).withFiles(chosen).text());
    }
    if (given.content().isEmpty() || given.read(ProjectFile.NAME).isPresent()) {
      return given;
    }
    // Requests call the first Compose file by a usual name, whatever the stack calls it.
    List<String> own = project(journal, folder).files();
    return ProjectFile.USUAL.stream()
        .filter(it -> given.read(it).isPresent() && given.read(own.get(0)).isEmpty())
        .filter(it -> !own.contains(it) && !journal.sources().contains(it))
        .findFirst()
        .map(it -> given.renamed(it, own.get(0)))
        .orElse(given);
  }

  /**
   * Returns the files of a backup as they replace those of a stack.
   *
   * @param main the name of the main one among them
   * @param current the name of the stack's main file
   */
  static StackFiles ofRestore(StackFiles saved, String main, String current) {
    if (main.equals(ProjectFile.NAME)) {
      return saved;
    }
    return current.equals(ProjectFile.NAME)
        ? saved.with(current, ProjectFile.alone(main).text())
        : saved.renamed(main, current);
  }

  /** Returns the files in a stack's folder that Compose would merge, and nobody has decided on. */
  static List<String> ignored(
      String stack, Journal journal, Function<String, Optional<byte[]>> folder) {
    if (main(journal, folder).equals(ProjectFile.NAME)) {
      return List.of();
    }
    List<String> found = discover(folder);
    // A project that was started from another file is not the one that Compose would find.
    if (found.equals(List.of(journal.file()))
        || (journal.adopted().isPresent() && !found.contains(journal.file()))) {
      return List.of();
    }
    List<String> used =
        new ProjectPreview(stack, journal.file(), Resolver.texts(folder), Map.of()).files();
    return found.stream().filter(it -> !used.contains(it) && exists(folder, it)).toList();
  }

  private static boolean exists(Function<String, Optional<byte[]>> folder, String file) {
    try {
      return folder.apply(file).isPresent();
    } catch (StackException e) {
      // A link, or a file that only root may read.
      return true;
    }
  }

  /** Returns the Compose files that Compose takes in a folder if it is given none. */
  static List<String> discover(Function<String, Optional<byte[]>> folder) {
    return ProjectFile.discover(
        file -> exists(folder, file),
        EnvFile.read(Resolver.texts(folder).apply(StackFiles.ENV).orElse("")));
  }
}
