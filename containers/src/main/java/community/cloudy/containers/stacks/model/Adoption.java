package community.cloudy.containers.stacks.model;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.Links;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.stacks.StackException;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.deploy.Projects;
import community.cloudy.containers.stacks.store.Journal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Where the files of a stack are that others made: all that is in that folder its containers may
 * have, so it must be one made for such a thing.
 *
 * @param files the Compose files that it was started from, in order
 */
public record Adoption(Path folder, List<String> files, boolean up) {
  /**
   * The main file of a project that has several. As a file it is in every version, backup and
   * replica, and a release that cannot merge refuses it instead of dropping the overrides.
   */
  static final String MERGED = "compose.cloudy.yaml";

  private static final Pattern FIRST_MERGED = Pattern.compile("path: \\['([^']+)'");

  private static final Set<String> SYSTEM =
      Set.of("bin", "boot", "dev", "etc", "lib", "proc", "root", "run", "sbin", "sys", "usr");

  public static Adoption of(String name, List<Container> containers, Path root) {
    Path folder =
        Projects.folder(containers)
            .map(Links::follow)
            .orElseThrow(() -> refused(name, Message.of("adopt-no-folder")));
    boolean system = folder.getNameCount() < 2 || SYSTEM.contains(folder.getName(0).toString());
    if (system || root.startsWith(folder) || folder.startsWith(root)) {
      throw refused(name, Message.of("adopt-folder-too-full", folder));
    }
    for (Container container : containers) {
      for (Path variables : Projects.variableFiles(container)) {
        if (!variables.toString().equals(StackFiles.ENV)) {
          throw unfaithful(name, Message.of("adopt-env-file", variables));
        }
      }
    }
    List<String> labelled = labelled(name, containers, folder);
    boolean up = containers.stream().anyMatch(container -> container.state().isUp());
    return new Adoption(folder, labelled.isEmpty() ? usual(name, folder) : labelled, up);
  }

  /** A container that a later override did not change still has the shorter list. */
  private static List<String> labelled(String name, List<Container> containers, Path folder) {
    List<List<Path>> all = containers.stream().map(Projects::files).toList();
    List<Path> files = Collections.max(all, Comparator.comparingInt(List::size));
    if (!all.stream().allMatch(it -> files.stream().filter(it::contains).toList().equals(it))) {
      throw unfaithful(name, Message.of("adopt-files-differ"));
    }
    for (Path file : files) {
      if (file.isAbsolute() || (files.size() > 1 && file.getNameCount() > 1)) {
        throw unfaithful(name, Message.of("adopt-file-elsewhere", file, folder));
      }
      StackFiles.checkPath(file.toString());
    }
    return files.stream().map(Path::toString).toList();
  }

  /** Returns what Compose takes if it is given no file. */
  private static List<String> usual(String name, Path folder) {
    String main =
        StackFiles.COMPOSE_FILES.stream()
            .filter(file -> Files.exists(folder.resolve(file)))
            .findFirst()
            .orElseThrow(() -> refused(name, Message.of("adopt-no-single-file", folder)));
    String stem = main.substring(0, main.indexOf('.'));
    return Stream.of(main, stem + ".override.yml", stem + ".override.yaml")
        .filter(file -> Files.exists(folder.resolve(file)))
        .limit(2)
        .toList();
  }

  private static StackException refused(String name, Message reason) {
    return new StackException(Code.INVALID, Message.of("stack-not-adopted", name, reason));
  }

  /** Refuses a project that would not run as it does now. */
  public static StackException unfaithful(String name, Message reason) {
    return new StackException(Code.INVALID, Message.of("adopt-would-change", name, reason));
  }

  /**
   * Requests call their Compose file {@code compose.yaml}. Gives it the name that an adopted
   * stack's has, or the first of its merged ones.
   */
  public static StackFiles underOwnName(
      StackFiles given, Journal journal, Function<String, Optional<byte[]>> folder) {
    String own =
        Optional.of(journal.file())
            .filter(MERGED::equals)
            .flatMap(folder)
            .map(it -> FIRST_MERGED.matcher(new String(it, StandardCharsets.UTF_8)))
            .filter(Matcher::find)
            .map(it -> it.group(1))
            .orElse(journal.file());
    return given.content().containsKey(own) || journal.sources().contains(StackFiles.COMPOSE)
        ? given
        : given.renamed(StackFiles.COMPOSE, own);
  }

  /** Returns the files that its folder gets. */
  public StackFiles added() {
    StackFiles none = new StackFiles(new TreeMap<>());
    String text =
        """
        # Cloudy merges these Compose files, in this order.
        include:
          - path: ['%s']
        """
            .formatted(String.join("', '", files));
    return files.size() == 1 ? none : none.with(MERGED, text);
  }

  public Journal journal() {
    return Journal.of(up, folder.toString(), files.size() == 1 ? files.get(0) : MERGED);
  }
}
