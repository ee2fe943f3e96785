package community.cloudy.containers.stacks;

import community.cloudy.containers.compose.EnvFile;
import community.cloudy.containers.compose.ProjectFile;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.policy.PolicyException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The files of variables that a project was started with. One that lies above its folder is copied
 * into it: to adopt the upper folder instead would let the containers mount all that is there.
 *
 * @param files in order, by their paths in the folder; absolute if they are elsewhere
 * @param origins where each copy is from
 */
record AdoptedVariables(List<Path> files, StackFiles copies, Map<String, Path> origins) {
  /** Finds those of a container whose first Compose file is {@code main} in {@code folder}. */
  static AdoptedVariables of(Container container, Path folder, String main) {
    // Labels have the path that was typed, which may lead through links.
    Path typed = Projects.folder(List.of(container)).orElse(folder);
    boolean hasEnv = Files.exists(folder.resolve(StackFiles.ENV), LinkOption.NOFOLLOW_LINKS);
    List<Path> used = new ArrayList<>(Projects.variableFiles(container));
    if (used.isEmpty()) {
      naming(typed, main).ifPresent(used::add);
      if (hasEnv && !used.isEmpty() && !Projects.isOfCompose1(container)) {
        used.add(0, Path.of(StackFiles.ENV));
      }
    }
    StackFiles copies = StackFiles.NONE;
    Map<String, Path> origins = new LinkedHashMap<>();
    for (int i = 0; i < used.size(); i++) {
      Path file = used.get(i);
      Optional<String> text =
          file.isAbsolute() && typed.startsWith(file.resolveSibling(".").normalize())
              ? text(file)
              : Optional.empty();
      if (text.isPresent()) {
        String name =
            used.size() == 1 && !hasEnv
                ? StackFiles.ENV
                : "adopted-" + (origins.size() + 1) + ".env";
        // Its paths are relative to the other folder.
        copies = copies.with(name, EnvFile.without(text.get(), "COMPOSE_FILE"));
        origins.put(name, file);
        used.set(i, Path.of(name));
      }
    }
    return new AdoptedVariables(used, copies, origins);
  }

  /** No label tells of a {@code .env} from whose {@code COMPOSE_FILE} a project was started. */
  private static Optional<Path> naming(Path folder, String main) {
    return Stream.iterate(folder.getParent(), Objects::nonNull, Path::getParent)
        .map(above -> above.resolve(StackFiles.ENV))
        .filter(env -> names(env, folder.resolve(main)))
        .findFirst();
  }

  private static boolean names(Path env, Path main) {
    try {
      return ProjectFile.discover(file -> false, EnvFile.read(text(env).orElse(""))).stream()
          .limit(1)
          .anyMatch(file -> env.resolveSibling(file).normalize().equals(main));
    } catch (StackException | PolicyException | InvalidPathException e) {
      // If it did count, the comparison with the containers names what is missing.
      return false;
    }
  }

  private static Optional<String> text(Path file) {
    Path above = file.resolveSibling(".").normalize();
    return Resolver.texts(new StackFolder(above)::read).apply(above.relativize(file).toString());
  }
}
